//! Judges how an answer's time grows, by comparing its time on small inputs and on a large one.
//!
//! `practice_growth.py` and `kit/go/problem/growth.go` follow the same method, which the authoring
//! guide describes under "Judging growth".
//!
//! ```
//! use counted::growth::{LINEAR, grows};
//! use counted::problem::equal;
//!
//! grows(LINEAR, 1_000, 128_000, "letters", |trial| {
//!     let word = "a".repeat(trial.size);
//!     let count = trial.time("one repeated letter", || word.chars().count());
//!     equal(count, trial.size);
//! });
//! ```

use std::panic::resume_unwind;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use test_events::Kind;

use crate::big_stack;
use crate::deadline::{self, Doing, Work};

/// A call may take this many times what its complexity predicts.
const SLACK: u32 = 10;
/// The number of small inputs.
const SAMPLES: usize = 5;
/// The sizes are first divided by this, which stops a very slow answer early.
const SCALE_DOWN: usize = 16;
/// The large input stays at least this many times as large as a small one.
const MIN_RATIO: usize = 16;
/// Below this size, a call's time says nothing about the algorithm.
const SMALLEST: usize = 16;

/// Two ticks of the coarsest CPU clock.
const MIN_LIMIT: Duration = Duration::from_millis(32);
/// If the large input would take longer than this, it gets smaller.
const BUDGET: Duration = Duration::from_millis(400);

/// A rule on time.
#[derive(Clone, Copy, Debug)]
pub struct Complexity {
    /// The rule's name in a failure.
    pub name: &'static str,
    /// The work that the rule allows for an input's size.
    pub work: fn(f64) -> f64,
}

impl Complexity {
    /// Returns a rule that the constants don't cover.
    pub const fn new(name: &'static str, work: fn(f64) -> f64) -> Self {
        Self { name, work }
    }

    /// Returns the time for an input of `size`, if a unit of work takes `cost` seconds.
    fn predict(self, cost: f64, size: usize) -> Duration {
        Duration::from_secs_f64(cost * (self.work)(size as f64))
    }
}

/// O(log n).
pub const LOG_N: Complexity = Complexity::new("O(log n)", f64::log2);
/// O(n).
pub const LINEAR: Complexity = Complexity::new("O(n)", |n| n);
/// O(n log n).
pub const N_LOG_N: Complexity = Complexity::new("O(n log n)", |n| n * n.log2());
/// O(n²).
pub const QUADRATIC: Complexity = Complexity::new("O(n²)", |n| n * n);
/// O(1) for each call in a sequence whose length is the size.
pub const CONSTANT_PER_CALL: Complexity = Complexity::new("O(1) per call", LINEAR.work);
/// O(log n) for each call in a sequence whose length is the size.
pub const LOG_N_PER_CALL: Complexity = Complexity::new("O(log n) per call", N_LOG_N.work);

/// Runs `test` with several sizes from `small` to `large`, on a stack that allows deep recursion. It
/// builds inputs of [`Trial::size`], and makes the same calls to [`Trial::time`] each time. `unit` is
/// what the size counts.
///
/// # Panics
/// Panics if `test` does, or if a call's time grows much faster than `rule`.
#[track_caller]
pub fn grows(
    rule: Complexity,
    small: usize,
    large: usize,
    unit: &'static str,
    test: impl Fn(&Trial) + Send + Sync + 'static,
) {
    let test = Arc::new(test);
    let mut seed = 0;
    let run = |size, limits: &[Duration]| {
        seed += 1;
        Trial::run(test.clone(), size, seed, unit, limits)
    };

    if let Err(failure) = (Growth { rule, unit, run }).check(small, large) {
        panic!("{failure}");
    }
}

/// Why a trial ended early.
enum Stop {
    /// The call with this index, on this input, exceeded the limit that was derived for it.
    Overrun(usize, String),
    /// The code is blocked, or exceeded the fixed limit on a small input.
    Timeout(String),
}

struct Growth<R> {
    rule: Complexity,
    unit: &'static str,
    /// Runs the test with a size and the calls' limits, and returns the calls' times.
    run: R,
}

impl<R: FnMut(usize, &[Duration]) -> Result<Vec<Duration>, Stop>> Growth<R> {
    fn check(&mut self, small: usize, large: usize) -> Result<(), String> {
        if small / SCALE_DOWN >= SMALLEST {
            self.confirmed(small / SCALE_DOWN, large / SCALE_DOWN)?;
        }
        self.confirmed(small, large)
    }

    /// Fails for growth only if a second attempt confirms it.
    fn confirmed(&mut self, small: usize, large: usize) -> Result<(), String> {
        if self.attempt(small, large)?.is_none() {
            return Ok(());
        }
        match self.attempt(small, large)? {
            Some(failure) => Err(Kind::WorkLimit.of(failure)),
            None => Ok(()),
        }
    }

