//! What a verdict doesn't show during a coding interview.

use backlings_judge::Verdict;
use backlings_judge::markers::TODO_PREFIX;

/// Removes the known mistake and the descriptions of the stub's steps. A practical problem keeps
/// its steps, which only name the missing methods.
pub fn hide_help(verdict: &mut Verdict) {
    verdict.known_mistake = None;
    for failure in &mut verdict.failures {
        if failure.is_todo() && verdict.parts.is_empty() {
            failure.message.truncate(TODO_PREFIX.len());
        }
    }
}
