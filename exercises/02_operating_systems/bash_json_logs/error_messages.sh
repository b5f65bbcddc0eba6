# Follow a request through JSON logs with jq
#
# A payment failed, and the request passed through several services. Their logs have been collected
# in one file, with one JSON object per line and in no particular order:
#
#    {"ts":"09:14:03.120","level":"info","service":"api","req":"r1","msg":"done","http":{"ms":95}}
#
# Every entry has a unique time (`ts`), a `level`, a `service` and a one-line message (`msg`). Most
# have a request ID (`req`). The entry that ends a request also has a duration (`http.ms`), and no
# two durations are equal. Keys can be in any order. Print plain text, without JSON's quotes and
# escapes.
#
# Write four scripts. The first goes in this file, and the others are next to it.
# 1. `error_messages.sh LOG` prints the message of each entry whose level is `error`, in file order.
# 2. `follow_request.sh LOG ID` prints `TS SERVICE MSG` for each entry of that request, earliest
#    first. The ID can be any string.
# 3. `slowest.sh LOG N` prints `MS REQ` for the N longest durations, longest first, or for all of
#    them if there are fewer.
# 4. `errors_by_service.sh LOG` prints `SERVICE COUNT` for each service that has `error` entries,
#    sorted by name. This script's log also has lines that aren't JSON objects, such as stack traces
#    and truncated entries. Skip them.
#
# Example: try these in this directory, which has a sample log. Commas separate the output's lines.
#    bash error_messages.sh app.jsonl      checkout failed, bank said "try later"
#    bash follow_request.sh app.jsonl r1   09:14:03.030 stock reserved, 09:14:03.120 api done
#    bash slowest.sh app.jsonl 1           2050 r12
#    bash errors_by_service.sh app.jsonl   api 1, pay 1
#
# How it's tested: the scripts run on the sample and on generated logs. Any commands with the right
# output pass, so you can combine jq with other tools.
#
# Every save runs your scripts with `bash -u`. They can write only in their temporary directories.

# TODO step 1: print the error messages in the log "$1"
