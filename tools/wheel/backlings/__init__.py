"""Lets `python -m backlings` start the backlings executable. There is no Python API."""
