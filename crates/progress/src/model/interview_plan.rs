//! The learner's interview plan as plain data. `study::interview_plan` decides what goes into it.

use std::collections::{BTreeMap, BTreeSet};

use backlings_course::{Calendar, DaysOff, Hours, Level};
use jiff::civil::Date;
use serde::{Deserialize, Serialize};

/// A day-by-day plan that leads up to an interview.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct InterviewPlan {
    /// The day that the plan was created.
    pub start: Date,
    /// The day of the interview.
    pub until: Date,
    /// Hours of study per week.
    pub hours: u32,
    /// Minutes per week in addition to `hours`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub extra_minutes: Option<u32>,
    /// The days of the week that get no work.
    #[serde(default, skip_serializing_if = "DaysOff::is_empty")]
    pub days_off: DaysOff,
    /// The company whose emphasis the plan follows.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub company: Option<String>,
    /// The level of the position.
    pub level: Level,
    /// The day on which the pending tasks were scheduled, if it is known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub scheduled_on: Option<Date>,
    /// The ids of the sections whose chapters the learner has opened during the plan.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub read: BTreeSet<String>,
    /// The day on which `pace` last changed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pace_changed: Option<Date>,
    /// The time that each kind of task gets, as a percentage of the course's estimates. A kind that
    /// isn't listed gets 100.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub pace: BTreeMap<TaskKind, u32>,
    /// The most recent automatic adjustment.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub adjustment: Option<Adjustment>,
    /// The tasks, ordered by date.
    #[serde(default, rename = "task")]
    pub tasks: Vec<Task>,
}

/// One thing to do on a given day.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Task {
    /// The day it is scheduled for.
    pub date: Date,
    /// The type of task.
    pub kind: TaskKind,
    /// The name of the exercise, section or design problem, or the company that a rehearsal is
    /// specific to.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The estimated time, including the chapters.
    pub minutes: u32,
    /// The ids of the sections whose chapters are read first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub chapters: Vec<String>,
}

/// The type of a task. The tasks of a day are done in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum TaskKind {
    /// An exercise from the warm-up.
    WarmUp,
    /// Solving a completed exercise again.
    Review,
    /// A coding problem.
    Coding,
    /// Reading a system design chapter without doing its exercises.
    Reading,
    /// A system design exercise.
    Design,
    /// Filling in a design problem's capacity sheet without a clock.
    CapacitySheet,
    /// An early sitting of a behavioral exercise that takes several. It isn't tracked.
    Draft,
    /// An exercise in which the learner writes behavioral stories.
    Behavioral,
    /// Telling behavioral stories out loud.
    Rehearsal,
    /// A mock coding interview.
    MockCoding,
    /// A mock system design interview.
    MockDesign,
}

/// What changed when a plan was adapted to the learner's progress.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Adjustment {
    /// The day of the change.
    pub date: Date,
    /// The number of tasks that were overdue.
    pub missed: usize,
    /// The number of tasks that were completed early.
    pub early: usize,
    /// The exercises that no longer fit.
    pub dropped: Vec<String>,
    /// The exercises that fit now.
    pub added: Vec<String>,
    /// The problems that came back because the learner failed them in a mock interview.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub retries: Vec<String>,
}

impl TaskKind {
    /// Returns whether the task recurs. A missed recurring task isn't made up later.
    pub fn is_recurring(self) -> bool {
        matches!(self, Self::Review | Self::Draft | Self::Rehearsal)
    }

    /// Returns whether the task is a mock interview.
    pub fn is_mock(self) -> bool {
        matches!(self, Self::MockCoding | Self::MockDesign)
    }

    /// Returns whether the task is to pass an exercise for the first time.
    pub fn is_exercise(self) -> bool {
        matches!(
            self,
            Self::WarmUp | Self::Coding | Self::Design | Self::Behavioral
        )
    }
}

impl Task {
    /// Creates a task without chapters.
    pub fn new(date: Date, kind: TaskKind, name: Option<&str>, minutes: u32) -> Self {
        Self {
            date,
            kind,
            name: name.map(String::from),
            minutes,
            chapters: Vec::new(),
        }
    }

    /// Returns the name of the exercise to pass, if this is that kind of task.
    pub fn exercise(&self) -> Option<&str> {
        if !self.kind.is_exercise() {
            return None;
        }
        self.name.as_deref()
    }
}

impl InterviewPlan {
    /// The longest plan, in days.
    pub const MAX_DAYS: i32 = 365;

    /// Creates a plan that has no tasks yet, no company and no days off.
    pub fn new(start: Date, until: Date, hours: u32, level: Level) -> Self {
        Self {
            start,
            until,
            hours,
            extra_minutes: None,
            days_off: DaysOff::default(),
            company: None,
            level,
            scheduled_on: None,
            read: BTreeSet::new(),
            pace_changed: None,
            pace: BTreeMap::new(),
            adjustment: None,
            tasks: Vec::new(),
        }
    }

    /// Returns the study time per week.
    pub fn weekly(&self) -> Hours {
        Hours {
            whole: self.hours,
            extra_minutes: self.extra_minutes.unwrap_or(0),
        }
    }

    /// Returns the study days from the day that the plan was created.
    pub fn calendar(&self) -> Calendar<'_> {
        Calendar {
            start: self.start,
            days_off: &self.days_off,
        }
    }

    /// Returns the plan's first day. It precedes `start` if the clock was ahead when the plan was
    /// created.
    pub fn first_day(&self) -> Date {
        let dates = self.tasks.iter().map(|task| task.date);
        dates.fold(self.start, Date::min)
    }

    /// Returns the names of the plan's exercises, in order.
    pub fn exercises(&self) -> impl Iterator<Item = &str> {
        self.tasks.iter().filter_map(Task::exercise)
    }

    /// Returns whether the plan includes an exercise.
    pub fn includes(&self, exercise: &str) -> bool {
        self.exercises().any(|name| name == exercise)
    }

    /// Returns the number of days from `day` to the interview, which is negative afterward.
    pub fn days_left(&self, day: Date) -> i32 {
        day.until(self.until).map_or(0, |span| span.get_days())
    }

    /// Updates the tasks that refer to a renamed exercise.
    pub(crate) fn rename(&mut self, old: &str, new: &str) {
        for task in &mut self.tasks {
            let names_exercise =
                task.kind.is_exercise() || matches!(task.kind, TaskKind::Review | TaskKind::Draft);
            if names_exercise && task.name.as_deref() == Some(old) {
                task.name = Some(new.to_string());
            }
        }
    }
}
