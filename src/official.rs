//! The official course, which `build.rs` embeds in the executable.

use backlings_course::{Bundle, Course, CourseError, Embedded};

/// Returns the files of the official course, the kit and our licenses.
// Unlike a static's, the data of a function that isn't inlined stays out of the crate's metadata.
#[inline(never)]
pub(crate) fn bundle() -> Bundle {
    Bundle::Embedded(include!(concat!(env!("OUT_DIR"), "/official.rs")))
}

/// Loads the official course.
///
/// # Errors
/// Fails if the course is malformed. The test suite ensures that it isn't.
pub fn course() -> Result<Course, CourseError> {
    Course::from_bundle(bundle())
}
