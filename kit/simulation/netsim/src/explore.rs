//! Runs a scenario under many schedules and shrinks the first failure to a minimal set of faults.

use crate::Faults;
use crate::faults::Fault;
use crate::schedule::{Record, Schedule};
use std::cell::{Cell, RefCell};
use std::collections::BTreeSet;
use std::panic::{AssertUnwindSafe, catch_unwind, set_hook, take_hook};
use std::rc::Rc;
use std::sync::Once;

/// Every Nth seed is run twice, and the traces are compared to detect nondeterminism.
const TWICE: u64 = 16;
/// Shrinking stops after this many runs or this many events in total.
const RUNS: u32 = 300;
const EVENTS: u64 = 300_000;

/// Runs a scenario under the schedules for seeds 0 to `schedules - 1`. A scenario fails by
/// panicking.
///
/// After a failure, faults are removed as long as the scenario still fails at the same source
/// location. It then runs one last time, and its panic propagates, followed by the trace and the
/// seed.
///
/// # Panics
/// Panics if the scenario panics or if two runs with the same seed differ.
pub fn explore(schedules: u64, faults: &Faults, scenario: impl Fn(&Schedule)) {
    let faults = Rc::new(faults.clone());
    for seed in 0..schedules {
        let schedule = Schedule::new(seed, &faults, None, false);
        if let Err(place) = quietly(|| scenario(&schedule)) {
            let found = format!("seed {seed} is the first failing seed out of {schedules}");
            fail(seed, &faults, &scenario, &place, schedule.record(), &found);
        } else if seed % TWICE == 0 {
            assert_repeats(seed, &faults, &scenario);
        }
    }
}

/// Like [`explore`], but for a single seed.
///
/// # Panics
/// Panics if the scenario panics or if two runs with the same seed differ.
pub fn replay(seed: u64, faults: &Faults, scenario: impl Fn(&Schedule)) {
    let faults = Rc::new(faults.clone());
    let schedule = Schedule::new(seed, &faults, None, false);
    match quietly(|| scenario(&schedule)) {
        Ok(()) => assert_repeats(seed, &faults, &scenario),
        Err(place) => {
            let found = format!("seed {seed} fails");
            fail(seed, &faults, &scenario, &place, schedule.record(), &found);
        }
    }
}

fn assert_repeats(seed: u64, faults: &Rc<Faults>, scenario: &impl Fn(&Schedule)) {
    let [one, two] = [(), ()].map(|()| {
        let schedule = Schedule::new(seed, faults, None, true);
        scenario(&schedule);
        schedule.record().trace
    });
    if let Some((one, two)) = one.difference(&two) {
        panic!(
            "two runs of seed {seed} differ. The first difference is:\n  {one}\n  {two}\nDoes a \
             message depend on HashMap iteration order, the real clock or an unseeded random \
             number?"
        );
    }
}

/// Shrinks the set of faults, then reruns the scenario with its output visible.
fn fail(
    seed: u64,
    faults: &Rc<Faults>,
    scenario: &impl Fn(&Schedule),
    place: &str,
    record: Record,
    found: &str,
) -> ! {
    let all = record.happened.len();
    let few = Rc::new(fewest(seed, faults, scenario, place, record));
    let explain = OnPanic(|| {
        let left = few.len();
        eprintln!(
            "{found}. It still fails with only {left} of its {all} faults, shown in the trace \
             above. Use `netsim::replay({seed}, ...)` to rerun this seed."
        );
    });
    let schedule = Schedule::new(seed, faults, Some(&few), true);
    scenario(&schedule);
    std::mem::forget(explain);
    panic!(
        "seed {seed} failed at {place}, but passed when rerun with the same faults. Does a \
         message depend on HashMap iteration order, the real clock or an unseeded random number?"
    );
}

/// Removes faults in progressively smaller chunks (halves, quarters and so on, down to single
/// faults), as long as the scenario still fails at the same location.
fn fewest(
    seed: u64,
    faults: &Rc<Faults>,
    scenario: &impl Fn(&Schedule),
    place: &str,
    record: Record,
) -> BTreeSet<Fault> {
    let mut left = record.happened;
    let (mut runs, mut events) = (0, record.events);
    let mut size = left.len().div_ceil(2);
    while size > 0 {
        let mut start = 0;
        while start < left.len() {
            if runs == RUNS || events > EVENTS {
                return left;
            }
            let fewer = left.iter().copied().enumerate();
            let fewer = fewer.filter(|(i, _)| !(start..start + size).contains(i));
            let fewer: Rc<BTreeSet<Fault>> = Rc::new(fewer.map(|(_, fault)| fault).collect());
            let schedule = Schedule::new(seed, faults, Some(&fewer), false);
            let outcome = quietly(|| scenario(&schedule));
            let record = schedule.record();
            (runs, events) = (runs + 1, events + record.events);
            if outcome.is_err_and(|at| at == place) {
                left = record.happened;
            } else {
                start += size;
            }
        }
        size = if size == 1 { 0 } else { size.div_ceil(2) };
    }
    left
}

/// Runs its closure when dropped, which only happens during a panic. The output appears below the
/// panic message.
struct OnPanic<F: Fn()>(F);

impl<F: Fn()> Drop for OnPanic<F> {
    fn drop(&mut self) {
        (self.0)();
    }
}

thread_local! {
    static QUIET: Cell<bool> = const { Cell::new(false) };
    static PLACE: RefCell<String> = const { RefCell::new(String::new()) };
}

/// Runs `f`. If it panics on this thread, suppresses the message and returns the source location.
fn quietly(f: impl FnOnce()) -> Result<(), String> {
    static HOOK: Once = Once::new();
    HOOK.call_once(|| {
        let before = take_hook();
        set_hook(Box::new(move |panic| {
            if QUIET.get() {
                let place = panic.location().map(ToString::to_string);
                PLACE.set(place.unwrap_or_default());
            } else {
                before(panic);
            }
        }));
    });
    let before = QUIET.replace(true);
    let outcome = catch_unwind(AssertUnwindSafe(f));
    QUIET.set(before);
    outcome.map_err(|_| PLACE.take())
}
