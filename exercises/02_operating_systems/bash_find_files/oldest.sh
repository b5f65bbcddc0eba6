# `oldest.sh DIR` prints the file with the earliest modification time.
#
# The full statement, with examples, is in find_logs.sh.

# TODO step 4: print the least recently modified file
