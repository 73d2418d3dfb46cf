"""Prints the versions of Python and of the libraries that Fence is compared with."""

import platform
from importlib.metadata import version

LIBRARIES = "pandas", "polars", "matplotlib", "simpy"

print(f"Python {platform.python_version()}", *(f"{name} {version(name)}" for name in LIBRARIES), sep=", ")
