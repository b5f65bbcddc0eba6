//! Prints a failed test's details and advice once, however many services and threads it has.

use std::cell::RefCell;
use std::sync::{Arc, Mutex, Weak};
use std::thread;

use subprocess::report;

use crate::lock;

#[derive(Default)]
pub(crate) struct Printer {
    once: report::Once,
    /// The advice that applies now and hasn't been printed.
    advice: Mutex<Vec<String>>,
}

impl Printer {
    pub(crate) fn for_this_test() -> Arc<Self> {
        thread_local! {
            // The reference is weak, because one thread may run several tests in a row.
            static CURRENT: RefCell<Weak<Printer>> = const { RefCell::new(Weak::new()) };
        }
        CURRENT.with_borrow_mut(|current| {
            let printer = current.upgrade().unwrap_or_default();
            *current = Arc::downgrade(&printer);
            printer
        })
    }

    pub(crate) fn print(&self, details: impl FnOnce() -> String) {
        self.once.print(|| {
            let advice: String = lock(&self.advice).drain(..).collect();
            advice + &details()
        });
    }
}

/// Text that is printed if the test fails before this value is dropped. See [`advise`].
#[must_use = "advice applies only until it's dropped"]
pub struct Advice {
    printer: Arc<Printer>,
    text: String,
}

/// Prints `text` if the test fails while the returned value is alive. The text doesn't become part of
/// the failure message.
pub fn advise(text: &str) -> Advice {
    let (printer, text) = (Printer::for_this_test(), format!("{text}\n"));
    lock(&printer.advice).push(text.clone());
    Advice { printer, text }
}

impl Drop for Advice {
    fn drop(&mut self) {
        let mut advice = lock(&self.printer.advice);
        if let Some(index) = advice.iter().position(|it| *it == self.text) {
            advice.remove(index);
            if thread::panicking() {
                report::print("has a note", &self.text);
            }
        }
    }
}
