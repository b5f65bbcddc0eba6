# Analyze an access log with awk, sort and uniq
#
# Customers report errors at checkout, and all you have is the web server's access log:
#
#    10.0.0.7 - - [12/Mar/2026:09:14:03 +0000] "GET /cart HTTP/1.1" 200 512 31
#
# A line starts with the client's address. Its last three fields are the status, the size in bytes
# and the duration in milliseconds. A log covers one day and has at least one line, but its lines
# can be out of order. A script gets its arguments as "$1" and "$2".
#
# Write five scripts. The first goes in this file, and the others are next to it.
# 1. `count_errors.sh LOG` prints the number of server errors (status 500 to 599).
# 2. `top_clients.sh LOG N` prints `COUNT ADDRESS` for the N clients with the most requests, highest
#    count first. Break ties by address, in ascending order as text.
# 3. `missing_paths.sh LOG` prints each path that got a 404 response, once, in ascending order and
#    without its query string (the part from the first `?` on).
# 4. `errors_per_minute.sh LOG` prints `HH:MM COUNT` for each minute that has server errors,
#    earliest first.
# 5. `p99.sh LOG` prints the 99th percentile of the durations. If you sort all n of them in
#    ascending order, it is number 0.99 * n, rounded up and counting from 1.
#
# Example: try these in this directory, which has a sample log. Commas separate the output's lines.
#    bash count_errors.sh access.log        3
#    bash top_clients.sh access.log 2       4 10.0.0.7, 2 10.0.0.12
#    bash missing_paths.sh access.log       /favicon.ico, /old
#    bash errors_per_minute.sh access.log   09:14 2, 09:16 1
#    bash p99.sh access.log                 1204
#
# How it's tested: the scripts run on the sample and on generated logs. Any commands with the right
# output pass, and the spacing between columns doesn't matter.
#
# Every save runs your scripts with `bash -u`. They can write only in their temporary directories.

# TODO step 1: count the server errors in the log "$1"
