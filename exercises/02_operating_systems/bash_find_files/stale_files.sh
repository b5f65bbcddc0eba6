# `stale_files.sh DIR DAYS` prints the files that were last modified more than DAYS * 24 hours ago,
# in any order. DAYS is at least 1. Here a name can also contain a newline, so end each path with a
# NUL byte instead.
#
# The full statement, with examples, is in find_logs.sh.

# TODO step 5: print the files older than "$2" days, each followed by a NUL byte
