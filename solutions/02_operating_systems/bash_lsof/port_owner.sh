lsof -nP -t -iTCP:"$1" -sTCP:LISTEN
