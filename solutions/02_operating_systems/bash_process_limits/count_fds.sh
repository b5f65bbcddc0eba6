lsof -nP -p "$1" -Ff | grep -c '^f[0-9]'
