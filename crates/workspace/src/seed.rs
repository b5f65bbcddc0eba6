//! Draws and reads the seed of an incident that has several causes.

use backlings_course::causes::SEED;
use backlings_course::{Exercise, File};
use backlings_progress::Progress;

use super::Workspace;
use super::contents::Contents;

/// The seed doesn't select a cause.
#[derive(Debug, thiserror::Error)]
#[error(
    "{dir}/{SEED} is missing or doesn't contain a number; undo your change, or delete the file and \
     run `backlings update` to draw a new cause"
)]
pub struct InvalidSeed {
    dir: String,
}

impl Workspace {
    /// Returns the exercise with the learner's own cause selected.
    pub fn variant(&self, exercise: &Exercise) -> Result<Exercise, InvalidSeed> {
        let seed = self.seed(exercise).map(|bytes| File {
            name: SEED.into(),
            bytes,
        });
        exercise
            .variant_in(seed.as_slice())
            .ok_or_else(|| InvalidSeed {
                dir: exercise.dir(),
            })
    }

    /// Returns a course file as it should be written to the workspace. A seed is replaced by a
    /// random one that selects a different cause than the current seed.
    pub(super) fn with_new_seed(&self, exercise: &Exercise, file: &File) -> File {
        if exercise.is_seed(&file.name) {
            exercise.draw_seed(self.seed(exercise).as_deref())
        } else {
            file.clone()
        }
    }

    fn seed(&self, exercise: &Exercise) -> Option<Vec<u8>> {
        let contents = Contents::of(&self.dir(exercise).join(SEED));
        contents.bytes().map(Vec::from)
    }
}

/// Returns whether a review has drawn a cause that the learner hasn't found yet. The exercise still
/// counts as done, but its solution would be a spoiler.
pub fn has_new_cause(exercise: &Exercise, progress: &Progress) -> bool {
    !exercise.causes().is_empty() && progress.in_review(&exercise.name)
}