    /// Returns the failure if the time grew too fast, and an error after a timeout.
    fn attempt(&mut self, small: usize, mut large: usize) -> Result<Option<String>, String> {
        let rule = self.rule;
        let costs = self.costs(small)?;
        if costs.contains(&0.0) {
            // The clock is too coarse for the small inputs, so they predict nothing.
            return Ok(None);
        }

        while rule.predict(costs.iter().sum(), large) > BUDGET && large / 2 >= MIN_RATIO * small {
            large /= 2;
        }
        let limit = |&cost: &f64| MIN_LIMIT.max(SLACK * rule.predict(cost, large));
        let limits = Vec::from_iter(costs.iter().map(limit));

        match (self.run)(large, &limits) {
            Ok(_) => Ok(None),
            Err(Stop::Timeout(message)) => Err(message),
            Err(Stop::Overrun(index, input)) => Ok(Some(format!(
                "The time grows too fast.\n\
                 {:>9} {unit}: {}\n\
                 {:>9} {unit}: over {}\n\
                 {} would take about {}.\n\
                 input: {input}",
                with_commas(small),
                milliseconds(rule.predict(costs[index], small)),
                with_commas(large),
                milliseconds(limits[index]),
                rule.name,
                milliseconds(rule.predict(costs[index], large)),
                unit = self.unit,
            ))),
        }
    }

    /// Returns each call's median time for one unit of work, in seconds.
    fn costs(&mut self, small: usize) -> Result<Vec<f64>, String> {
        let mut by_call: Vec<Vec<f64>> = Vec::new();
        // No two inputs are the same, because a cache or the branch predictor would remember them.
        for size in small..small + SAMPLES {
            let times = match (self.run)(size, &[]) {
                Ok(times) => times,
                Err(Stop::Timeout(message) | Stop::Overrun(_, message)) => return Err(message),
            };
            assert!(!times.is_empty(), "a test in `grows` must call `time`");

            by_call.resize(times.len(), Vec::new());
            for (costs, time) in by_call.iter_mut().zip(times) {
                costs.push(time.as_secs_f64() / (self.rule.work)(size as f64));
            }
        }

        let median = |mut costs: Vec<f64>| {
            costs.sort_by(f64::total_cmp);
            costs[costs.len() / 2]
        };
        Ok(by_call.into_iter().map(median).collect())
    }
}

/// One run of the test that was passed to [`grows`].
pub struct Trial {
    /// The size of the inputs to build.
    pub size: usize,
    /// A seed for the inputs, which differs between trials but not between runs of the tests.
    pub seed: u64,
    unit: &'static str,
    /// A limit for each call, unless the input is small.
    limits: Vec<Duration>,
    doing: Doing,
    calls: Mutex<Calls>,
}

#[derive(Default)]
struct Calls {
    times: Vec<Duration>,
    /// The latest call's input.
    input: String,
    /// The test's CPU time at which the running call is over its limit.
    deadline: Option<Duration>,
    is_over: bool,
}

impl Trial {
    /// Times a call to the answer, and returns its result. `input` describes the input without its
    /// size, as in "sorted values". Build the input before, and check the result afterward.
    pub fn time<T>(&self, input: &str, call: impl FnOnce() -> T) -> T {
        let work = Work::of_this_test().unwrap_or_default();
        let size = with_commas(self.size);
        self.doing.note(|| format!("{size} {}: {input}", self.unit));

        let cpu_start = work.time().unwrap_or_default();
        let limit = {
            let mut calls = self.calls();
            let limit = self.limits.get(calls.times.len()).copied();
            calls.input = input.into();
            calls.deadline = limit.map(|limit| cpu_start + limit);
            limit
        };

        let start = Instant::now();
        let result = call();
        let wall = start.elapsed();
        let cpu = work.time().unwrap_or_default() - cpu_start;

        // A busy machine lengthens the wall-clock time, and a coarse CPU clock shows 0 or too much.
        let time = if cpu.is_zero() { wall } else { cpu.min(wall) };
        let mut calls = self.calls();
        calls.deadline = None;
        calls.is_over |= limit.is_some_and(|limit| cpu.min(wall) > limit);
        if calls.is_over {
            drop(calls);
            resume_unwind(Box::new(deadline::Abandoned));
        }
        calls.times.push(time);
        result
    }

