//! The inputs of the planner.

use std::collections::BTreeMap;

use backlings_course::{Course, Guide};
use backlings_progress::{Progress, TaskKind};
use jiff::civil::Date;

use super::status::FinishedMock;

/// Everything that a plan is built from, other than its own settings.
#[derive(Clone, Copy)]
pub struct Planner<'a> {
    pub course: &'a Course,
    pub guide: &'a Guide,
    pub progress: &'a Progress,
    /// The mock interviews that the learner has finished, oldest first.
    pub mocks: &'a [FinishedMock],
    /// The learner's time for each kind of task, as a percentage of the course's estimates.
    pub pace: &'a BTreeMap<TaskKind, u32>,
    pub today: Date,
}
