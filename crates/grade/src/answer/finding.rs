//! What was found in a submission for one exercise.

use backlings_course::Language;
use backlings_judge::Sources;

use crate::review_flag::ReviewFlag;
use crate::verdict::GradeVerdict;

/// The code to grade for one exercise.
pub struct Answer {
    /// The path of the main file in the submission.
    pub path: String,
    pub(crate) version: Language,
    pub(crate) sources: Sources,
}

/// The result of looking for one answer.
pub struct Finding {
    /// The answer, or the verdict and reason if there is nothing to judge.
    pub answer: Result<Answer, (GradeVerdict, String)>,
    /// How the answer was chosen, if that isn't obvious.
    pub notes: Vec<String>,
    pub flag: ReviewFlag,
}

impl Finding {
    pub(super) fn new(answer: Result<Answer, (GradeVerdict, String)>) -> Self {
        Self {
            answer,
            notes: Vec::new(),
            flag: ReviewFlag::Never,
        }
    }

    pub(super) fn unreadable(reason: String) -> Self {
        Self {
            flag: ReviewFlag::Always,
            ..Self::new(Err((GradeVerdict::Unreadable, reason)))
        }
    }

    pub(super) fn note(&mut self, flag: ReviewFlag, note: String) {
        self.flag = self.flag.max(flag);
        self.notes.push(note);
    }

    pub(super) fn is_missing(&self) -> bool {
        matches!(self.answer, Err((GradeVerdict::Missing, _)))
    }
}
