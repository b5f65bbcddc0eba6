curl -fsS "$1" \
    -H 'Content-Type: application/json' \
    -H "Authorization: Bearer $API_TOKEN" \
    --data-binary "@$2"
