lsof -nP -a -p "$1" -iTCP -sTCP:LISTEN -Fn | sed -n 's/^n.*://p' | sort -u
