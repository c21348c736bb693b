"""Tools for a language-model assistant, served over the Model Context Protocol."""

from formateur.mcp.server import build_server

__all__ = ["build_server"]
