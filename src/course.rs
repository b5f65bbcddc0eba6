//! The course model, as the library's users see it.

use std::ops::Deref;
use std::path::Path;

use backlings_course::CourseError;
pub use backlings_course::{
    DaysOff, FULL_ROADMAP, Filter, LabServer, Language, Level, Status, apparent_tests,
};

/// A loaded and validated course. It wraps the internal type, which can't have
/// [`Course::official`] because only this package embeds the course.
#[derive(Debug)]
pub struct Course(backlings_course::Course);

impl Course {
    /// Loads the official course, which is embedded in the binary.
    ///
    /// # Errors
    /// Fails if the course is malformed. The test suite ensures that it isn't.
    pub fn official() -> Result<Self, CourseError> {
        crate::official::course().map(Self)
    }

    /// Loads the course in `dir`.
    ///
    /// # Errors
    /// Reports every error with its file, its line and a suggested fix.
    pub fn from_dir(dir: &Path) -> Result<Self, CourseError> {
        backlings_course::Course::from_dir(dir).map(Self)
    }
}

impl Deref for Course {
    type Target = backlings_course::Course;

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}
