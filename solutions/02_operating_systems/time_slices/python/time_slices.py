from collections import deque


def time_slices(work: list[int], quantum: int) -> list[tuple[int, int]]:
    ready = deque((task, left) for task, left in enumerate(work) if left > 0)
    turns = []
    while ready:
        task, left = ready.popleft()
        turns.append((task, min(left, quantum)))
        if left > quantum:
            ready.append((task, left - quantum))
    return turns
