# What version 1 offered and version 2 does not. Each line must be in docs/reference/stability.md.
