"""Fitting and scoring, strictly forward in time. ``benchmarks/accuracy/forecast.py`` runs it."""
