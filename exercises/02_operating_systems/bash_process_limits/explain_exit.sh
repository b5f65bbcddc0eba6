# `explain_exit.sh COMMAND...` runs the command, prints one more line on standard output, and exits
# with the command's status. The line is `ok` for status 0, `not executable` for 126, `not found`
# for 127, `signal N` for 128 + N where N is 1 to 64, and `failed with STATUS` otherwise.
#
# The full statement, with examples, is in count_fds.sh.

# TODO step 4: run the command, and explain its exit status
