jq -r --arg id "$2" 'select(.req == $id) | "\(.ts) \(.service) \(.msg)"' "$1" | sort
