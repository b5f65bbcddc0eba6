//! Explains why an answer failed, from the evidence in the judge's verdict. It runs nothing, and never
//! changes whether the answer passes. Start reading in `explain.rs`.

mod blocked_writes;
mod choice;
mod compiler_errors;
mod explain;
mod explained;
mod explanation;
mod failure_order;
mod file_notes;
mod learner_line;
mod limits;
mod mistakes;
mod project;
mod remedy;
mod starting_code;
mod traces;

pub use blocked_writes::{BlockedWrite, BlockedWrites};
pub use compiler_errors::hint_for_error;
pub use explain::{explain, explain_main, explain_step};
pub use explained::{EarlyResult, Explained, ExplainedFailure, ExplainedMain, ExplainedWait};
pub use explanation::{
    Advice, Certainty, FileNote, Frame, KnownMistake, RuleReference, Trace, TraceKind,
};
pub use learner_line::{is_suspicious_warning, is_unused_function, relocate_failure};
pub use traces::log_line;
