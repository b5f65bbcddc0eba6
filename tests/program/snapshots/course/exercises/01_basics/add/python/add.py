"""Return the sum of two numbers."""


def add(a, b):
    raise NotImplementedError("step 1: add the numbers")
