//! The learner's agenda: how far they are, and what there is to do today.

pub mod next_step;
pub mod recap;
pub mod unfinished;
pub mod week;

use backlings_course::{Course, Guide};
use backlings_progress::{Activity, Due, Progress, Task, TaskKind};
use jiff::civil::Date;
use jiff::tz::TimeZone;

use crate::assessment::skills::Skills;
use crate::interview_plan::Status;
use crate::reviews::{Reviews, reviewed_for};
use crate::{Completion, Schedule, Sequence};
use recap::Recap;
use unfinished::{Unfinished, unfinished};
use week::Week;

/// This many days without study make a break.
const BREAK_DAYS: usize = 7;

/// What to tell a learner who comes back.
#[derive(Clone, Debug)]
pub struct Agenda {
    pub today: Date,
    pub focus: Focus,
    pub completion: Completion,
    /// The number of consecutive days of study, up to today or yesterday.
    pub streak: u32,
    /// The number of days since the learner last studied, if that makes a break.
    pub days_away: Option<usize>,
    /// The exercises that they have started but not passed, most recent first.
    pub unfinished: Vec<Unfinished>,
    /// The number of reviews that are due, whether or not they are suggested for today.
    pub reviews_due: usize,
    /// The reviews to do today, most useful first.
    pub reviews_today: Vec<Review>,
    /// The reviews that were left unfinished.
    pub reviews_begun: Vec<Review>,
    /// The number of days until the first review that isn't due yet.
    pub next_review_in: Option<usize>,
    /// The number of flashcards that are due, or `None` if there are none to practice.
    pub cards_due: Option<usize>,
    /// The number of the interview plan's tasks that are left for today, including overdue ones.
    /// Each unread chapter counts as one, because `backlings plan` lists it separately.
    pub tasks_due: usize,
    /// The interview plan's pending tasks, including those of later days.
    pub tasks: Vec<NextTask>,
}

impl Agenda {
    /// Returns the name of the stage that the learner could skip ahead to.
    pub fn stage_ahead(&self) -> Option<&str> {
        self.week()?.stage_ahead.as_deref()
    }

    /// Returns the week of the roadmap that the learner is working through.
    pub fn week(&self) -> Option<&Week> {
        match &self.focus {
            Focus::Week(week) => Some(week),
            Focus::Interview { .. } | Focus::Finished { .. } => None,
        }
    }

    /// Returns the estimate for the roadmap's overdue steps, if there are any.
    pub fn minutes_behind(&self) -> Option<u32> {
        self.week()?.pace?.minutes_behind()
    }

    /// Whether a break has put the learner behind schedule. They are then offered to move it, rather
    /// than told how late they are.
    pub fn is_behind_after_break(&self) -> bool {
        self.days_away.is_some() && self.minutes_behind().is_some()
    }

    /// Whether an exercise is among the unfinished ones.
    pub fn is_started(&self, name: &str) -> bool {
        self.unfinished.iter().any(|it| it.name == name)
    }

    pub fn has_failed_check(&self, name: &str) -> bool {
        let mut unfinished = self.unfinished.iter();
        unfinished.any(|it| it.name == name && it.has_failed_check)
    }

    pub fn is_waiting(&self, name: &str) -> bool {
        let mut unfinished = self.unfinished.iter();
        unfinished.any(|it| it.name == name && it.is_waiting)
    }

    /// Returns today's first review, or else one that was left unfinished.
    pub fn review(&self) -> Option<&Review> {
        self.reviews_today.first().or(self.reviews_begun.first())
    }

    /// Returns the estimate for today's reviews.
    pub fn review_minutes(&self) -> u32 {
        self.reviews_today.iter().map(|it| it.minutes).sum()
    }

    /// Whether a review, a flashcard or a task of the interview plan is waiting.
    pub fn has_work_due(&self) -> bool {
        self.review().is_some() || self.cards_due.unwrap_or(0) + self.tasks_due > 0
    }
}

/// What the learner is working through.
#[derive(Clone, Debug)]
pub enum Focus {
    Week(Box<Week>),
    Interview {
        until: Date,
        standing: String,
    },
    /// No step of their roadmap is pending.
    Finished {
        recap: Box<Recap>,
        skills: Option<Box<Skills>>,
        onward: Onward,
    },
}

/// What the learner can do after their roadmap.
#[derive(Clone, Debug)]
pub struct Onward {
    pub next_roadmap: Option<String>,
    /// Whether the course has interview plans and mock interviews.
    pub has_interviews: bool,
}

