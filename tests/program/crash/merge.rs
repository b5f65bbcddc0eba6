//! Interrupts the merging of conflict copies at every disk operation.

use std::path::Path;

use backlings_progress::{Disk, StateError, Store};

use super::LOSSES;
use super::machine::{Fault, Machine, Torn};

const STATE: &str = "/w";

fn pass(exercise: &str, day: u32) -> String {
    format!(
        "{{\"at\":\"2025-01-0{day}T10:00:00Z\",\"exercise\":\"{exercise}\",\"verdict\":\"passed\"}}\n"
    )
}

fn open(machine: &Machine) -> Result<Store, StateError> {
    Ok(Store::open_on(Box::new(machine.clone()), Path::new(STATE))?.0)
}

/// Returns a machine on which the history and the progress both have a conflict copy.
fn conflicted() -> Machine {
    let (machine, state) = (Machine::new(), Path::new(STATE));
    let write = |name, text: &str| machine.append(&state.join(name), text.as_bytes()).unwrap();
    machine.create_dir(state).unwrap();
    write("history.jsonl", &(pass("one", 1) + &pass("six", 3)));
    open(&machine).unwrap();
    write("history 2.jsonl", &(pass("one", 1) + &pass("two", 2)));
    let progress = "format_version = 1\nskipped = [\"ten\"]\n# end of progress\n";
    write("progress 2.toml", progress);
    machine.sync_all();
    machine
}

#[test]
fn a_crash_during_a_merge_neither_loses_nor_repeats_an_entry() {
    let machine = conflicted();
    machine.fail(None);
    open(&machine).unwrap();
    for at in 0..machine.operations().len() {
        let machine = conflicted();
        let torn = Torn::ALL[at % Torn::ALL.len()];
        machine.fail(Some(Fault::Crash { at, torn }));
        let _ = open(&machine);
        assert!(machine.is_down());
        for loss in LOSSES {
            let store = open(&machine.reboot(loss)).unwrap();
            let mut names = Vec::new();
            let history = store.history(|entry| names.push(entry.exercise.to_string()));
            assert!(history.unwrap() <= 1, "only the last line may be torn");
            assert_eq!(names, ["one", "two", "six"], "operation {at}");
            assert_eq!(store.progress().done.len(), 3, "operation {at}");
            assert!(store.progress().is_skipped("ten"), "operation {at}");
        }
    }
}
