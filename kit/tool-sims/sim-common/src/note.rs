//! Notes that backlings shows with the verdict, whether or not the tests pass.

pub use test_events::has_noted as was_shown;

/// Tells the learner, once per process, that the simulator skipped `what`.
pub fn ignored(what: String) {
    warning(format!("The simulator ignores {what}."));
}

/// Shows a `sentence`, once per process. It usually points out something that the real tool
/// accepts, but that probably doesn't do what the learner meant.
pub fn warning(sentence: String) {
    test_events::note(&sentence.replace('\n', " "));
}
