//! What every other backlings crate builds on: child processes, files, text and exit codes.

pub mod attributes;
pub mod clutter;
pub mod dir_handle;
pub mod encoding;
pub mod exit;
pub mod file_manager;
pub mod fs_util;
pub mod installation;
pub mod invisible;
pub mod iter;
pub mod logging;
pub mod paths;
pub mod pinned_dir;
pub mod punctuation;
pub mod supervise;
pub mod sync;
pub mod syntax;
pub mod text;
