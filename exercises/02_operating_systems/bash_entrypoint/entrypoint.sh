# `entrypoint.sh [COMMAND...]` first runs `bash migrate.sh`, but only if `MIGRATE` is exactly `1`.
# If the migration fails, it exits with the same status instead of running the command. Without
# arguments, the command is `bash server.sh`.
#
# The full statement, with examples, is in launch.sh.

# TODO step 3: migrate if asked to, and then start the command or the default server
