use super::{
    Attempt,
    CallError::{self, Failed, TimedOut},
    Deadline, call,
    header::decode,
};
use counted::{expect, fail};
use std::sync::{Arc, Mutex};
use std::time::Duration;
use tokio::time::{Instant, sleep, timeout};

type Reply = Result<u32, CallError>;
/// For each attempt, in ms: when it started, the timeout it carried and when it was dropped.
type Log = Arc<Mutex<Vec<[u128; 3]>>>;

fn ms(n: u64) -> Duration {
    Duration::from_millis(n)
}

#[test]
fn deadline_starts_at_arrival_and_is_capped_by_the_limit() {
    let now = Instant::now() + ms(7_200_000);
    for (header, left) in [
        (Some("750m"), Some(750)),
        (Some("0n"), Some(0)),
        (Some("99999999H"), Some(2000)),
        (None, Some(2000)),
        (Some("soon"), None),
        (Some(""), None),
        (Some(" 750m"), None),
    ] {
        let got = Deadline::from_header(header, ms(2000), now).map(|d| d.0 - now);
        expect!(
            got,
            left.map(ms),
            "the time left after from_header({header:?}) with a limit of 2 s"
        );
    }
    let got = Deadline::from_header(Some("1500n"), ms(2), now).map(|d| d.0 - now);
    expect!(
        got,
        Some(Duration::from_nanos(1500)),
        "the time left after from_header(Some(\"1500n\")) with a limit of 2 ms"
    );
}

#[test]
fn the_remaining_time_stops_at_zero() {
    let now = Instant::now();
    for (after, left) in [(3, 7), (10, 0), (11, 0)] {
        let got = Deadline(now + ms(10)).remaining(now + ms(after));
        expect!(got, ms(left), "`remaining` after {after} of 10 ms");
    }
    let long = Duration::new(5_000_000, 1);
    let got = Deadline(now + long).remaining(now);
    expect!(got, long, "`remaining` before any time has elapsed");
}

#[test]
fn the_first_success_is_returned() {
    check(
        1000,
        5,
        &[(10, Err(Failed)), (399, Ok(7))],
        Ok(7),
        &[[0, 400, 10], [10, 400, 409]],
    );
    check(
        1000,
        1 << 16,
        &[(10, Err(TimedOut)), (5, Ok(0))],
        Ok(0),
        &[[0, 400, 10], [10, 400, 15]],
    );
}

#[test]
fn the_last_error_is_returned() {
    check(
        1000,
        2,
        &[(401, Ok(7)), (10, Err(Failed))],
        Err(Failed),
        &[[0, 400, 400], [400, 400, 410]],
    );
    check(
        1000,
        2,
        &[(10, Err(Failed)), (401, Ok(7))],
        Err(TimedOut),
        &[[0, 400, 10], [10, 400, 410]],
    );
}

#[test]
fn all_attempts_share_one_deadline() {
    check(
        1000,
        5,
        &[(5000, Ok(7))],
        Err(TimedOut),
        &[[0, 400, 400], [400, 400, 800], [800, 200, 1000]],
    );
}

#[test]
fn an_early_error_is_retried_while_tries_and_time_remain() {
    let attempts: Vec<_> = (0..18).map(|n| [n, 300 - n, n + 1]).collect();
    check(
        300,
        18,
        &[(1, Err(TimedOut)), (1, Err(Failed))],
        Err(Failed),
        &attempts,
    );
}

#[test]
fn nothing_is_sent_after_the_deadline() {
    check(0, 3, &[(0, Ok(7))], Err(TimedOut), &[]);
    check(9, 3, &[(9, Err(Failed))], Err(TimedOut), &[[0, 9, 9]]);
}

fn hop(log: Log, start: Instant, header: String, work: &'static [u64]) -> Attempt {
    Box::pin(async move {
        let _running = Running::new(&log, start, &header);
        let deadline = Deadline::from_header(Some(&header), ms(5000), Instant::now()).unwrap();
        sleep(ms(work[0])).await;
        if work.len() == 1 {
            return Ok(7);
        }
        call(deadline, ms(5000), 1, &|header| {
            hop(log.clone(), start, header, &work[1..])
        })
        .await
    })
}

