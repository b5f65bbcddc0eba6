//! Connects watch mode to the stored mock coding interview. Polling its file is how an interview
//! is resumed, and how other terminals follow it.

use std::time::Duration;

use anyhow::{Result, anyhow};
use backlings_study::Sequence;
use backlings_study::interview::{Help, Mock, Problem};
use backlings_workspace::interviews::Mocks;
use jiff::SignedDuration;

use super::EffectRunner;
use super::mode::Mode;
use crate::exercise_list::ExerciseList;
use crate::session::{End, Event, Interview, InterviewProblem, Reload};

/// Returns the session's state for a new or resumed interview.
pub(super) fn state(mock: &Mock, list: &ExerciseList, sequence: &Sequence) -> Interview {
    let problems = (0..list.len()).map(|item| {
        let exercise = list.exercise(item);
        let stored = mock
            .problems
            .iter()
            .find(|problem| problem.name == exercise.name);
        let complexity = exercise.complexity.clone();
        let complexity = complexity.filter(|table| table.errors().is_empty());
        let answered = stored.is_some_and(|problem| problem.complexity.is_some());

        InterviewProblem {
            debriefed: answered || (sequence.is_done(&exercise.name) && complexity.is_none()),
            hints_unlocked: stored.is_some_and(|problem| problem.help.contains(&Help::Hint)),
            complexity,
        }
    });
    Interview::new(time_left(mock, mock.used()), problems.collect())
}

fn time_left(mock: &Mock, used: SignedDuration) -> Duration {
    Duration::try_from(mock.limit().saturating_sub(used)).unwrap_or_default()
}

impl EffectRunner {
    /// Returns the coding interview that is in progress, in any terminal.
    pub(super) fn live_mock(&self) -> Option<Mock> {
        Mocks::new(&self.workspace, self.course()).live_coding()
    }

    /// Reports the interview's stored state, or that another terminal started or ended one.
    pub(super) fn follow_interview(&mut self) -> Option<Event> {
        let workspace = &self.workspace;
        let list = &self.exercise_list;
        let mocks = Mocks::new(workspace, list.course());

        match &mut self.mode {
            Mode::Course { mocks_seen } => {
                let count = mocks.count();
                if count == *mocks_seen {
                    return None;
                }
                *mocks_seen = count;

                let has_started = mocks.live_coding().is_some();
                has_started.then_some(Event::Outdated(Reload::InterviewStarted))
            }
            Mode::Interview {
                mock, stopwatch, ..
            } => {
                let mock = mocks.reload(mock);
                if mock.ended.is_some() {
                    return Some(Event::Leave(End::InterviewOver));
                }

                let time_used =
                    stopwatch.keep_time(&workspace.state_dir(), Some(&self.store), &mock);
                let answered = mock
                    .problems
                    .iter()
                    .filter(|problem| problem.complexity.is_some())
                    .filter_map(|problem| list.item(&problem.name))
                    .collect();
                Some(Event::Interview {
                    left: time_left(&mock, time_used),
                    answered,
                })
            }
        }
    }

    /// Changes an item's entry in the stored interview.
    pub(super) fn update_problem(
        &self,
        item: usize,
        edit: impl FnOnce(&mut Problem),
    ) -> Result<()> {
        if let Some(mock) = self.mode.mock() {
            let mocks = Mocks::new(&self.workspace, self.course());
            let saved = mocks.update_problem(mock, &self.exercise(item).name, edit);
            saved.map_err(|error| anyhow!("Not recorded: {error}"))?;
        }
        Ok(())
    }
}
