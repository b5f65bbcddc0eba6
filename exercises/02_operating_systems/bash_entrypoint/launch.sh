# A container entrypoint that passes on SIGTERM
#
# Every deployment drops requests. The service handles SIGTERM correctly, but a shell script starts
# it, and the signal never gets past that script.
#
# `COMMAND...` stands for a command and its arguments. Each script ends by running that command
# unchanged. The command inherits the script's environment, working directory and standard error,
# and none of its output may be lost. A SIGTERM that is sent to the script must reach the command,
# and the caller must get the command's exit status. You don't need `kill` or `trap`.
#
# Write three scripts. The first goes in this file, and the others are next to it.
# 1. `launch.sh COMMAND...` prints `starting` on standard error, and then runs the command.
# 2. `with_defaults.sh COMMAND...` gives the command `PORT=8080` if that environment variable is
#    unset or empty. If `DATABASE_URL` is unset or empty, it names that variable on standard error
#    and exits with a nonzero status instead of running the command.
# 3. `entrypoint.sh [COMMAND...]` first runs `bash migrate.sh`, but only if `MIGRATE` is exactly
#    `1`. If the migration fails, it exits with the same status instead of running the command.
#    Without arguments, the command is `bash server.sh`.
#
# Example: try this in this directory. `$!` is the PID of the last background command.
#    $ bash launch.sh bash server.sh &
#    starting
#    listening
#    $ kill $!
#    drained
#
# How it's tested: the tests wait until the server is listening, and send SIGTERM to the script's
# process only, as Docker does. They also try awkward arguments and missing variables.
#
# Every save runs your scripts with `bash -u`. They can write only in their temporary directories.

# TODO step 1: print "starting" on stderr, and hand over to the command
