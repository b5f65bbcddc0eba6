find "$1" -type f -name '*.log'
