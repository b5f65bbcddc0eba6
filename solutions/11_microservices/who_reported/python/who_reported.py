LEASE_SECONDS = 10


class Instances:
    def __init__(self) -> None:
        self.last_report: dict[str, int] = {}

    def report(self, name: str, now: int) -> None:
        """Records a heartbeat."""
        self.last_report[name] = now

    def present(self, now: int) -> list[str]:
        """Returns the live instances."""
        return sorted(name for name, at in self.last_report.items() if now - at < LEASE_SECONDS)
