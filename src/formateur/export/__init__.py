"""The record as data tables."""
