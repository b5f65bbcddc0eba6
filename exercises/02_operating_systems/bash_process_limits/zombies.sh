# `zombies.sh PID` prints the PIDs of that process's zombie children, one per line and in any order.
#
# The full statement, with examples, is in count_fds.sh.

# TODO step 3: print the zombie children of process "$1"
