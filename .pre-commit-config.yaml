# Once: make setup, then: .venv/bin/pre-commit install. The same tools in the same versions as `make check`.
repos:
  - repo: local
    hooks:
      - {id: format, name: format, entry: .venv/bin/ruff format, language: system, types: [python]}
      - {id: lint, name: lint, entry: .venv/bin/ruff check --fix, language: system, types: [python]}
      - id: facts
        name: check polities and constitutions
        entry: .venv/bin/formateur check
        language: system
        files: ^src/formateur/library/[a-z-]+/(polity|history|constitution-[0-9]+|[0-9-]+)\.yaml$
