# `slowest.sh LOG N` prints `MS REQ` for the N longest durations, longest first, or for all of them
# if there are fewer.
#
# The full statement, with examples, is in error_messages.sh.

# TODO step 3: print the "$2" slowest requests