#[test]
fn three_services_stop_together() {
    run(
        "a 1 s deadline for a chain of services that take 50, 200 and 800 ms",
        &|log, start| hop(log, start, "1S".into(), &[50, 200, 800]),
        Err(TimedOut),
        &[[0, 1000, 1000], [50, 950, 1000], [250, 750, 1000]],
    );
}

#[test]
fn sub_millisecond_timeout_is_propagated() {
    let begin = |_, start| -> Attempt {
        let send = |header: String| -> Attempt {
            Box::pin(async move { Ok(decode(&header).unwrap_or_default().subsec_nanos()) })
        };
        let deadline = Deadline(start + Duration::from_nanos(1500));
        Box::pin(async move { call(deadline, ms(400), 1, &send).await })
    };
    run(
        "1500 ns left, and the service echoes the timeout it received",
        &begin,
        Ok(1500),
        &[],
    );
}

struct Running(Log, usize, Instant);

impl Running {
    fn new(log: &Log, start: Instant, header: &str) -> Self {
        let Some(told) = decode(header) else {
            fail(
                "the header passed to `send`",
                "a timeout from `encode`",
                format_args!("{header:?}"),
            )
        };
        let mut all = log.lock().unwrap();
        assert!(all.len() < 20, "expected a few attempts, got over 20");
        all.push([start.elapsed().as_millis(), told.as_millis(), 0]);
        Self(log.clone(), all.len() - 1, start)
    }
}

impl Drop for Running {
    fn drop(&mut self) {
        if let Ok(mut all) = self.0.lock() {
            all[self.1][2] = self.2.elapsed().as_millis();
        }
    }
}

fn describe(attempts: &[[u128; 3]]) -> String {
    if attempts.is_empty() {
        return "no attempts".into();
    }
    let lines = attempts.iter().map(|[start, timeout, end]| {
        format!("an attempt from {start} to {end} ms, with a timeout header of {timeout} ms")
    });
    Vec::from_iter(lines).join("\n          ")
}

fn run(done: &str, begin: &dyn Fn(Log, Instant) -> Attempt, reply: Reply, attempts: &[[u128; 3]]) {
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_time()
        .start_paused(true)
        .build()
        .unwrap();
    runtime.block_on(async {
        let (log, start) = (Log::default(), Instant::now());
        let got = timeout(ms(99_000), begin(log.clone(), start))
            .await
            .unwrap_or_else(|_| panic!("{done}\n`call` still had not returned after 99 s"));
        let end = start.elapsed().as_millis();
        sleep(ms(99_000)).await;
        let seen = log.lock().unwrap().clone();
        if seen != attempts {
            fail(done, describe(attempts), describe(&seen));
        }
        expect!(got, reply, "{done}\nthe result of `call`");
        expect!(
            end,
            attempts.last().map_or(0, |a| a[2]),
            "{done}\nthe time at which `call` returns, in ms"
        );
    });
}

fn check(
    left: u64,
    tries: u32,
    script: &'static [(u64, Reply)],
    reply: Reply,
    attempts: &[[u128; 3]],
) {
    let responses = script
        .iter()
        .map(|(takes, reply)| format!("{reply:?} after {takes} ms"));
    let done = format!(
        "`call` with {left} ms left, per_try 400 ms and {tries} tries\n\
         the service responds with {}, and so on",
        Vec::from_iter(responses).join(", then ")
    );
    let begin = |log: Log, start| -> Attempt {
        let send = move |header: String| -> Attempt {
            let running = Running::new(&log, start, &header);
            let (takes, reply) = script[running.1 % script.len()];
            Box::pin(async move {
                sleep(ms(takes)).await;
                drop(running);
                reply
            })
        };
        Box::pin(async move { call(Deadline(start + ms(left)), ms(400), tries, &send).await })
    };
    run(&done, &begin, reply, attempts);
}
