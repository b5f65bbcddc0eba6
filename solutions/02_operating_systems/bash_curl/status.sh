curl -sS -o /dev/null -w '%{http_code}\n' "$1"
