//! Loads the agenda for watch mode, changes it, and runs the quiz and mock interviews from it.

use std::io::{self, Write};
use std::process::Command;
use std::time::Instant;

use backlings_base::logging::LogError;
use backlings_base::supervise::own_executable;
use backlings_progress::Progress;
use backlings_study::agenda::{Agenda, MockChoice};
use backlings_study::recap::Recap;
use backlings_study::{Schedule, activity};
use backlings_ui::{agenda, prompt};
use backlings_workspace::{planning, rewind};

use super::EffectRunner;
use crate::keybindings::Action;
use crate::session::{End, Event, Notice, Practice, Purpose, Reload};

impl EffectRunner {
    pub(crate) fn agenda(&self) -> anyhow::Result<Agenda> {
        planning::agenda(&self.workspace, self.course(), &self.store)
    }

    /// Returns `None` during a mock interview, which has no agenda.
    pub(super) fn load_agenda(&self, purpose: Purpose) -> Option<Event> {
        if self.mode.mock().is_some() {
            return None;
        }
        Some(match self.agenda() {
            Ok(agenda) => Event::Agenda(Box::new(agenda), purpose),
            Err(error) => Event::DeferredNotice(Notice::warn(error.to_string())),
        })
    }

    /// Reports the week that has ended since the progress was `before`, if one has. The end of the roadmap
    /// has its own screen.
    pub(super) fn week_ended(&self, before: &Progress) -> Option<Event> {
        if self.mode.mock().is_some() {
            return None;
        }

        let activity = activity(self.course(), &self.store).log_error("reading the history")?;
        let recap = Recap::after_pass(self.course(), before, self.progress(), &activity)?;
        recap.week?;
        Some(Event::WeekEnded(Box::new(recap)))
    }

    pub(super) fn queue_review(&mut self, item: usize) -> anyhow::Result<Vec<Event>> {
        let (copy, store) = self.editing(item);
        rewind::queue_review(copy.exercise, store)?;

        let exercise = self.exercise(item);
        let text = agenda::queued(&exercise.name, exercise.minutes);
        Ok(self.after_change(Notice::good(text).press(Action::Undo, "to undo")))
    }

    pub(super) fn resume_schedule(&mut self) -> anyhow::Result<Vec<Event>> {
        let course = self.exercise_list.course();
        let last_day = planning::resume_schedule(course, &mut self.store)?;

        let text = agenda::resumed(last_day);
        Ok(self.after_change(match last_day {
            Some(_) => Notice::good(text).press(Action::Undo, "to undo"),
            None => Notice::info(text),
        }))
    }

    fn after_change(&self, notice: Notice) -> Vec<Event> {
        let mut events = Vec::new();
        events.extend(self.load_agenda(Purpose::Refresh));
        events.extend([self.schedule_status(), Event::Notice(notice)]);
        events
    }

    pub(super) fn schedule_status(&self) -> Event {
        let progress = self.store.progress();
        let course = self.course();
        let today = backlings_study::today();

        let status = match progress.active_interview_plan(today) {
            Some(plan) => {
                Some(planning::plan_status(&self.workspace, course, progress, plan).to_string())
            }
            None => Schedule::of(course, progress, |hours| self.speed.minutes_in(hours))
                .status(progress, today)
                .map(agenda::pace),
        };
        Event::ScheduleStatus(status)
    }

    /// Runs the command as a child process, like a terminal editor, so that it gets the keys and
    /// Ctrl-C to itself. The exercises are then reloaded, because any of them may have
    /// changed.
    pub(crate) fn practice(&mut self, practice: &Practice) -> Event {
        let (ran, back) = self.with_terminal_released(|| self.run_command(practice));
        match (ran, back) {
            (_, Err(_)) => Event::Leave(End::TerminalClosed),
            (Ok(()), Ok(())) if self.live_mock().is_some() => Event::Leave(End::InterviewLeft),
            (Ok(()), Ok(())) => Event::Outdated(Reload::Practiced),
            (Err(error), Ok(())) => Event::Notice(Notice::warn(format!(
                "Couldn't run `backlings {}`: {error}. Quit and run it yourself.",
                arguments(practice).join(" ")
            ))),
        }
    }

    fn run_command(&self, practice: &Practice) -> io::Result<()> {
        let mut command = Command::new(own_executable()?);
        command.arg("--workspace").arg(self.workspace.root());
        if let Some(track) = &self.options.track {
            command.arg("--track").arg(track);
        }
        command.args(arguments(practice));
        writeln!(io::stdout())?;

        let name = arguments(practice).join(" ");
        let started = Instant::now();
        log::info!("starting `backlings {name}`");
        // The command reports its own errors, so its exit code is only logged.
        let status = command.status()?;
        log::info!(
            "`backlings {name}` ended after {:.1?}: {status}",
            started.elapsed()
        );

        if self.live_mock().is_none() {
            writeln!(io::stdout(), "\nPress Enter to return to your exercise.")?;
            prompt::enter()?;
        }
        Ok(())
    }
}

fn arguments(practice: &Practice) -> Vec<&str> {
    match practice {
        Practice::Quiz => vec!["quiz"],
        Practice::Mock(MockChoice::Coding { company }) => match company {
            Some(company) => vec!["mock", "coding", "--company", company],
            None => vec!["mock", "coding"],
        },
        Practice::Mock(MockChoice::Design { name, .. }) => vec!["mock", "design", name],
        Practice::Mock(MockChoice::CapacitySheet { name, .. }) => vec!["mock", "practice", name],
    }
}
