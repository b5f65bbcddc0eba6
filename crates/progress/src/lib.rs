//! Crash-safe storage of the learner's progress.
//!
//! A [`Store`] manages these files in the `.backlings` directory:
//!
//! | File | Contents |
//! | --- | --- |
//! | `history.jsonl` | An append-only log of every verdict and every change to the progress. |
//! | `progress.toml` | The result of replaying the history up to some line. Replaced atomically. |
//! | `progress.toml.bak` | The previous contents of `progress.toml`. |
//! | `quiz.jsonl` | An append-only log of quiz ratings, managed by `QuizLog`. |
//! | `attempts/TOPIC/NAME/TIME/` | Snapshots of files that passed or were about to be replaced. |
//! | `local/` | What stays on this computer: the effects of browsing, and recently tested revisions. |
//! | `lock` | Locked while any of the other files is written. |
//!
//! A change is written in this order: snapshot, history, progress file. Readers apply the history's
//! newer lines, so they see the change even if the writer crashed before the last step.
//!
//! Each record names the one that it builds on, so work on two computers forms two branches, which
//! `history::graph` merges. Everything else that is derived from the history follows `history::order`.
//! The records of a command that can be undone form an [`Operation`].
//!
//! Smaller state, such as the record of a mock interview, is kept in a `StateFile`, which shares the
//! lock. A sync program's conflict copy of any of these files is merged and then renamed.
//!
//! This module identifies exercises only by name and directory. It never loads the course.

mod activity;
mod change;
mod done;
mod error;
mod files;
mod fsrs;
mod history;
mod id;
mod interview_plan;
mod languages;
mod legacy;
mod merge;
mod operation;
mod part_number;
mod passed_parts;
mod quiz_log;
mod rating;
mod record_index;
mod revisions;
mod saved_code;
mod snapshots;
mod spaced_repetition;
mod state;
mod storage;
mod store;
mod summary;
mod undo_log;

#[cfg(test)]
mod tests;

pub use activity::{Activity, Round};
pub use error::{Notice, StateError};
pub use files::atomic_write::{replace, write_atomically};
pub use files::disk::{Disk, Item, Lock, RealDisk, Stat, sync_tree};
pub use files::git_merge::{is_marker as is_conflict_marker, toml_sides};
pub use history::{Entry, Event};
pub use interview_plan::{Adjustment, InterviewPlan, Task, TaskKind};
pub use languages::Languages;
pub use operation::{Operation, OperationKind};
pub use part_number::PartNumber;
pub use passed_parts::{PartCounts, current_count, original_count, part_counts};
pub use quiz_log::{CardSchedule, QuizLog, RatedCard};
pub use rating::Rating;
pub use revisions::{Revision, Tested};
pub use saved_code::Results;
pub use snapshots::{Damage, Snapshot, SnapshotContents};
pub use spaced_repetition::{Due, due};
pub use state::{FirstProject, KeptPlaces, Names, Progress, Schedule};
pub use storage::lock::locks_work;
pub use storage::paths::Paths as StatePaths;
pub use storage::state_file::{StateData, StateDir, StateFile, dir_copy_notices};
pub use store::{Code, Passed, SnapshotLog, Store, WasReset};
pub use undo_log::{Direction, LaterWork, UndoLog, Undoable};
