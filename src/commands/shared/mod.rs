//! Helpers shared by several commands.

pub(crate) mod candidates;
pub(crate) mod context;
pub(crate) mod filters;
pub(crate) mod ics;
pub(crate) mod interview_help;
pub(crate) mod interview_result;
pub(crate) mod json;
pub(crate) mod labs;
pub(crate) mod load_course;
pub mod options;
pub(crate) mod output;
pub(crate) mod pager;
pub(crate) mod project;
pub(crate) mod real_json;
pub(crate) mod status_line;
