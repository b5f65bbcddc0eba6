# `top_clients.sh LOG N` prints `COUNT ADDRESS` for the N clients with the most requests, highest
# count first. Break ties by address, in ascending order as text.
#
# The full statement, with examples, is in count_errors.sh.

# TODO step 2: print the "$2" busiest clients
