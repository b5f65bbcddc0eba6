//! Helpers shared by several commands.

pub(crate) mod candidates;
pub(crate) mod filters;
pub(crate) mod git_repository;
pub(crate) mod interview_help;
pub(crate) mod interview_result;
pub(crate) mod json;
pub(crate) mod language;
pub(crate) mod load_course;
pub(crate) mod open;
pub(crate) mod opened;
pub mod options;
pub(crate) mod pager;
pub(crate) mod progress_bar;
pub(crate) mod project;
pub(crate) mod real_json;
pub(crate) mod script_consent;
pub(crate) mod verdict_exit;
pub(crate) mod wrong_kind;
