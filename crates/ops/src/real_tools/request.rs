//! What a check with real tools needs to know.

use std::path::Path;

use backlings_course::{Course, Exercise, RealCheck};
use backlings_judge::{Judge, Sources};

/// A request to check one exercise.
pub struct Request<'a> {
    pub course: &'a Course,
    pub exercise: &'a Exercise,
    pub check: &'a RealCheck,
    pub sources: &'a Sources,
    /// Compiles the checks that run the learner's Rust code.
    pub judge: &'a Judge,
    /// The workspace's state directory, in which the files are staged.
    pub state: &'a Path,
}
