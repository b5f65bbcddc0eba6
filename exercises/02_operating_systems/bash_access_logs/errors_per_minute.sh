# `errors_per_minute.sh LOG` prints `HH:MM COUNT` for each minute that has server errors, earliest
# first.
#
# The full statement, with examples, is in count_errors.sh.

# TODO step 4: count the server errors in each minute
