//! Makes a failed test print the command that shows its scenario.

use std::cell::RefCell;
use std::sync::Once;
use std::{env, panic};

thread_local! {
    /// The hint for the scenario that this thread is testing.
    static TEXT: RefCell<Option<String>> = const { RefCell::new(None) };
}

/// Keeps the hint enabled until it is dropped.
pub(super) struct Hint;

impl Drop for Hint {
    fn drop(&mut self) {
        TEXT.set(None);
    }
}

/// Says how to see a scenario's evidence. [`Incident::check`](super::Incident::check) prints this itself.
pub fn evidence_hint(exercise: &str, scenario: &str) -> String {
    let command = env::var("BACKLINGS_INSPECT_COMMAND")
        .unwrap_or_else(|_| format!("backlings inspect {exercise}"));
    format!("To see the evidence for this test, run:\n{command} --scenario {scenario}")
}

/// Prints the command just before each panic message on this thread. Printing it earlier would
/// bury it under the service's output, and printing it later would make it part of the message.
pub(super) fn print_on_panic(exercise: &str, scenario: &str) -> Hint {
    static INSTALL: Once = Once::new();
    INSTALL.call_once(|| {
        let print_message = panic::take_hook();
        panic::set_hook(Box::new(move |info| {
            if let Ok(Some(text)) = TEXT.try_with(|it| it.borrow().clone()) {
                if cfg!(not(all(target_os = "linux", target_pointer_width = "64"))) {
                    println!("If your fix reads a clock, use tokio::time::Instant, not std::time.");
                }
                println!("{text}");
            }
            print_message(info);
        }));
    });
    TEXT.set(Some(evidence_hint(exercise, scenario)));
    Hint
}
