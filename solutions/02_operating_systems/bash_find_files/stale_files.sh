find "$1" -type f -mmin +"$(($2 * 24 * 60))" -print0
