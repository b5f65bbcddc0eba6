-- Lab: Isolation anomalies in PostgreSQL
--
-- A bank's code passes all of its unit tests, but in production deposits vanish and customers
-- overdraw their accounts. Write four operations on `accounts (id, customer, balance)` and
-- `loans (customer, amount)` that stay correct when several sessions run them at the same time.
-- Amounts are positive, and the accounts passed to `deposit` and `withdraw` exist.
--
-- 1. `deposit` adds $2 to the balance of account $1. Concurrent changes all count (no lost update).
-- 2. `withdraw` subtracts $2 from account $1, unless the total of that customer's accounts would
--    become negative. In that case, it changes nothing. A single account may be negative. The rule
--    also holds for concurrent withdrawals from different accounts (no write skew).
-- 3. `open_account` gives customer $1 an account with the ID $2 and a balance of 0. It changes
--    nothing if they already have 3 accounts, even with concurrent calls (no phantom).
-- 4. `net_worth` returns the total of customer $1's accounts minus the total of their loans, both
--    as of the same moment (no read skew). A customer without any rows has a net worth of 0.
-- 5. Calls for different customers don't wait for each other.
-- 6. No call deadlocks, leaves a transaction open or keeps a lock.
--
-- An operation can have several statements, and each can use the `bigint` parameters, though not
-- in a `DO` block. As in psql, a statement commits by itself unless it's between `BEGIN` and
-- `COMMIT`. You can use isolation levels, locks or both, but you can't change the schema.
--
-- Example: a customer has 60 in account 1 and 40 in account 2. Two sessions each withdraw 70, one
-- from each account. Both read a total of 100, but only one of them may succeed.
--
-- How it's tested: a trigger pauses one session just before or after its write while another runs.
-- Like an application, the tests retry a transaction after a serialization failure (SQLSTATE
-- 40001). To experiment in psql, run `backlings serve pg_isolation_anomalies`.

-- name: deposit
-- TODO step 1: add to the balance without losing a concurrent update

-- name: withdraw
-- TODO step 2: check the customer's total and withdraw, without write skew

-- name: open_account
-- TODO step 3: count the customer's accounts and insert one, without a phantom

-- name: net_worth
-- TODO step 4: read both tables from the same snapshot
