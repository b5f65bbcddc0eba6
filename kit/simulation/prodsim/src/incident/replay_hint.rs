//! Makes a failed test print the command that shows its scenario.

use std::cell::RefCell;
use std::panic;
use std::sync::Once;

thread_local! {
    /// The command for the scenario that this thread is testing.
    static COMMAND: RefCell<Option<String>> = const { RefCell::new(None) };
}

/// Keeps the hint enabled until it is dropped.
pub(super) struct Hint;

impl Drop for Hint {
    fn drop(&mut self) {
        COMMAND.set(None);
    }
}

/// Prints the command just before each panic message on this thread. Printing it earlier would
/// bury it under the service's output, and printing it later would make it part of the message.
pub(super) fn print_on_panic(exercise: &str, scenario: &str) -> Hint {
    static INSTALL: Once = Once::new();
    INSTALL.call_once(|| {
        let print_message = panic::take_hook();
        panic::set_hook(Box::new(move |info| {
            if let Ok(Some(command)) = COMMAND.try_with(|it| it.borrow().clone()) {
                if cfg!(not(all(target_os = "linux", target_pointer_width = "64"))) {
                    println!("If your fix reads a clock, use tokio::time::Instant, not std::time.");
                }
                println!("To see the evidence for this test, run:\n{command}");
            }
            print_message(info);
        }));
    });
    let command = format!("backlings inspect {exercise} --scenario {scenario}");
    COMMAND.set(Some(command));
    Hint
}
