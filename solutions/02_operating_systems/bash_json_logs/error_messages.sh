jq -r 'select(.level == "error") | .msg' "$1"
