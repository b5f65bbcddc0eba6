# `p99.sh LOG` prints the 99th percentile of the durations. If you sort all n of them in ascending
# order, it is number 0.99 * n, rounded up and counting from 1.
#
# The full statement, with examples, is in count_errors.sh.

# TODO step 5: print the 99th percentile of the durations
