# `with_lock.sh COMMAND...` loads two functions with `source ./lock.sh`, and calls `acquire_lock`.
# If that fails, it exits with status 75 and does nothing else. Otherwise, it runs the command and
# exits with the command's status. It then has to call `release_lock` exactly once, even if the
# command fails or SIGTERM stops both the script and the command.
#
# The full statement, with examples, is in backup.sh.

# TODO step 3: run the command while holding the lock
