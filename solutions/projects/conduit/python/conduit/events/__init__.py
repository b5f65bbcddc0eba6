"""Events between Conduit and the payments service, delivered at least once."""
