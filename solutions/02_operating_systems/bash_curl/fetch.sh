curl -fsSL --max-time "$2" "$1"
