"""The payments service, which has its own database. All amounts are in cents."""
