# `deleted_holders.sh NAME` prints the PIDs that have a deleted file with exactly that name open, in
# any directory. NAME has no slashes or spaces. A new file with the same name doesn't count.
#
# The full statement, with examples, is in port_owner.sh.

# TODO step 4: print the PIDs that hold a deleted file named "$1"
