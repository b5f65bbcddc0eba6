def sort_key(line: str) -> tuple[int, str, str]:
    name, payload = line.split(" ", 1)
    # All counter lines have the same key, so the stable sort keeps their order.
    return (1, "", "") if payload[0].isdigit() else (0, payload, name)


class Solution:
    def reorderLogFiles(self, logs: list[str]) -> list[str]:
        return sorted(logs, key=sort_key)
