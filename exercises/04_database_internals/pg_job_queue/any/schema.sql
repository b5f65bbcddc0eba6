CREATE TABLE jobs (
    id bigint PRIMARY KEY,
    payload text NOT NULL,
    run_at timestamptz NOT NULL DEFAULT now(),
    attempts integer NOT NULL DEFAULT 0
);
CREATE INDEX ON jobs (run_at, id);

INSERT INTO jobs SELECT id, 'email ' || id, now() - interval '1 hour' FROM generate_series(1, 5) id;
