//! Goes back to earlier code, for `reset`, `restore`, `undo` and `redo`, and at the start of a review or a
//! mock interview.

mod code_id;
mod damage;
mod earlier_code;
mod interview;
mod later_stages;
mod reset;
mod reset_selection;
mod restore;
mod results;
mod review;
mod start_over;
mod undo;

pub use code_id::{CodeChoice, CodeId};
pub use earlier_code::{
    compare, describe_code, earlier_code, edited_test_snapshots, find_earlier_code,
    missing_snapshots_note, version_to_restore,
};
pub use interview::reset_for_interview;
pub use reset::{
    Reset, ResetCode, added_files_note, reset, reset_part, reset_selected, reset_stage_to,
};
pub use reset_selection::{is_reset_filter, select_to_reset};
pub use restore::restore;
pub use review::{queue_review, reset_for_review, review};
pub use start_over::start_over;
pub use undo::{Reversed, next_reversal, reversals};
