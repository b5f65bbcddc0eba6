-- Lab: An atomic rate limiter in Redis
--
-- An API allows each customer 100 requests per minute. Twelve servers share the count in Redis, yet
-- during a burst one customer gets 140 requests through. Another has been locked out since a server
-- crashed between two commands. Write a sliding window log limiter as a Lua script, which Redis
-- runs atomically. `backlings read redis_labs` has all the Lua that you need.
--
-- Times are in milliseconds, and `now` never decreases. `limit` and `window` are positive, and are
-- the same in every call for a key.
--
-- 1. A request that was allowed at time `t` counts against its key while `now < t + window`.
--    Several requests can arrive in the same millisecond.
-- 2. If fewer than `limit` requests count, allow the new one. Return `{1, remaining}`, with the
--    number of further requests that would be allowed right now.
-- 3. Otherwise, return `{0, retry_after}`, with the time until a request would be allowed. Denied
--    requests never count.
-- 4. Store everything under `key`, and remove requests that no longer count.
-- 5. After each allowed request, the key's TTL is at least `window` and at most twice that. The key
--    is never left without a TTL.
--
-- Example with 2 requests per 60,000 ms:
--
--     now      0   {1, 1}
--     now  10000   {1, 0}
--     now  59999   {0, 1}
--     now  60000   {1, 0}     the first request no longer counts
--
-- How it's tested: a real Redis server runs your script with `EVAL`, and the tests supply `now`. To
-- experiment in redis-cli, run `backlings serve redis_rate_limiter`.

local key = KEYS[1]
local now, limit, window = tonumber(ARGV[1]), tonumber(ARGV[2]), tonumber(ARGV[3])

-- TODO step 1: count, decide and record the request
