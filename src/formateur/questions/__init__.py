"""One function for each asking command. The command line, HTTP and MCP all call these.

They import what an answer needs when it is asked for, so that a brief does not pay for a forecast.
"""
