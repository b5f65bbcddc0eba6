//! Grades student submissions against the course's tests. A class can be split into partitions that
//! are graded separately, resumed after an interruption, and merged.

mod answer;
mod class;
mod extract;
mod grader;
mod journal;
mod merge;
mod record;
pub mod report;
mod source;
#[cfg(test)]
mod tests;
mod verdict;
mod zip_path;

pub use answer::{Finder, Finding, ReviewFlag};
pub use class::{Class, Layout, Partition, Submission};
pub use grader::Grader;
pub use journal::Journal;
pub use merge::Results;
pub use record::{Grade, Record, Student};
pub use verdict::GradeVerdict;
