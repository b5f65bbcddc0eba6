from __future__ import annotations

from dataclasses import dataclass
from typing import Literal

State = Literal["waiting", "running", "done", "canceled", "failed"]

TIMEOUT = 60
RETRY_DELAYS = [10, 20]


@dataclass
class Job:
    priority: int
    needs: set[str]  # Direct and indirect. They never change, so they are collected once.
    state: State = "waiting"  # `status` derives why a job is waiting.
    started_at: int = 0
    retry_at: int = 0
    failures: int = 0
    boost: int | None = None

    def is_finished(self) -> bool:
        return self.state not in ("waiting", "running")


class Scheduler:
    def __init__(self) -> None:
        self.jobs: dict[str, Job] = {}  # In submission order.
        self.now = 0

    def submit(self, job: str, priority: int) -> bool:
        return self.submit_after(job, priority, [])

    def start_next(self) -> str | None:
        queued = [job for job in self.jobs if self.status(job) == "queued"]
        if not queued:
            return None

        job = max(queued, key=self._priority)  # `max` returns the first of a tie.
        self.jobs[job].state = "running"
        self.jobs[job].started_at = self.now
        return job

    def complete(self, job: str) -> bool:
        if self.status(job) != "running":
            return False
        self.jobs[job].state = "done"
        return True

    def cancel(self, job: str) -> bool:
        if job not in self.jobs or self.jobs[job].state != "waiting":
            return False
        self._abandon(job, "canceled")
        return True

    def status(self, job: str) -> str | None:
        found = self.jobs.get(job)
        if found is None:
            return None
        if found.state != "waiting":
            return found.state

        # These statuses are computed on demand, so nothing has to be updated when a dependency
        # finishes or a delay ends.
        if self.blockers(job):
            return "blocked"
        return "delayed" if self.now < found.retry_at else "queued"

    def submit_after(self, job: str, priority: int, needs: list[str]) -> bool:
        if job in self.jobs:
            return False

        # A job can only depend on jobs that already exist, so there can be no cycle.
        all_needs = set(needs)
        for need in needs:
            if self.status(need) in (None, "canceled", "failed"):
                return False
            all_needs |= self.jobs[need].needs

        self.jobs[job] = Job(priority, all_needs)
        return True

    def blockers(self, job: str) -> list[str]:
        if job not in self.jobs:
            return []
        return sorted(need for need in self.jobs[job].needs if self.jobs[need].state != "done")

    def fail(self, job: str) -> bool:
        if self.status(job) != "running":
            return False
        self._fail_at(job, self.now)
        return True

    def advance_to(self, now: int) -> None:
        self.now = now
        for name, job in self.jobs.items():
            deadline = job.started_at + TIMEOUT
            if job.state == "running" and deadline <= now:
                # The retry delay starts at the deadline, however far the clock has moved past it.
                self._fail_at(name, deadline)

    def boost(self, job: str, priority: int) -> bool:
        if job not in self.jobs or self.jobs[job].is_finished():
            return False
        self.jobs[job].boost = priority
        return True

    def effective_priority(self, job: str) -> int | None:
        if job not in self.jobs or self.jobs[job].is_finished():
            return None
        return self._priority(job)

    def _priority(self, job: str) -> int:
        # Priority inheritance: a boost also applies to every job that the boosted one needs.
        priority = self.jobs[job].priority
        for other in [self.jobs[job], *self._dependents(job)]:
            if other.boost is not None and not other.is_finished():
                priority = max(priority, other.boost)
        return priority

    def _dependents(self, job: str) -> list[Job]:
        return [other for other in self.jobs.values() if job in other.needs]

    def _fail_at(self, name: str, time: int) -> None:
        job = self.jobs[name]
        if job.failures == len(RETRY_DELAYS):
            self._abandon(name, "failed")
        else:
            job.state = "waiting"
            job.retry_at = time + RETRY_DELAYS[job.failures]
            job.failures += 1

    def _abandon(self, job: str, state: State) -> None:
        """Ends a job that will never be done, and cancels the jobs that need it."""
        self.jobs[job].state = state
        for dependent in self._dependents(job):
            dependent.state = "canceled"
