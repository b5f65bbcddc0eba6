//! Crash-safe storage of the learner's progress.
//!
//! A [`Store`] manages these files in the `.backlings` directory:
//!
//! | File | Contents |
//! | --- | --- |
//! | `progress.toml` | Completed and skipped exercises, the current one, languages and plans. Replaced atomically. |
//! | `progress.toml.bak` | The previous contents of `progress.toml`. |
//! | `history.jsonl` | An append-only log with one line per verdict or event. |
//! | `quiz.jsonl` | An append-only log of quiz ratings, managed by `QuizLog`. |
//! | `attempts/TOPIC/NAME/TIME/` | Snapshots of files that passed or were about to be replaced. |
//! | `lock` | Locked while any of the other files is written. |
//!
//! A pass is written in this order: snapshot, history, progress. Readers replay the history, so
//! they see the pass even if the writer crashed before the last step. A corrupted `progress.toml`
//! is renamed and then rebuilt from its backup and the history.
//!
//! Smaller state, such as the record of a mock interview, is kept in a `StateFile`, which shares the
//! lock. A sync program's conflict copy of any of these files is merged and then renamed.
//!
//! This module identifies exercises only by name and directory. It never loads the course.

mod done;
mod storage;

mod activity;
mod error;
mod fsrs;
mod history;
mod interview_plan;
mod languages;
mod quiz_log;
mod snapshots;
mod spaced_repetition;
mod state;
mod store;
mod transitions;

#[cfg(test)]
mod tests;

pub use activity::Activity;
pub use error::{Notice, StateError};
pub use history::{Entry, Event, Names};
pub use interview_plan::{Adjustment, InterviewPlan, Task, TaskKind};
pub use languages::Languages;
pub use quiz_log::{CardSchedule, QuizLog, RatedCard};
pub use snapshots::{Snapshot, SnapshotContents};
pub use spaced_repetition::{Due, Rating, due};
pub use state::{FirstProject, KeptPlaces, Plan, Progress};
pub use storage::atomic_write::{replace, write_atomically};
pub use storage::disk::{Disk, Item, Lock, RealDisk, Stat, sync_tree};
pub use storage::lock::locks_work;
pub use storage::state_file::{StateData, StateDir, StateFile, dir_copy_notices};
pub use store::{Passed, Store};
