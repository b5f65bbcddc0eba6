"""Practical round: a job scheduler

Your company runs reports, exports and imports as background jobs. Write the scheduler that hands
each worker its next job. It only decides what runs and tracks each job's status, and it doesn't run
anything itself.

There are four parts. When one passes, watch mode and `backlings show` reveal the next.
Earlier rules still apply unless a part says otherwise, and each example starts from scratch.

Part 1: Priorities

1. `submit` adds a job with the status `"queued"` and returns `True`. If a job with that ID has ever
   been added, it changes nothing and returns `False`.
2. `start_next` chooses the queued job with the highest priority, which may be negative. A tie goes
   to the job that was submitted first. It makes that job `"running"` and returns its ID, or returns
   `None` if no job is queued. Any number of jobs can be running at once.
3. `complete` makes a running job `"done"`, and `cancel` makes a queued job `"canceled"`. Both
   return `True`. For an unknown ID or any other status, they change nothing and return `False`.
4. `status` returns a job's status, or `None` for an unknown ID.

IDs consist of lowercase ASCII letters.

Example:

    submit("report", 1)  -> True
    submit("export", 5)  -> True
    start_next()         -> "export"
    cancel("export")     -> False
    complete("export")   -> True
    status("export")     -> "done"
    status("report")     -> "queued"

How it's tested: the tests call only the public methods, with the examples, edge cases and random
sequences of calls. The tests of every finished part keep running. The inputs are small, and speed
isn't tested.
"""

from __future__ import annotations


class Scheduler:
    def __init__(self) -> None:
        raise NotImplementedError("step 1: queue the jobs and track their status")

    def submit(self, job: str, priority: int) -> bool:
        raise NotImplementedError

    def start_next(self) -> str | None:
        raise NotImplementedError

    def complete(self, job: str) -> bool:
        raise NotImplementedError

    def cancel(self, job: str) -> bool:
        raise NotImplementedError

    def status(self, job: str) -> str | None:
        raise NotImplementedError