    fn run(
        test: Arc<impl Fn(&Trial) + Send + Sync + 'static>,
        size: usize,
        seed: u64,
        unit: &'static str,
        limits: &[Duration],
    ) -> Result<Vec<Duration>, Stop> {
        let trial = Arc::new(Self {
            size,
            seed,
            unit,
            limits: limits.to_vec(),
            doing: Doing::default(),
            calls: Mutex::default(),
        });

        let is_over = |cpu_time| {
            if limits.is_empty() {
                return deadline::exceeds_limit(cpu_time);
            }
            let mut calls = trial.calls();
            calls.is_over |= calls.deadline.is_some_and(|deadline| cpu_time > deadline);
            calls.is_over
        };
        let running = trial.clone();
        let body = move || big_stack(|| test(&running));
        let outcome = deadline::supervise(&trial.doing, is_over, deadline::STILL, body);

        let calls = trial.calls();
        if calls.is_over {
            return Err(Stop::Overrun(calls.times.len(), calls.input.clone()));
        }
        outcome.map_err(Stop::Timeout)?;
        Ok(calls.times.clone())
    }

    fn calls(&self) -> MutexGuard<'_, Calls> {
        self.calls.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn with_commas(n: usize) -> String {
    if n < 1_000 {
        return n.to_string();
    }
    format!("{},{:03}", with_commas(n / 1_000), n % 1_000)
}

fn milliseconds(time: Duration) -> String {
    let value = time.as_secs_f64() * 1_000.0;
    if value >= 10.0 {
        return format!("{} ms", with_commas(value.round() as usize));
    }
    let decimals = (1.0 - value.max(0.001).log10().floor()) as usize;
    format!("{value:.decimals$} ms")
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Judges an answer with two calls: a linear one, and one whose nanoseconds `model` gives for a
    /// size. Returns the failure, and the largest size.
    fn judge(mut model: impl FnMut(u64) -> u64) -> (Option<String>, usize) {
        let mut largest = 0;
        let run = |size: usize, limits: &[Duration]| {
            largest = largest.max(size);
            let times = [100 * size as u64, model(size as u64)].map(Duration::from_nanos);
            match times
                .iter()
                .zip(limits)
                .position(|(time, limit)| time > limit)
            {
                Some(index) => Err(Stop::Overrun(index, "sorted values".into())),
                None => Ok(times.to_vec()),
            }
        };

        let rule = LINEAR;
        let unit = "values";
        let failure = Growth { rule, unit, run }.check(1_000, 128_000).err();
        (failure, largest)
    }

    #[test]
    fn a_linear_answer_passes_with_any_constant() {
        assert_eq!(judge(|n| n), (None, 128_000));
        assert_eq!(judge(|n| 2_000 * n), (None, 128_000));
    }

    #[test]
    fn a_slow_machine_gets_a_smaller_input() {
        assert_eq!(judge(|n| 10_000 * n), (None, 32_000));
    }

    #[test]
    fn a_cheap_quadratic_term_fails_and_shows_both_sizes() {
        let (failure, _) = judge(|n| 200 * n + n * n / 30);
        let expected = "The time grows too fast.\n    1,000 values: 0.23 ms\n  128,000 values: over \
                        299 ms\nO(n) would take about 30 ms.\ninput: sorted values";
        assert_eq!(failure.as_deref(), Some(expected));
    }

    #[test]
    fn an_expensive_quadratic_answer_fails_at_the_smaller_sizes() {
        let (failure, largest) = judge(|n| 50 * n * n);
        assert!(failure.is_some());
        assert_eq!(largest, 8_000);
    }

    #[test]
    fn a_linear_answer_passes_if_the_clock_is_too_coarse_for_the_small_inputs() {
        const TICK: u64 = 15_625_000;
        let (failure, _) = judge(|n| 2_000 * n / TICK * TICK);
        assert_eq!(failure, None);
    }

    #[test]
    fn one_slow_run_is_not_a_failure() {
        let mut stalls = vec![10_000_000_000];
        let (failure, _) = judge(|n| match n {
            128_000 => stalls.pop().unwrap_or(n),
            _ => n,
        });
        assert_eq!(failure, None);
    }

    #[test]
    #[should_panic(expected = "The time grows too fast")]
    fn a_call_that_never_returns_on_the_large_input_is_stopped() {
        static DONE: std::sync::atomic::AtomicBool = std::sync::atomic::AtomicBool::new(false);
        struct Release;
        impl Drop for Release {
            fn drop(&mut self) {
                DONE.store(true, std::sync::atomic::Ordering::Relaxed);
            }
        }

        let _release = Release;
        grows(LINEAR, 10, 100, "values", |trial| {
            trial.time("any values", || {
                while trial.size == 100 && !DONE.load(std::sync::atomic::Ordering::Relaxed) {
                    std::hint::spin_loop();
                }
            });
        });
    }

    #[test]
    #[should_panic(expected = "wrong on 10")]
    fn a_wrong_result_is_reported_as_it_is() {
        grows(LINEAR, 10, 100, "values", |trial| {
            let size = trial.time("any values", || trial.size);
            panic!("wrong on {size}");
        });
    }
}
