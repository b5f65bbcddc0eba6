status=0
"$@" || status=$?

if ((status == 0)); then
    echo ok
elif ((status == 126)); then
    echo 'not executable'
elif ((status == 127)); then
    echo 'not found'
elif ((status > 128 && status <= 128 + 64)); then
    echo "signal $((status - 128))"
else
    echo "failed with $status"
fi
exit "$status"
