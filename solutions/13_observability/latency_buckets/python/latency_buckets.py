def buckets(bounds: list[float], seconds: list[float]) -> list[int]:
    counts = [sum(value <= bound for value in seconds) for bound in bounds]
    return [*counts, len(seconds)]
