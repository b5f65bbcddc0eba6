//! Adds what the workspace knows to a verdict: which hint comes next, and whether the learner's work
//! was saved in the wrong place.

mod clone_edit;
mod hints;
mod last_mistake;
mod missing_code;
mod notes;
mod stray_copy;

pub use clone_edit::{clone_edit, copy_clone_edit, saved_in_clone};
pub use hints::{HintAdvice, finished_hints, hint_advice, next_hint, record_hint, seen_hints};
pub use last_mistake::known_mistake;
pub use missing_code::missing_code;

pub(crate) use hints::hint_order_file;
pub(crate) use last_mistake::cache_mistake;
pub(crate) use notes::notes;
