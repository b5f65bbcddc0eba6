use super::Outcome::{self, Booked, Cancelled};
use super::Reply::{self, Done, Failed, Unknown};
use super::{Crash, Record, World, recover, run};
use counted::{Scenario, expect, expect_at_most, fail, no_panic};
use std::collections::{BTreeMap, BTreeSet};
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};

const SAGA: u64 = (1 << 40) + 7;

#[test]
fn books_trip_when_all_steps_succeed() {
    for steps in 0..=5 {
        Trip::default().finish(steps);
    }
}

#[test]
fn a_failure_undoes_the_steps_before_it_in_reverse() {
    for step in 0..5 {
        trip(Some((step, Failed)), 0, [0; 2]).finish(5);
    }
}

#[test]
fn a_step_that_timed_out_is_undone_too() {
    for step in 0..5 {
        trip(Some((step, Unknown)), 0, [0; 2]).finish(5);
    }
}

#[test]
fn retries_compensation_until_done() {
    for refusals in [1, 2, 1_100] {
        for (reply, crash) in [(Failed, 0), (Unknown, 0), (Unknown, 12)] {
            let mut trip = trip(Some((2, reply)), refusals, [crash, 0]);
            trip.later_refusals = refusals;
            trip.finish(3);
        }
    }
}

#[test]
fn no_two_steps_share_a_key() {
    let mut owners = BTreeMap::new();
    for saga in [1, 2, 11, (1 << 32) + 1, (1 << 63) + 1, u64::MAX] {
        let mut trip = Trip::default();
        expect!(
            trip.run(saga, 300).err(),
            None,
            "the error of a run without crashes"
        );
        for (step, key) in trip.keys {
            if let Some((other, other_step)) = owners.insert(key.clone(), (saga, step)) {
                fail(
                    format_args!(
                        "step {other_step} of saga {other}, and step {step} of saga {saga}"
                    ),
                    "different keys (rule 4)",
                    format_args!("both use {key:?}"),
                );
            }
        }
    }
}

#[test]
fn very_short_and_very_long_trips_are_recovered_too() {
    for steps in [0, 1] {
        for crash in 1..=6 {
            trip(None, 0, [crash, 0]).finish(steps);
        }
    }
    let mut long = trip(None, 0, [1_100, 0]);
    _ = long.run(SAGA, 300);
    let what = "a trip of 300 steps crashes near its end";
    (long.is_down, long.story) = (false, Scenario::new(what));
    expect!(long.recover(), Ok(Cancelled), "{what}\nrecover()");
    expect!(
        long.standing.len(),
        0,
        "{what}\nrecover()\nthe number of steps still in effect (rules 3 and 5)"
    );
}

#[test]
fn any_crash_ends_with_all_or_nothing() {
    let bad = (0..5).flat_map(|step| [Some((step, Failed)), Some((step, Unknown))]);
    for bad in [None].into_iter().chain(bad) {
        for gap in [0, 1, 2, 3, 6, 7, 10] {
            for first in 1..44 {
                trip(bad, 2 * (gap % 2), [first, first + gap]).finish(5);
            }
        }
    }
}

#[derive(Default)]
struct Trip {
    bad: Option<(usize, Reply)>,
    refusals: usize,
    /// How many times each compensation after the first one fails.
    later_refusals: usize,
    log: Vec<Record>,
    keys: BTreeMap<usize, String>,
    standing: BTreeSet<usize>,
    acted: Vec<usize>,
    needless: usize,
    story: Scenario,
    moment: usize,
    crashes: [usize; 2],
    is_down: bool,
}

impl Trip {
    fn tick(&mut self) -> Result<(), Crash> {
        if self.is_down {
            fail(
                &self.story,
                "an immediate return of the error",
                "another call",
            );
        }
        self.moment += 1;
        if self.moment >= 10_000 {
            fail(&self.story, "an outcome", "still running after 5,000 calls");
        }
        self.is_down = self.crashes.contains(&self.moment);
        if self.is_down {
            self.story.step("  the process crashes");
            return Err(Crash);
        }
        Ok(())
    }

    fn key(&mut self, step: usize, key: &str) {
        let first = self.keys.entry(step).or_insert(key.into());
        expect!(
            key,
            first,
            "{}\nthe key of step {step}, which must never change (rule 4)",
            self.story
        );
    }

