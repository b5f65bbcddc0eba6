-- Prevent double bookings with constraints and triggers
--
-- A clinic's booking form validates everything, yet two patients showed up for the same ten o'clock
-- appointment. The form's check and its insert were separate steps, and another request got in
-- between them. An import script did no validation at all. Rules enforced by the schema apply to
-- every client.
--
-- Write the constraints, triggers and indexes in SQLite's dialect. Don't rename any tables or
-- columns, because the tests use them. Times are Unix timestamps in whole seconds. Delete each TODO
-- line when you finish its step, because it blocks that step's tests.
--
-- Requirements:
-- 1. No column may be NULL. Amounts and times are integers, so 12.5 cents and the string 'noon' are
--    rejected. Amounts are never negative. An appointment ends after it starts, and its status is
--    'booked', 'done' or 'cancelled'.
-- 2. Each email address belongs to only one patient. The comparison is case-insensitive.
-- 3. An appointment refers to an existing doctor and an existing patient, and an invoice refers to
--    an existing appointment. An appointment has at most one invoice. A row can't be deleted while
--    anything refers to it.
-- 4. No statement can give a doctor two overlapping appointments. A canceled appointment doesn't
--    block its time slot. An appointment may start exactly when another one ends. An appointment
--    never conflicts with itself, either when it is moved or when an upsert (INSERT ... ON CONFLICT
--    (id) DO UPDATE) finds that it already exists.
-- 5. With 500 appointments, there is no full table scan when inserting an appointment, deleting a
--    patient or a doctor, or running these three queries:
--    ```sql
--    SELECT id FROM patients WHERE email = ? COLLATE NOCASE
--    SELECT id FROM appointments
--      WHERE doctor_id = ? AND status <> 'cancelled' AND starts_at >= ? AND starts_at < ?
--    SELECT i.amount_cents FROM appointments AS a
--      JOIN invoices AS i ON i.appointment_id = a.id WHERE a.patient_id = ?
--    ```
--
-- Example: doctor 1 has an appointment from 1000 to 2000. A second one from 2000 to 3000 is
-- accepted. One from 1500 to 2500 is rejected, and so is moving the second one to 1900.
--
-- How it's tested: the tests use a real in-memory SQLite database with foreign keys enabled. About
-- 60 statements must each be correctly accepted or rejected, and 80 random sequences of bookings,
-- moves and cancellations are compared with a plain Rust model. Scans are detected with EXPLAIN
-- QUERY PLAN and SQLITE_STMTSTATUS_FULLSCAN_STEP.
-- To try statements on a few sample rows, end this file with the line `-- name: scratch` and write
-- them below it. Their results appear on every save.

-- TODO step 1: restrict the values that each column may hold
-- TODO step 2: email addresses are unique
-- TODO step 3: enforce the references between the tables
CREATE TABLE patients (
    id    INTEGER PRIMARY KEY,
    name  TEXT,
    email TEXT
);

CREATE TABLE doctors (
    id   INTEGER PRIMARY KEY,
    name TEXT
);

CREATE TABLE appointments (
    id         INTEGER PRIMARY KEY,
    doctor_id  INTEGER,
    patient_id INTEGER,
    starts_at  INTEGER,
    ends_at    INTEGER,
    status     TEXT
);

CREATE TABLE invoices (
    id             INTEGER PRIMARY KEY,
    appointment_id INTEGER,
    amount_cents   INTEGER
);

-- TODO step 4: no doctor is double-booked

-- TODO step 5: add indexes to avoid full table scans
