find "$1" -type f -exec grep -lF -e "$2" {} +
