//! Reads and writes a workspace's files without losing the learner's work, and knows what the course
//! has installed there. The other folders change existing files through this one, or through `projects`.

mod base_copies;
mod contents;
mod course_release;
mod exercise_files;
mod former_names;
mod generated;
mod installed;
mod layout;
mod leftovers;
mod originals;
mod overwrite;
mod presence;
mod replaced;
mod required;
mod seed;

pub use contents::Contents;
pub use course_release::{is_newer_than, older_course_warning};
pub use generated::write_from_root;
pub use installed::explain_missing;
pub use layout::{LAYOUT_FILE, installs_on_demand, is_on_demand};
pub use originals::PYTHON_KIT;
pub use overwrite::Saved;
pub use presence::{Absence, Presence};

pub(crate) use base_copies::{
    TESTS, base_copy, base_files, base_path, has_base_copy, install_file, installed_exercises,
    is_neutral_stub, matches_base, neutral_base_copy, save_base_copy,
};
pub(crate) use course_release::{
    build_dir, record_installed, reject_downgrade, was_last_installed,
};
pub(crate) use exercise_files::{
    as_reset, change_exercise_files, current_hash, edited_files, write_exercise_files,
};
pub(crate) use former_names::{
    current_file_name, current_hashes, exercise_name, hashes, rename_file, renamed, renamed_files,
    snapshot_dirs,
};
pub(crate) use generated::{
    SNAPSHOTS, checksum_path, is_as_generated, write_generated, write_generated_over,
};
pub(crate) use installed::{
    can_install, is_installed, is_left_out, missing_versions, versions, versions_in,
};
pub(crate) use layout::{Layout, configure_for, layout, save_layout};
pub(crate) use leftovers::{Writing, remove_leftovers};
pub(crate) use originals::{StartingFiles, course_files, starting_files};
pub(crate) use overwrite::{EDITED_TESTS, FORMATTING, delete, failed, snapshot_entries};
pub(crate) use replaced::{
    FormerCode, FormerFile, Replaced, ReplacedFiles, ReplacedProject, Version, files_hash,
    is_plain_path,
};
pub(crate) use required::required_versions;
pub(crate) use seed::{first_seed, read_seed, with_new_seed};
