# `publish.sh FILE COMMAND...` creates or replaces FILE with the command's standard output, by
# renaming a temporary file in FILE's own directory. If the command fails, FILE stays as it was and
# the script exits with a nonzero status. The temporary file may then be left behind.
#
# The full statement, with examples, is in backup.sh.

# TODO step 4: replace the file atomically
