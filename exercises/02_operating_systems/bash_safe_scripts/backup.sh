# Safe shell scripts: quoting, pipefail, trap and atomic renames
#
# A nightly backup job reported success for months, but its archives were empty. You are replacing
# its scripts with ones that notice a failure.
#
# `COMMAND...` stands for a command and its arguments, which your script must run once and
# unchanged. The command inherits the script's environment, working directory and standard error,
# and none of its output may be lost. Any argument can contain spaces or `*`. A script exits with
# status 0 if all went well, and only then. None of them needs `rm` or `kill`.
#
# Write four scripts. The first goes in this file, and the others are next to it.
# 1. `backup.sh FILE...` copies each FILE to FILE.bak. A name can start with `-`. If a copy fails,
#    the script still copies the other files, and then exits with status 1.
# 2. `compress.sh ARCHIVE COMMAND...` compresses the command's standard output with `gzip`, writes
#    it to ARCHIVE, and prints `saved`. If any of that fails, it exits with a nonzero status and
#    doesn't print `saved`.
# 3. `with_lock.sh COMMAND...` loads two functions with `source ./lock.sh`, and calls
#    `acquire_lock`. If that fails, it exits with status 75 and does nothing else. Otherwise, it
#    runs the command and exits with the command's status. It then has to call `release_lock`
#    exactly once, even if the command fails or SIGTERM stops both the script and the command.
# 4. `publish.sh FILE COMMAND...` creates or replaces FILE with the command's standard output, by
#    renaming a temporary file in FILE's own directory. If the command fails, FILE stays as it was
#    and the script exits with a nonzero status. The temporary file may then be left behind.
#
# Example: try these in this directory. `echo $?` shows the last exit status.
#    bash backup.sh missing lock.sh         creates lock.sh.bak, and exits with 1
#    bash compress.sh out.gz echo hello     prints "saved"; `gzip -dc out.gz` prints "hello"
#    bash compress.sh out.gz false          prints nothing, and fails
#    bash with_lock.sh false                releases the lock, and exits with 1
#    bash publish.sh today.txt date         replaces today.txt
#
# How it's tested: the scripts get awkward names, and commands that succeed, fail halfway or are
# terminated. The tests check the files and the exit status.
#
# Every save runs your scripts with `bash -u`. They can write only in their temporary directories.

# TODO step 1: copy each argument to a .bak file
