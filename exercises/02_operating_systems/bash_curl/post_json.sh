# `post_json.sh URL FILE` POSTs the exact bytes of FILE, with `Content-Type: application/json` and
# `Authorization: Bearer TOKEN`, where TOKEN is the value of the environment variable `API_TOKEN`.
# It prints the response's body, or fails if the status is 400 or higher. It never retries.
#
# The full statement, with examples, is in status.sh.

# TODO step 2: POST the file "$2" as JSON, with the token
