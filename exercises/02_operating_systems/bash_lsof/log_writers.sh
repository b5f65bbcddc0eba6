# `log_writers.sh FILE` prints the PIDs that have FILE open for writing, or for both reading and
# writing.
#
# The full statement, with examples, is in port_owner.sh.

# TODO step 3: print the PIDs that have "$1" open for writing
