lsof -nP +L1 -Fpn | awk -F / -v name="$1" '
    /^p/ { pid = substr($0, 2) }
    /^n/ && ($NF == name || $NF == name " (deleted)") { print pid }
' | sort -u
