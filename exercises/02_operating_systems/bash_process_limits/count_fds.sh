# Diagnose descriptor leaks, zombies and exit status 137
#
# A worker logs "Too many open files", leaves `<defunct>` entries in the process list, and finally
# exits with status 137. You want a diagnostic script for each symptom.
#
# `COMMAND...` stands for a command and its arguments, which your script must run once and
# unchanged. The command inherits the script's environment, working directory and standard error,
# and none of its output may be lost. No script needs to send a signal.
#
# Write four scripts. The first goes in this file, and the others are next to it.
# 1. `count_fds.sh PID` prints how many file descriptors the process has open. Only numbered
#    descriptors count, so its working directory and its libraries don't.
# 2. `with_fd_limit.sh N COMMAND...` runs the command with a soft limit of N open files, and exits
#    with its status. The hard limit stays as it is. If the limit can't be set, the script exits
#    with a nonzero status instead of running the command.
# 3. `zombies.sh PID` prints the PIDs of that process's zombie children, one per line and in any
#    order.
# 4. `explain_exit.sh COMMAND...` runs the command, prints one more line on standard output, and
#    exits with the command's status. The line is `ok` for status 0, `not executable` for 126,
#    `not found` for 127, `signal N` for 128 + N where N is 1 to 64, and `failed with STATUS`
#    otherwise.
#
# Example: process 410 has its three standard streams and one log open. Its child 411 is running,
# and its child 412 has exited without being reaped.
#    bash count_fds.sh 410                           4
#    bash with_fd_limit.sh 64 bash -c 'ulimit -Sn'   64
#    bash zombies.sh 410                             412
#    bash explain_exit.sh sh -c 'exit 137'           signal 9
#
# How it's tested: the tests start real processes that leak descriptors, leave zombies or are
# killed. To inspect such processes yourself, run `backlings serve bash_process_limits`.
#
# Every save runs your scripts with `bash -u`. They can write only in their temporary directories.

# TODO step 1: count the file descriptors of process "$1"