/// An exercise to solve again.
#[derive(Clone, Debug)]
pub struct Review {
    pub name: String,
    pub title: String,
    pub minutes: u32,
    pub days_since_pass: usize,
    /// Whether the exercise has already been reset for this review.
    pub is_begun: bool,
}

/// A pending task of the interview plan.
#[derive(Clone, Debug)]
pub struct NextTask {
    pub work: Work,
    pub minutes: u32,
    /// The number of days until it is scheduled, which is zero if it is overdue.
    pub in_days: usize,
}

/// What a task consists of.
#[derive(Clone, Debug)]
pub enum Work {
    /// Reading the chapter of a section, before the task that builds on it.
    Reading {
        section: String,
        title: String,
    },
    Exercise {
        name: String,
        title: String,
    },
    Review(Review),
    Mock(MockChoice),
    /// Telling stories out loud, with the instructions for it.
    Rehearsal(String),
}

/// A mock interview that can be started.
#[derive(Clone, Debug)]
pub enum MockChoice {
    Coding {
        company: Option<String>,
    },
    Design {
        name: String,
        title: String,
    },
    /// A design problem's capacity sheet, which isn't timed.
    CapacitySheet {
        name: String,
        title: String,
    },
}

/// Everything that an agenda is derived from.
pub struct AgendaSources<'a> {
    pub course: &'a Course,
    pub guide: &'a Guide,
    pub progress: &'a Progress,
    pub activity: &'a Activity,
    /// The status of the active interview plan.
    pub plan: Option<Status<'a>>,
    pub schedule: Schedule,
    pub cards_due: usize,
    pub today: Date,
}

