# `with_defaults.sh COMMAND...` gives the command `PORT=8080` if that environment variable is unset
# or empty. If `DATABASE_URL` is unset or empty, it names that variable on standard error and exits
# with a nonzero status instead of running the command.
#
# The full statement, with examples, is in launch.sh.

# TODO step 2: check DATABASE_URL, and give PORT a default
