ALTER TABLE users RENAME COLUMN password TO password_hash;

-- SQL can't compute Argon2, so the plaintext passwords of old test accounts are erased, and those
-- accounts can no longer log in. A service with real users would hash them in a one-time job.
UPDATE users SET password_hash = '';
