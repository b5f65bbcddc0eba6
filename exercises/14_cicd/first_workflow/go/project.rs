//! Provided: selects the repository that the tests simulate.

pub const PROJECT: cisim::Project = cisim::Project::Go;
