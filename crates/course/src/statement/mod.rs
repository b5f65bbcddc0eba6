//! An exercise's problem statement as the learner reads it, in full or one part at a time.

mod markdown;
mod part_outline;
mod part_rules;

pub use part_rules::EARLIER_PARTS_HEADING;

use crate::exercise::parts::practical;
use crate::{Course, CourseError, Exercise, escape_controls};

impl Course {
    /// Returns a stage's problem statement as Markdown.
    pub fn statement(&self, stage: &Exercise) -> Result<String, CourseError> {
        let text = self.bundle.text(&stage.main_path())?;
        Ok(escape_controls(&text).into_owned())
    }

    /// Returns whether a provided file stays out of workspaces, because it shows what is
    /// coming. A stub that refers to the file needs it.
    pub fn withholds(&self, exercise: &Exercise, name: &str) -> bool {
        let stub = || self.bundle().text(&exercise.main_path());
        name == practical::FILE
            && exercise.is_practical()
            && stub().is_ok_and(|it| !it.contains(practical::FILE))
    }

    /// Returns the Markdown of each part of a practical problem after the first.
    pub fn later_parts(&self, exercise: &Exercise) -> Result<Vec<String>, CourseError> {
        practical::later_parts(self.bundle(), exercise)
    }
}
