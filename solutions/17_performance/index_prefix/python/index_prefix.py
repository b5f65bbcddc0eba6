def useful(index: list[str], equal: list[str], ranges: list[str]) -> int:
    """Returns the length of the usable index prefix, according to the leftmost prefix rule."""
    for count, column in enumerate(index):
        if column in ranges:
            return count + 1
        if column not in equal:
            return count
    return len(index)