    /// Calls the orchestrator, and shows what it had done if it panics.
    fn call<T>(&mut self, name: &str, call: impl FnOnce(&mut Self) -> T) -> T {
        self.story.step(name);
        let result = catch_unwind(AssertUnwindSafe(|| call(self)));
        no_panic!(
            result.unwrap_or_else(|panic| resume_unwind(panic)),
            "{}",
            self.story
        )
    }

    fn run(&mut self, saga: u64, steps: usize) -> Result<Outcome, Crash> {
        self.call(&format!("run(steps: {steps})"), |trip| {
            run(saga, steps, trip)
        })
    }

    fn recover(&mut self) -> Result<Outcome, Crash> {
        self.call("recover()", |trip| recover(SAGA, &trip.log.clone(), trip))
    }

    fn finish(mut self, steps: usize) {
        let (mut result, mut crashes) = (self.run(SAGA, steps), 0);
        let acted = self.acted.clone();
        while std::mem::take(&mut self.is_down) {
            expect!(result, Err(Crash), "{}\nthe result", self.story);
            crashes += 1;
            result = self.recover();
        }
        let story = &self.story;
        let is_booked =
            self.bad.is_none() && (crashes == 0 || self.log.contains(&Record::Completed));
        let (outcome, left) = if is_booked {
            (Booked, steps)
        } else {
            (Cancelled, 0)
        };
        expect!(result, Ok(outcome), "{story}\nthe outcome");
        expect!(
            &self.standing,
            &BTreeSet::from_iter(0..left),
            "{story}\nthe steps that may still be in effect after {outcome:?} (rules 1 and 3)"
        );
        let count = if crashes > 0 {
            acted.len()
        } else {
            self.bad.map_or(steps, |bad| bad.0 + 1)
        };
        expect!(
            &self.acted,
            &Vec::from_iter(0..count),
            "{story}\nthe steps that `act` was called for (rules 1, 2 and 5)"
        );
        expect_at_most!(
            self.needless,
            crashes,
            "unnecessary compensations",
            "{story}\nOnly a crash justifies compensating a step with no effect (rules 2 and 5)."
        );
        (self.moment, self.crashes) = (0, [0; 2]);
        self.story.step(format!("  returns {outcome:?}"));
        let again = self.recover();
        let story = &self.story;
        expect!(
            again,
            Ok(outcome),
            "{story}\nthe outcome, which is final (rule 6)"
        );
        expect_at_most!(
            self.moment / 2,
            0,
            "calls from the last `recover`",
            "{story}\nAfter an outcome, the log must show that nothing is left to do (rule 6)."
        );
    }
}

impl World for Trip {
    fn log(&mut self, record: Record) -> Result<(), Crash> {
        self.tick()?;
        self.story.step(format!("  log({record:?})"));
        self.log.push(record);
        self.tick()
    }

    fn act(&mut self, step: usize, key: &str) -> Result<Reply, Crash> {
        self.tick()?;
        let reply = self
            .bad
            .filter(|bad| bad.0 == step)
            .map_or(Done, |bad| bad.1);
        self.story.step(format!("  act({step}) -> {reply:?}"));
        self.key(step, key);
        self.acted.push(step);
        if reply != Failed {
            self.standing.insert(step);
        }
        self.tick().map(|()| reply)
    }

    fn compensate(&mut self, step: usize, key: &str) -> Result<Reply, Crash> {
        self.tick()?;
        self.key(step, key);
        if self.refusals > 0 {
            self.refusals -= 1;
            // Long runs of each reply, which get shorter toward the end.
            let reply = [Failed, Unknown][(self.refusals + 1).ilog2() as usize % 2];
            self.story
                .step(format!("  compensate({step}) -> {reply:?}"));
            return self.tick().map(|()| reply);
        }
        self.story.step(format!("  compensate({step}) -> Done"));
        if let Some(&last) = self.standing.last()
            && last > step
        {
            let rule = "Each compensation must return Done, in reverse order (rule 3).";
            fail(
                format_args!("{}\n{rule}", self.story),
                format_args!("compensate({last})"),
                format_args!("compensate({step})"),
            );
        }
        self.needless += usize::from(!self.standing.remove(&step));
        self.refusals = self.later_refusals;
        self.tick().map(|()| Done)
    }
}

fn trip(bad: Option<(usize, Reply)>, refusals: usize, crashes: [usize; 2]) -> Trip {
    Trip {
        bad,
        refusals,
        crashes,
        ..Trip::default()
    }
}
