use database_lab::{Redis, Reply, same};
use learner_files::Sql;

const FILE: &str = "limiter.lua";
/// A realistic Unix time, in milliseconds.
const START: i64 = 1_800_000_000_000;
const WINDOW: i64 = 60_000;

fn request(redis: &mut Redis, key: &str, now: i64, limit: i64, window: i64) -> Reply {
    let reply = redis.eval(FILE, key, &[now, limit, window]);
    match &reply {
        Reply::Error(message) => panic!("{message}"),
        // Lua has the same comments as SQL.
        Reply::Nil => Sql::new(FILE, learner_files::read(FILE)).require_done(""),
        _ => {}
    }
    reply
}

/// Compares the reply to a request at each of `times` with that of a simple model.
fn timeline(limit: i64, window: i64, times: &[i64]) {
    let mut redis = Redis::connect();
    let (key, mut counting) = (redis.key("ada"), Vec::new());
    for &now in times {
        counting.retain(|time| now < time + window);
        let what = format!(
            "the limit is {limit} per {window} ms, and the requests at {counting:?} still count\n\
             a request at {now}"
        );
        let expected = match limit - counting.len() as i64 {
            0 => format!("{{0, {}}}", counting[0] + window - now),
            free => {
                counting.push(now);
                format!("{{1, {}}}", free - 1)
            }
        };
        same(
            &format!("{what} gets the wrong reply"),
            request(&mut redis, &key, now, limit, window),
            expected,
        );
        assert!(
            redis.integer(&["PTTL", &key]) > 0,
            "{what} leaves the key deleted or without a TTL"
        );
    }
}

fn server_time(redis: &mut Redis) -> i64 {
    redis.integer(&[
        "EVAL",
        "local t = redis.call('TIME') return t[1] * 1000 + t[2] / 1000",
        "0",
    ])
}

#[test]
fn example_from_the_statement() {
    timeline(2, WINDOW, &[0, 10_000, 59_999, 60_000]);
}

#[test]
fn requests_in_the_same_millisecond_all_count() {
    timeline(3, WINDOW, &[5; 4]);
    timeline(120, WINDOW, &[5; 121]);
}

#[test]
fn window_slides_one_request_at_a_time() {
    timeline(2, WINDOW, &[0, 10_000, 60_000, 69_999, 500_000]);
}

#[test]
fn denied_requests_do_not_count() {
    timeline(1, WINDOW, &[0, 30_000, 60_001]);
}

#[test]
fn everything_is_stored_under_the_key() {
    let mut redis = Redis::connect();
    for name in ["ada", "Zoë's key"] {
        let key = redis.key(name);
        same(
            &format!("the first request for {name:?} gets the wrong reply"),
            request(&mut redis, &key, START, 1, WINDOW),
            "{1, 0}",
        );
        request(&mut redis, &key, START, 1, WINDOW);
    }
    let mut count = |pattern: &str| {
        redis.integer(&["EVAL", "return #redis.call('KEYS', ARGV[1])", "0", pattern])
    };
    assert!(
        count("*") == count("lab:*:ada") + count("lab:*:Zoë's key"),
        "the script writes to a key other than KEYS[1]"
    );
}

#[test]
fn old_requests_are_removed() {
    let mut redis = Redis::connect();
    let key = redis.key("ada");
    let mut size_after = |time| {
        request(&mut redis, &key, START + time, 500, WINDOW);
        redis.integer(&[
            "EVAL",
            "return #(redis.call('DUMP', KEYS[1]) or '')",
            "1",
            &key,
        ])
    };
    let first = size_after(0);
    for number in 1..=200 {
        size_after(number * 97);
    }
    assert!(
        size_after(199 * 97 + WINDOW) <= 5 * first,
        "only 2 of 202 requests still count, but the key is over 5 times its first size"
    );
}

#[test]
fn each_allowed_request_renews_the_ttl() {
    for window in [60_999, 400, 30 * 86_400_000] {
        let mut redis = Redis::connect();
        let key = redis.key("ada");
        for number in 1..=2 {
            let before = server_time(&mut redis);
            request(&mut redis, &key, START + number * window / 2, 2, window);
            let ttl = redis.integer(&["PTTL", &key]);
            let elapsed = server_time(&mut redis) - before;
            println!("Request {number} with a window of {window} ms: PTTL returns {ttl}");
            // A TTL of -2 means that the key has already expired.
            assert!(
                ttl != -1 && ttl.max(0) + elapsed + 1 >= window && ttl <= 2 * window,
                "after request {number} with a window of {window} ms, the TTL is not between one and two windows"
            );
            redis.command(&["PEXPIRE", &key, "30000"]);
        }
        redis.command(&["DEL", &key]);
    }
}

#[test]
fn random_requests_match_a_model() {
    seeded::cases(16, |rng| {
        let limit = *rng.pick(&[1, 2, 3, 4, 12, 5_000_000_000]);
        let window = *rng.pick(&[60_000, 90_001, 30 * 86_400_000]);
        let mut times = vec![*rng.pick(&[0, START])];
        for index in 0..30 {
            let (now, expiry) = (times[index], rng.pick(&times) + window);
            times.push(now.max(*rng.pick(&[
                now,
                now,
                now + 1,
                now + window / 3,
                expiry - 1,
                expiry,
            ])));
        }
        timeline(limit, window, &times);
    });
}

#[test]
#[ignore]
fn serve_until_stopped() {
    Redis::serve("To run your script from its directory, add: --eval limiter.lua ada , 0 2 60000");
}
