-- Lab: A PostgreSQL job queue with SKIP LOCKED
--
-- A service sends email from the table `jobs (id, payload, run_at, attempts)`. With one worker, it
-- falls behind. With eight workers, customers get the same email twice. Someone adds `FOR UPDATE`,
-- and now seven workers wait for the eighth. Write three statements, one below each name, for a
-- queue whose workers neither collide nor wait.
--
-- 1. A job is available if its `run_at` is not in the future and it has had fewer than 3 attempts.
-- 2. `claim` takes up to $1 available jobs, choosing the earliest `run_at` first and breaking ties
--    by lowest ID. It returns their `id`, `payload` and new `attempts`, with the rows in any order.
-- 3. Claiming a job increments `attempts` and sets `run_at` to 60 seconds from now. This lease
--    makes the job available again if its worker dies.
-- 4. Concurrent claims never take the same job. `claim` doesn't wait for a job that another session
--    has locked, but takes the next one instead. It locks only the jobs that it claims.
-- 5. `complete` deletes job $1 and returns its `id`. $2 is the attempt number from `claim`.
-- 6. `fail` has the same parameters and result. It keeps the job, and sets `run_at` to 300 seconds
--    times the attempt number from now.
-- 7. If the job has been claimed again or no longer exists, `complete` and `fail` change nothing
--    and return no rows. An expired lease or a row lock alone doesn't matter.
--
-- Example: worker A claims job 1 (attempt 1) and stalls. After 60 seconds, worker B claims job 1
-- (attempt 2). When A wakes up, `complete(1, 1)` returns no rows, and the job still belongs to B.
--
-- How it's tested: a trigger pauses one worker in the middle of its claim while a second worker
-- claims. To let a lease expire, the tests change `run_at`. To experiment in psql, run
-- `backlings serve pg_job_queue`.

-- name: claim
WITH next AS MATERIALIZED (
    SELECT id FROM jobs WHERE run_at <= now() AND attempts < 3
    ORDER BY run_at, id LIMIT $1 FOR UPDATE SKIP LOCKED
)
UPDATE jobs SET attempts = attempts + 1, run_at = now() + interval '60 seconds'
FROM next WHERE jobs.id = next.id
RETURNING jobs.id, payload, attempts;

-- name: complete
DELETE FROM jobs WHERE id = $1 AND attempts = $2 RETURNING id;

-- name: fail
UPDATE jobs SET run_at = now() + $2 * interval '300 seconds'
WHERE id = $1 AND attempts = $2 RETURNING id;
