//! Tests that a crash never loses a learner's progress or code. The tests inject every kind of
//! fault at every disk operation, and also kill real processes.

mod disk;
mod fuzz;
mod kill;
mod learner;
mod machine;
mod merge;
mod random;
mod undo;

use std::collections::BTreeSet;
use std::ops::Range;

use learner::{EXERCISES, Guarantees, Learner, Step};
use machine::{Fault, Loss, Operation, Torn, Tree};
use random::Random;

/// A few days of work that covers every kind of step, on both new and previously attempted
/// exercises.
const SCENARIO: &[Step] = &[
    Step::Choose(0),
    Step::Edit(0),
    Step::Fail(0),
    Step::Hint(0),
    Step::Edit(0),
    Step::Pass(0),
    Step::Choose(1),
    Step::Edit(1),
    Step::Reset(1),
    Step::Hint(1),
    Step::Hint(1),
    Step::Pass(1),
    Step::Reopen(0),
    Step::Fail(0),
    Step::Restore(1),
    Step::Pass(1),
    Step::Edit(0),
    Step::Pass(0),
    Step::Reset(0),
    Step::Reset(0),
    Step::Restore(0),
    Step::Reopen(1),
    Step::Choose(2),
];

const LOSSES: [Loss; 8] = [
    Loss::Nothing,
    Loss::Unsynced,
    Loss::Content,
    Loss::Zeros,
    Loss::Names,
    Loss::Random(1),
    Loss::Random(2),
    Loss::Random(3),
];

/// Returns the disk operations of the scenario.
fn operations() -> Vec<Operation> {
    let mut learner = Learner::new();
    learner.machine.fail(None);
    for step in SCENARIO {
        learner.step(*step).unwrap();
    }
    let operations = learner.machine.operations();
    learner.check();
    operations
}

/// Runs the scenario until a step fails.
fn work(learner: &mut Learner) {
    for step in SCENARIO {
        if learner.step(*step).is_err() {
            break;
        }
    }
}

/// Checks machines after a crash. Most crashes leave the same disk as another one, for example when
/// they interrupt a read, so each distinct state is checked only once.
#[derive(Default)]
struct Checker {
    seen: BTreeSet<(Guarantees, Tree)>,
    recovered: BTreeSet<(Guarantees, Tree)>,
}

impl Checker {
    /// Reboots the crashed machine and checks all guarantees.
    fn check_after(&mut self, crashed: &Learner, loss: Loss) {
        let machine = crashed.machine.reboot(loss);
        let state = (crashed.guarantees.clone(), machine.tree());
        // Leftover temporary files depend on where the process stopped rather than on what the
        // power failure lost, so two kinds of loss are enough to check recovery.
        let recover =
            matches!(loss, Loss::Nothing | Loss::Random(1)) && self.recovered.insert(state.clone());
        if !self.seen.insert(state) && !recover {
            return;
        }
        let (mut learner, notices) = Learner::after(&crashed.guarantees, machine);
        learner.check();
        for path in learner.machine.paths() {
            assert!(!path.contains("damaged"), "{path}: {notices:?}");
        }
        if recover {
            learner.check_recovery();
        }
    }
}

#[test]
fn a_crash_at_any_operation_loses_nothing() {
    let operations = operations();
    assert!(operations.len() > 300, "{} operations", operations.len());
    let mut checker = Checker::default();
    for (at, operation) in operations.into_iter().enumerate() {
        for &torn in operation.tears() {
            let mut learner = Learner::new();
            learner.machine.fail(Some(Fault::Crash { at, torn }));
            work(&mut learner);
            assert!(learner.machine.is_down());
            for loss in LOSSES {
                checker.check_after(&learner, loss);
            }
        }
    }
}

#[test]
fn an_io_error_at_any_operation_loses_nothing() {
    let mut checker = Checker::default();
    for at in 0..operations().len() {
        let mut learner = Learner::new();
        learner.machine.fail(Some(Fault::Error { at }));
        for step in SCENARIO {
            let before = learner.store.progress().clone();
            if learner.step(*step).is_err() {
                assert_eq!(*learner.store.progress(), before, "{step:?}");
            }
        }
        learner.machine.fail(None);
        for loss in [Loss::Nothing, Loss::Unsynced, Loss::Zeros] {
            checker.check_after(&learner, loss);
        }
    }
}

