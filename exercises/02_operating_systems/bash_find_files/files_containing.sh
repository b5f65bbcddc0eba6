# `files_containing.sh DIR TEXT` prints the files that contain TEXT, in any order. TEXT is a
# literal, case-sensitive string, and can start with `-`.
#
# The full statement, with examples, is in find_logs.sh.

# TODO step 2: print the files that contain "$2"
