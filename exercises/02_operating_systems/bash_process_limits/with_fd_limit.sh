# `with_fd_limit.sh N COMMAND...` runs the command with a soft limit of N open files, and exits with
# its status. The hard limit stays as it is. If the limit can't be set, the script exits with a
# nonzero status instead of running the command.
#
# The full statement, with examples, is in count_fds.sh.

# TODO step 2: run the command with a soft limit of "$1" open files
