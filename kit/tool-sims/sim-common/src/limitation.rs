//! The "not supported" answer, for a file that may be valid, but that a simulator can't judge.
//!
//! A simulator has three ways to deal with something that it doesn't model:
//!
//! | Situation | What it does |
//! | --- | --- |
//! | It can't continue | Returns [`message`] as its error |
//! | It continues, but the result that a test checks may be wrong | Calls [`unmodeled`] |
//! | It continues, and no test depends on the difference | Calls [`note::ignored`] |
//!
//! Choose between the last two with care. After [`unmodeled`], any failure of that test stops
//! counting, including one that is the learner's mistake. So call it for a skipped command that
//! mentions a checked tool or could produce a checked file or value, but not for an `echo`, another
//! linter or a badge upload. It only affects the test that calls it, so if tests share a cached result,
//! call it when a test reads the doubtful value.

use std::panic::{self, PanicHookInfo};
use std::sync::{Mutex, Once};
use std::thread::{self, ThreadId};

use test_events::Kind;

use crate::note;

const MARKER: &str = "This is a limitation of the simulator";

/// The message for each call of [`unmodeled`], with its thread. Each test has a thread of its own.
static RECORDED: Mutex<Vec<(ThreadId, String)>> = Mutex::new(Vec::new());

/// Says that the simulator doesn't support `what`, and how to `rewrite` the file without it.
///
/// `what` is a noun phrase, and `rewrite` is one or more complete sentences. If a failure's message
/// contains the result, backlings doesn't count the run as a failed attempt.
pub fn message(what: &str, rewrite: &str) -> String {
    let limitation = format!("{MARKER}, and your file may be valid.");
    let limitation = Kind::Unsupported.of(limitation);
    format!("the simulator does not support {what}.\n{limitation} {rewrite}")
}

/// Records that the simulator went past `what` without modeling it, although it could decide the
/// current test.
///
/// If the test passes, the learner only gets the note "The simulator ignores `what`". If it panics
/// for any reason, its failure starts with the [`message`] for the first thing recorded, and the
/// original failure follows. A test that returns `Err` instead of panicking only gets the note.
pub fn unmodeled(what: &str, rewrite: &str) {
    static HOOK: Once = Once::new();
    HOOK.call_once(install_panic_hook);

    note::ignored(what.into());
    if let Ok(mut recorded) = RECORDED.lock() {
        recorded.push((thread::current().id(), message(what, rewrite)));
    }
}

/// Returns the message that a failure of the current test would start with, if there is one.
pub fn pending() -> Option<String> {
    let current = thread::current().id();

    let recorded = RECORDED.lock().ok()?;
    let (_, message) = recorded.iter().find(|(thread, _)| *thread == current)?;
    Some(message.clone())
}

fn install_panic_hook() {
    let previous = panic::take_hook();
    panic::set_hook(Box::new(move |panic| match report(panic) {
        Some(report) => eprintln!("{report}"),
        None => previous(panic),
    }));
}

/// Formats a panic like the standard hook, with the pending message in front of the original one.
fn report(panic: &PanicHookInfo) -> Option<String> {
    let original = panic.payload_as_str()?;
    if original.contains(MARKER) {
        return None;
    }

    let limitation = pending()?;
    let location = panic.location()?;
    let thread = thread::current();
    let name = thread.name().unwrap_or("<unnamed>");
    Some(format!(
        "\nthread '{name}' panicked at {location}:\n\
         {limitation}\n\n\
         The simulated result was:\n{original}"
    ))
}
