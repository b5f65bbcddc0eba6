# `listening_ports.sh PID` prints the TCP ports on which that process listens.
#
# The full statement, with examples, is in port_owner.sh.

# TODO step 2: print the TCP ports that process "$1" listens on