impl AgendaSources<'_> {
    pub fn agenda(&self) -> Agenda {
        let course = self.course;
        let progress = self.progress;
        let reviews = Reviews::of(course, progress, self.activity, self.today);
        let tasks = self.pending_tasks(&reviews);

        let mut tasks_due = 0;
        for (task, items_left) in tasks.iter().filter(|(task, _)| task.in_days == 0) {
            // A rehearsal is never ticked off, so it would be due all day.
            if !matches!(task.work, Work::Rehearsal(_)) {
                tasks_due += items_left;
            }
        }

        let can_take_quiz = !progress.done.is_empty() && !self.guide.terms.is_empty();
        let has_cards = can_take_quiz || self.cards_due > 0;

        Agenda {
            today: self.today,
            focus: self.focus(),
            completion: Sequence::of(course, progress).completion(),
            streak: self
                .activity
                .streak(self.today, &progress.days_off(self.today)),
            reviews_due: reviews.due.len(),
            reviews_today: reviews
                .suggested()
                .into_iter()
                .filter_map(|due| self.review(due))
                .collect(),
            reviews_begun: reviews
                .begun
                .iter()
                .filter_map(|due| self.review(due))
                .collect(),
            days_away: self.days_away(),
            unfinished: unfinished(course, progress, self.activity),
            next_review_in: reviews
                .upcoming
                .first()
                .map(|due| days(self.today, due.day)),
            cards_due: has_cards.then_some(self.cards_due),
            tasks_due,
            tasks: tasks.into_iter().map(|(task, _)| task).collect(),
        }
    }

    fn days_away(&self) -> Option<usize> {
        let last = self.activity.last_active_day(self.today)?;
        let away = days(last, self.today);
        (away >= BREAK_DAYS).then_some(away)
    }

    /// Returns what the learner is working through: an interview plan, a week of the roadmap, or
    /// nothing because the roadmap is finished.
    fn focus(&self) -> Focus {
        let course = self.course;
        let progress = self.progress;
        if let (Some(plan), Some(status)) = (&progress.interview_plan, &self.plan) {
            return Focus::Interview {
                until: plan.until,
                standing: status.to_string(),
            };
        }

        match Week::of(course, progress, self.activity, &self.schedule, self.today) {
            Some(week) => Focus::Week(Box::new(week)),
            None => Focus::Finished {
                recap: Box::new(Recap::of_roadmap(course, progress, self.activity)),
                skills: Skills::of(course, self.guide, progress, self.activity).map(Box::new),
                onward: self.onward(),
            },
        }
    }

    fn onward(&self) -> Onward {
        let mut roadmaps = self.course.roadmaps().iter();
        let next_roadmap = roadmaps.find(|roadmap| roadmap.after == self.progress.roadmap());

        Onward {
            next_roadmap: next_roadmap.map(|roadmap| roadmap.name.clone()),
            has_interviews: self.guide.plan.is_some(),
        }
    }

    /// Returns the plan's pending tasks in order, with today's rehearsal at the end of the day.
    /// Each one comes with its [`Status::items_left`].
    fn pending_tasks(&self, reviews: &Reviews<'_>) -> Vec<(NextTask, usize)> {
        let Some(plan) = &self.plan else {
            return Vec::new();
        };

        let mut tasks = Vec::new();
        for (task, completed) in plan.tasks() {
            let recurs_on_another_day = task.kind.is_recurring() && task.date != self.today;
            if completed.is_some() || recurs_on_another_day {
                continue;
            }
            let Some(work) = self.work(task, reviews) else {
                continue;
            };

            // A task's unread chapters come before the task itself.
            let (work, minutes) = self.reading(task).unwrap_or((work, task.minutes));
            let next = NextTask {
                work,
                minutes,
                in_days: days(self.today, task.date),
            };
            tasks.push((next, plan.items_left(task)));
        }

        tasks.sort_by_key(|(task, _)| (task.in_days, matches!(task.work, Work::Rehearsal(_))));
        tasks
    }

    /// Returns the task's first unread chapter and its minutes. An exercise's own chapter is left
    /// out, because watch mode offers it next to the exercise.
    fn reading(&self, task: &Task) -> Option<(Work, u32)> {
        let read = &self.progress.active_interview_plan(self.today)?.read;
        let exercise = task.exercise().and_then(|name| self.course.exercise(name));
        let own = exercise.and_then(|exercise| self.course.section_of(exercise));

        let is_pending = |id: &&String| !read.contains(*id) && own.is_none_or(|own| own.id != **id);
        let id = task.chapters.iter().find(is_pending)?;
        let (_, section) = self.course.section(id)?;

        let work = Work::Reading {
            section: section.id.clone(),
            title: section.title.clone(),
        };
        Some((work, section.minutes))
    }

    /// Returns `None` if there is nothing to do for the task.
    fn work(&self, task: &Task, reviews: &Reviews<'_>) -> Option<Work> {
        let name = task.name.as_deref();
        let work = match task.kind {
            TaskKind::Review => {
                if reviewed_for(self.activity, task).is_some() {
                    return None;
                }
                let due = reviews.for_task(self.course, self.progress, task)?;
                Work::Review(self.review(due)?)
            }
            TaskKind::Rehearsal => {
                let company_advice = self.guide.emphasis(name).map(|it| &it.rehearsal);
                let general_advice = self.guide.plan.as_ref().map(|plan| &plan.rehearsal);
                Work::Rehearsal(company_advice.or(general_advice)?.clone())
            }
            TaskKind::Draft => {
                let name = name?;
                if self.progress.is_done(name) {
                    return None;
                }
                Work::Rehearsal(format!(
                    "Write some of your stories today: run `backlings watch {name}`."
                ))
            }
            TaskKind::MockCoding => Work::Mock(self.coding_mock()?),
            TaskKind::MockDesign | TaskKind::CapacitySheet => {
                let design = self.guide.design(name?)?;
                let name = design.name.clone();
                let title = design.title.clone();
                Work::Mock(match task.kind {
                    TaskKind::MockDesign => MockChoice::Design { name, title },
                    _ => MockChoice::CapacitySheet { name, title },
                })
            }
            TaskKind::Reading => {
                let (_, section) = self.course.section(name?)?;
                Work::Reading {
                    section: section.id.clone(),
                    title: section.title.clone(),
                }
            }
            _ => {
                let exercise = self.course.exercise(name?)?;
                Work::Exercise {
                    name: exercise.name.clone(),
                    title: exercise.title.clone(),
                }
            }
        };
        Some(work)
    }

    fn coding_mock(&self) -> Option<MockChoice> {
        crate::problem_language(self.course, &self.progress.languages)?;
        let plan = self.progress.active_interview_plan(self.today);
        let company = plan.and_then(|plan| plan.company.clone());
        Some(MockChoice::Coding { company })
    }

    fn review(&self, due: &Due<'_>) -> Option<Review> {
        let exercise = self.course.exercise(due.exercise)?;
        let passed = TimeZone::system().to_datetime(due.last).date();
        Some(Review {
            name: exercise.name.clone(),
            title: exercise.title.clone(),
            minutes: exercise.minutes,
            days_since_pass: days(passed, self.today),
            is_begun: self.progress.in_review(due.exercise),
        })
    }
}

/// Returns the number of days from one date to another, or zero if `to` comes first.
fn days(from: Date, to: Date) -> usize {
    usize::try_from(to.duration_since(from).as_hours() / 24).unwrap_or(0)
}
