# `largest.sh DIR N` prints the paths of the N files with the most bytes, largest first.
#
# The full statement, with examples, is in find_logs.sh.

# TODO step 3: print the "$2" largest files
