//! Crash-safe storage of the learner's progress in the `.backlings` directory, whose files
//! `docs/reference/progress-format.md` describes. This crate identifies exercises only by name and
//! directory, and never loads the course.
//!
//! Each module uses only those below it:
//!
//! | Module | Job |
//! | --- | --- |
//! | `store` | [`Store`], through which other crates read the progress and change it in transactions. |
//! | `spaced_repetition` | Ratings and due dates of reviews and quiz cards. |
//! | `history_views` | Statistics and the undo log, which are derived from the history. |
//! | `progress_file` | The format of `progress.toml`, and loading and recovering it. |
//! | `history` | The append-only log, its records and its branches. |
//! | `snapshots` | Saved copies of the learner's code. |
//! | `auxiliary_files` | [`StateFile`], for small state outside the history, such as a mock interview's record. |
//! | `format_1` | The reader of the values that releases up to 0.18 stored. |
//! | `model` | [`Progress`] in memory, and how to compare and merge two of them. |
//! | `file_io` | Paths, locking, atomic writes and conflict copies. |
//! | `error` | Errors and notices. |

mod auxiliary_files;
mod error;
mod file_io;
mod format_1;
mod history;
mod history_views;
mod model;
mod progress_file;
mod snapshots;
mod spaced_repetition;
mod store;

#[cfg(test)]
mod tests;

pub use auxiliary_files::{StateData, StateDir, StateFile, dir_copy_notices};
pub use error::{Notice, StateError};
pub use file_io::atomic_write::{replace, write_atomically};
pub use file_io::disk::{Disk, Item, Lock, RealDisk, Stat, sync_tree};
pub use file_io::git_merge::{is_marker as is_conflict_marker, toml_sides};
pub use file_io::lock::locks_work;
pub use file_io::paths::Paths as StatePaths;
pub use history::operation::{Operation, OperationKind};
pub use history::saved_code::Results;
pub use history::{Entry, Event};
pub use history_views::activity::{Activity, Round};
pub use history_views::clock::ClockPeriods;
pub use history_views::undo_log::{Direction, LaterWork, UndoLog, Undoable};
pub use model::interview_plan::{Adjustment, InterviewPlan, Task, TaskKind};
pub use model::languages::Languages;
pub use model::passed_parts::{PartCounts, PartNumber, current_count, part_counts};
pub use model::{FirstProject, KeptPlaces, Names, Progress, Schedule};
pub use snapshots::revisions::{Revision, Tested};
pub use snapshots::{Damage, Snapshot, SnapshotContents};
pub use spaced_repetition::quiz_log::{CardSchedule, QuizLog, RatedCard};
pub use spaced_repetition::rating::Rating;
pub use spaced_repetition::{Due, due};
pub use store::{Code, Passed, SnapshotLog, Store, WasReset};
