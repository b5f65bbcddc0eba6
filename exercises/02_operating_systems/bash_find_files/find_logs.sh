# Find the largest and oldest files with find
#
# A disk is filling up, and you want to know what is on it before anyone deletes anything. Your
# scripts only print names.
#
# Each script considers the regular files at any depth below DIR, including hidden and binary ones,
# and ignores symbolic links. It prints paths as `find` does, starting with DIR, and prints nothing
# if no file qualifies. Names can contain spaces, quotes and backslashes. No two files have the same
# size or modification time.
#
# Write five scripts. The first goes in this file, and the others are next to it.
# 1. `find_logs.sh DIR` prints the files whose names end in `.log`, in any order.
# 2. `files_containing.sh DIR TEXT` prints the files that contain TEXT, in any order. TEXT is a
#    literal, case-sensitive string, and can start with `-`.
# 3. `largest.sh DIR N` prints the paths of the N files with the most bytes, largest first.
# 4. `oldest.sh DIR` prints the file with the earliest modification time.
# 5. `stale_files.sh DIR DAYS` prints the files that were last modified more than DAYS * 24 hours
#    ago, in any order. DAYS is at least 1. Here a name can also contain a newline, so end each path
#    with a NUL byte instead.
#
# Example: `data/app.log` has 900 bytes and was modified an hour ago. `data/old/May report.csv` has
# 80 bytes, is 30 days old and contains "total".
#    bash find_logs.sh data                data/app.log
#    bash files_containing.sh data total   data/old/May report.csv
#    bash largest.sh data 1                data/app.log
#    bash oldest.sh data                   data/old/May report.csv
#    bash stale_files.sh data 7            data/old/May report.csv\0
#
# How it's tested: the scripts run on the example, on a directory with awkward names and on an empty
# one. To try commands on that data yourself, run `backlings serve bash_find_files`.
#
# Every save runs your scripts with `bash -u`. They can write only in their temporary directories.

# TODO step 1: print the .log files below "$1"
