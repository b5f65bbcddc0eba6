# `compress.sh ARCHIVE COMMAND...` compresses the command's standard output with `gzip`, writes it
# to ARCHIVE, and prints `saved`. If any of that fails, it exits with a nonzero status and doesn't
# print `saved`.
#
# The full statement, with examples, is in backup.sh.

# TODO step 2: compress the command's output, and notice a failure
