jq -rR 'fromjson? | objects | select(.level == "error") | .service' "$1" |
    sort | uniq -c | awk '{ print $2, $1 }'
