class Health:
    def __init__(self, threshold: int) -> None:
        self.threshold = threshold
        self.healthy = True
        self.streak = 0

    def check(self, ok: bool) -> bool:
        self.streak = 0 if ok == self.healthy else self.streak + 1
        if self.streak == self.threshold:
            self.healthy = ok
            self.streak = 0
        return self.healthy