#[test]
fn a_full_disk_is_reported_and_preserves_the_old_state() {
    let operations = operations();
    let mut checker = Checker::default();
    for (from, &operation) in operations.iter().enumerate() {
        // A full disk has no effect until an operation needs space.
        if operation == Operation::Plain {
            continue;
        }
        for &torn in operation.tears() {
            let mut learner = Learner::new();
            learner.machine.fail(Some(Fault::Full { from, torn }));
            let mut rejected = 0;
            for step in SCENARIO {
                let before = learner.store.progress().clone();
                if let Err(error) = learner.step(*step) {
                    let text = error.to_string();
                    assert!(text.contains("free up some space"), "{text}");
                    assert_eq!(*learner.store.progress(), before, "{step:?}");
                    rejected += 1;
                }
                learner.machine.uncounted(|| learner.check());
                // A failed write must not leave temporary files on a full disk.
                let left = learner.machine.paths();
                let left = left.iter().find(|path| path.contains("tmp"));
                assert_eq!(left, None, "{from}: {step:?}");
            }
            for loss in [Loss::Nothing, Loss::Unsynced] {
                checker.check_after(&learner, loss);
            }
            learner.machine.fail(None);
            learner.check_recovery();
            assert!(rejected > 0 || from + 60 > operations.len(), "{from}");
        }
    }
}

#[test]
fn a_change_that_reaches_the_history_succeeds_although_the_disk_is_full() {
    let choose = |learner: &mut Learner| learner.step(Step::Choose(0));
    let mut learner = Learner::new();
    learner.machine.fail(None);
    choose(&mut learner).unwrap();
    let chosen = learner.store.progress().clone();

    for from in 0..learner.machine.operations().len() {
        let torn = Torn::Nothing;
        let mut learner = Learner::new();
        learner.machine.fail(Some(Fault::Full { from, torn }));
        let has_succeeded = choose(&mut learner).is_ok();

        learner.machine.fail(None);
        learner.store.refresh().unwrap();
        assert_eq!(*learner.store.progress() == chosen, has_succeeded, "{from}");
    }
}

#[test]
fn retrying_an_interrupted_write_makes_it_durable() {
    let choose = |learner: &mut Learner| learner.step(Step::Choose(0));
    let mut learner = Learner::new();
    learner.machine.fail(None);
    choose(&mut learner).unwrap();
    let mut checker = Checker::default();
    for at in 0..learner.machine.operations().len() {
        let torn = Torn::Nothing;
        for fault in [Fault::Crash { at, torn }, Fault::Error { at }] {
            let mut learner = Learner::new();
            learner.machine.fail(Some(fault));
            let _ = choose(&mut learner);
            learner.machine.fail(None);
            if learner.machine.is_down() {
                let machine = learner.machine.reboot(Loss::Nothing);
                (learner, _) = Learner::after(&learner.guarantees, machine);
            }
            // The change may already be visible, so there is nothing to write, but it must still be
            // synced.
            choose(&mut learner).unwrap();
            checker.check_after(&learner, Loss::Unsynced);
        }
    }
}

#[test]
fn repeated_random_crashes_lose_nothing() {
    crash_repeatedly(0..40);
}

#[test]
fn repeated_random_crashes_lose_nothing_with_more_seeds() {
    crash_repeatedly(40..400);
}

fn crash_repeatedly(seeds: Range<u64>) {
    for seed in seeds {
        let mut random = Random::new(seed);
        let mut learner = Learner::new();
        for _ in 0..8 {
            let torn = Torn::ALL[random.below(4)];
            let at = random.below(120);
            learner.machine.fail(Some(Fault::Crash { at, torn }));
            while !learner.machine.is_down() {
                let number = random.below(EXERCISES.len());
                let step = match random.below(8) {
                    0 => Step::Choose(number),
                    1 => Step::Fail(number),
                    2 => Step::Hint(number),
                    3 => Step::Pass(number),
                    4 => Step::Reopen(number),
                    5 => Step::Edit(number),
                    6 => Step::Reset(number),
                    _ => Step::Restore(number),
                };
                assert!(learner.step(step).is_ok() || learner.machine.is_down());
            }
            let loss = match random.below(6) {
                0 => Loss::Nothing,
                1 => Loss::Unsynced,
                2 => Loss::Content,
                3 => Loss::Zeros,
                4 => Loss::Names,
                _ => Loss::Random(random.next()),
            };
            let machine = learner.machine.reboot(loss);
            (learner, _) = Learner::after(&learner.guarantees, machine);
            learner.check();
        }
        learner.check_recovery();
    }
}
