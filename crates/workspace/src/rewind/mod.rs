//! Goes back to earlier code, for `reset`, `restore`, `undo` and `redo`, and at the start of a review or a
//! mock interview.
//!
//! [`Losses`] says what a reset removes. Resetting a part never removes a pass.

mod code_id;
mod damage;
mod earlier_code;
mod interview;
mod later_stages;
mod listing;
mod losses;
mod owner;
mod preview;
mod reset;
mod reset_selection;
mod restore;
mod results;
mod review;
mod start_over;
mod undo;

#[cfg(test)]
mod tests;

pub use code_id::{CodeChoice, CodeId};
pub use earlier_code::{
    compare, edited_test_snapshots, find_earlier_code, missing_snapshots_note, version_to_restore,
};
pub use interview::reset_for_interview;
pub use later_stages::lost_to_take;
pub use listing::{ListedCode, list_code};
pub use losses::Losses;
pub use owner::Owner;
pub use preview::{PartPreview, ResetPreview, lost_to_reset, lost_to_starting_code};
pub use reset::{
    Reset, ResetCode, added_files_note, part_to_reset, reset, reset_part, reset_selected,
    reset_stage_to,
};
pub use reset_selection::{is_reset_filter, select_to_reset};
pub use restore::restore;
pub use review::{queue_review, reset_for_review, review};
pub use start_over::{lost_to_start_over, start_over};
pub use undo::{Reversed, next_reversal, reversals};
