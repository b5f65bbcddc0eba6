# `missing_paths.sh LOG` prints each path that got a 404 response, once, in ascending order and
# without its query string (the part from the first `?` on).
#
# The full statement, with examples, is in count_errors.sh.

# TODO step 3: print the paths that got a 404
