"""YAML files: reading, editing, versions."""
