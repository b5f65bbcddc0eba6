//! Begins and ends coding interviews. Messages for the learner are passed to a `note` callback.

use std::path::PathBuf;

use backlings_course::Exercise;
use backlings_progress::{Activity, Store};
use backlings_study::interview::{Mock, MockKind, Problem};
use jiff::Timestamp;

use crate::{Context, Saved, current_names};

impl Context {
    /// Resets the drawn exercises and starts the clock.
    pub fn begin_coding(
        &mut self,
        drawn: &[Exercise],
        minutes: u32,
        company: Option<&str>,
        note: fn(String),
    ) -> anyhow::Result<Mock> {
        let activity = self.activity()?;
        let mut problems = Vec::new();
        for exercise in drawn {
            problems.push(Problem {
                earlier_work: self.prepare(&activity, exercise, note)?,
                ..Problem::new(&exercise.name)
            });
        }
        let mock = Mock::new(MockKind::Coding, minutes, company, problems);
        Ok(self.workspace.begin_mock(&self.store, mock, None)?)
    }

    /// Resets an exercise to its neutral stub. Returns the snapshot of the learner's code, if there
    /// was any, relative to the workspace.
    fn prepare(
        &mut self,
        activity: &Activity,
        exercise: &Exercise,
        note: fn(String),
    ) -> anyhow::Result<Option<PathBuf>> {
        let progress = self.store.progress();
        let reset = if progress.is_done(&exercise.name) && !progress.in_review(&exercise.name) {
            self.reset_for_review(exercise)?
        } else if activity.exercises.contains_key(&exercise.name) {
            self.workspace
                .reset(&self.course, exercise, &mut self.store)?
        } else {
            Saved::default()
        };
        let workspace = &self.workspace;
        let replaced = workspace.write_neutral_stub(&self.course, exercise, &mut self.store)?;
        for saved in [&reset, &replaced] {
            saved.moved_notes(workspace).into_iter().for_each(note);
        }
        let root = workspace.root();
        let relative = |path: PathBuf| path.strip_prefix(root).unwrap_or(&path).to_path_buf();
        Ok(reset.path.or(replaced.path).map(relative))
    }

    /// Ends the interview, unless it has already ended. Only problems solved before the deadline
    /// count.
    pub fn end_coding(&self, mock: &Mock, note: fn(String)) -> anyhow::Result<Mock> {
        let activity = self.activity()?;
        let was_running = mock.reloaded().ended.is_none();
        let mock = self.workspace.update_mock(&self.course, mock, |mock| {
            if mock.ended.is_none() {
                mock.ended = Some(Timestamp::now());
                mock.score(&self.store, &activity, &current_names(&self.course))?;
            }
            Ok(())
        })?;
        if was_running && let Err(error) = self.restore_stubs(&mock) {
            note(format!(
                "the original stubs could not be restored: {error:#}"
            ));
        }
        Ok(mock)
    }

    /// Brings back the steps of the problems that the learner didn't touch.
    fn restore_stubs(&self, mock: &Mock) -> anyhow::Result<()> {
        let (workspace, course) = (&self.workspace, &self.course);
        let (mut store, _) = Store::open(&workspace.state())?;
        for exercise in mock
            .problems
            .iter()
            .filter_map(|problem| course.exercise(&problem.name))
        {
            workspace.restore_guided_stub(course, exercise, &mut store)?;
        }
        Ok(())
    }

    /// Returns the unsolved problems of the current coding interview, whose pattern must stay hidden.
    pub fn unsolved_problems(&self) -> Vec<String> {
        let mock = self.workspace.live_coding_mock(&self.course);
        let problems = mock.iter().flat_map(|mock| self.locked_problems(mock));
        problems.map(|problem| problem.name.clone()).collect()
    }

    /// Returns the problems for which help is locked.
    pub fn locked_problems<'m>(&self, mock: &'m Mock) -> Vec<&'m Problem> {
        let progress = self.store.progress();
        let is_unsolved = |name| !progress.is_done(name) || progress.in_review(name);
        let problems = mock.problems.iter();
        problems.filter(|one| is_unsolved(&one.name)).collect()
    }
}
