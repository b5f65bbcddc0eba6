-- This is NULL in the rows that the previous version wrote, or still writes during a rollout.
ALTER TABLE outbox ADD COLUMN trace JSONB;
