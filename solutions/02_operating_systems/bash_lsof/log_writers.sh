lsof -nP -Fpa -- "$1" | awk '/^p/ { pid = substr($0, 2) } /^a[wu]/ { print pid }' | sort -u
