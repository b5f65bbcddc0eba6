# `retry.sh URL` makes up to three GET requests, and prints the body once it gets a 200. It retries
# after the statuses 408, 429, 500, 502, 503 and 504, waiting at least 1 second the first time and 2
# seconds the second time. It fails after any other error status, or when no attempts are left.
#
# The full statement, with examples, is in status.sh.

# TODO step 4: retry temporary errors with backoff
