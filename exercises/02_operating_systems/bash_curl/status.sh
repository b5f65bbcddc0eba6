# Call an HTTP API with curl: status codes, timeouts and retries
#
# A deployment script once saved an error page as its configuration, and another time it hung for an
# hour. Both times, curl was running with its defaults.
#
# The rules are about standard output, so you can print what you like on standard error. To fail
# means to exit with a nonzero status and nothing on standard output. Otherwise, exit with status 0.
#
# Write four scripts. The first goes in this file, and the others are next to it.
# 1. `status.sh URL` sends one GET request and prints only the response's status code, whatever it
#    is. It doesn't follow redirects.
# 2. `post_json.sh URL FILE` POSTs the exact bytes of FILE, with `Content-Type: application/json`
#    and `Authorization: Bearer TOKEN`, where TOKEN is the value of the environment variable
#    `API_TOKEN`. It prints the response's body, or fails if the status is 400 or higher. It never
#    retries.
# 3. `fetch.sh URL SECONDS` follows redirects and prints the final body. It fails if the status is
#    400 or higher, or if there is no response within SECONDS, which can be a fraction.
# 4. `retry.sh URL` makes up to three GET requests, and prints the body once it gets a 200. It
#    retries after the statuses 408, 429, 500, 502, 503 and 504, waiting at least 1 second the first
#    time and 2 seconds the second time. It fails after any other error status, or when no attempts
#    are left.
#
# Example: run `backlings serve bash_curl` to start a service, and set `url` as it shows.
#    bash status.sh "$url/missing"                               404
#    API_TOKEN=abc bash post_json.sh "$url/orders" order.json    created
#    bash fetch.sh "$url/moved" 5                                ok
#    bash fetch.sh "$url/slow" 0.5                               fails after half a second
#    bash retry.sh "$url/flaky"                                  ok, after two 503 responses
#
# How it's tested: curl talks to a fake service on this machine, which records the requests. In the
# tests, `sleep` returns at once and advances the service's clock.
#
# Every save runs your scripts with `bash -u`. They can write only in their temporary directories.

# TODO step 1: print the status code of a GET request to "$1"
