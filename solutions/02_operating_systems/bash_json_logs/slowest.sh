jq -r 'select(.http.ms != null) | "\(.http.ms) \(.req)"' "$1" | sort -rn | head -n "$2"
