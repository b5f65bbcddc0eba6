# `errors_by_service.sh LOG` prints `SERVICE COUNT` for each service that has `error` entries,
# sorted by name. This script's log also has lines that aren't JSON objects, such as stack traces
# and truncated entries. Skip them.
#
# The full statement, with examples, is in error_messages.sh.

# TODO step 4: count each service's errors, and skip invalid lines
