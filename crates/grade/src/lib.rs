//! Grades student submissions against the course's tests. A class can be split into partitions that
//! are graded separately, resumed after an interruption, and merged.
//!
//! Submissions are untrusted. Their links aren't followed, their text is escaped, and their code runs
//! in the sandbox of `judge::context::untrusted`. A pass needs a receipt from each test. The judge adds
//! the code that writes those, because a course may have an older kit.

mod answer;
mod class;
mod deadline;
mod extract;
mod grader;
mod journal;
mod merge;
mod record;
pub mod report;
mod review_flag;
mod source;
mod submission;
#[cfg(test)]
mod tests;
mod verdict;
mod zip_path;

pub use answer::{Finder, Finding};
pub use class::{Class, Layout, Partition};
pub use deadline::{Due, mark_late};
pub use grader::Grader;
pub use journal::Journal;
pub use merge::Results;
pub use record::{Grade, Record, Student};
pub use review_flag::ReviewFlag;
pub use submission::Submission;
pub use verdict::GradeVerdict;
