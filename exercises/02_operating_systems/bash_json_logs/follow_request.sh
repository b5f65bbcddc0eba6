# `follow_request.sh LOG ID` prints `TS SERVICE MSG` for each entry of that request, earliest first.
# The ID can be any string.
#
# The full statement, with examples, is in error_messages.sh.

# TODO step 2: print the entries of request "$2" in order
