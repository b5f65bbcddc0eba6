# `fetch.sh URL SECONDS` follows redirects and prints the final body. It fails if the status is 400
# or higher, or if there is no response within SECONDS, which can be a fraction.
#
# The full statement, with examples, is in status.sh.

# TODO step 3: print the body, or fail after an error or "$2" seconds
