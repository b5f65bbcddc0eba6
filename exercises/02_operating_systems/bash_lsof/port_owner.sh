# Find the process that has a port or a file open with lsof
#
# A service won't start because its address is already in use. On the same machine, something keeps
# writing to a log, and deleting another log freed no space. You need to find the processes that are
# responsible.
#
# Each script prints one number per line, in any order and without duplicates, or nothing if there
# is no match. It leaves the processes running.
#
# Write four scripts. The first goes in this file, and the others are next to it.
# 1. `port_owner.sh PORT` prints the process ID (PID) of each process that listens on that TCP port.
#    Clients that are connected to the port don't count.
# 2. `listening_ports.sh PID` prints the TCP ports on which that process listens.
# 3. `log_writers.sh FILE` prints the PIDs that have FILE open for writing, or for both reading and
#    writing.
# 4. `deleted_holders.sh NAME` prints the PIDs that have a deleted file with exactly that name open,
#    in any directory. NAME has no slashes or spaces. A new file with the same name doesn't count.
#
# Example: process 410 listens on port 8080 and appends to app.log. Process 522 is connected to that
# port, reads app.log, and still has the deleted file old.log open.
#    bash port_owner.sh 8080           410
#    bash listening_ports.sh 410       8080
#    bash log_writers.sh app.log       410
#    bash deleted_holders.sh old.log   522
#
# How it's tested: the tests start real processes that hold sockets and files. A failure shows
# `<PID of api>` in place of a number. To start those processes and inspect them yourself, run
# `backlings serve bash_lsof`.
#
# Every save runs your scripts with `bash -u`. They can write only in their temporary directories.

# TODO step 1: print the PID that listens on TCP port "$1"
