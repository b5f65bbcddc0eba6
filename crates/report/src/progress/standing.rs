//! Describes where the learner stands today, for the JSON and the HTML page.

use backlings_base::text::count;
use backlings_progress::Activity;
use backlings_study::agenda::{Agenda, Focus, Review};
use backlings_study::recap::Recap;
use backlings_study::unfinished::Unfinished;
use backlings_study::weak_subjects::{Remedy, WeakSubject, weak_subjects};
use backlings_study::week::{Upcoming, UpcomingKind, Week};
use backlings_workspace::{Context, interviews};
use jiff::Timestamp;
use jiff::civil::Date;
use serde::Serialize;

#[derive(Serialize)]
pub(super) struct StandingJson<'a> {
    /// `None` with an interview plan, during a mock interview, and once the roadmap is finished.
    week: Option<WeekJson>,
    pub(super) recap: Option<RecapJson>,
    days_away: Option<usize>,
    unfinished: Vec<UnfinishedJson>,
    pub(super) weak_subjects: Vec<WeakSubjectJson<'a>>,
    reviews_due: usize,
    reviews_today: Vec<ReviewJson>,
}

#[derive(Serialize)]
struct WeekJson {
    number: Option<u32>,
    weeks: u32,
    theme: String,
    steps_done: usize,
    steps: usize,
    minutes_left: u32,
    minutes_behind: u32,
    next: Vec<NextJson>,
}

/// A step, or the chapters before one.
#[derive(Serialize)]
struct NextJson {
    title: String,
    /// `None` for chapters.
    exercise: Option<String>,
    part: Option<usize>,
    minutes: u32,
    due: Option<Date>,
}

/// The week that has just ended, or the finished roadmap.
#[derive(Serialize)]
pub(super) struct RecapJson {
    week: Option<u32>,
    steps_done: usize,
    steps: usize,
    skipped: usize,
    pub(super) built: Vec<String>,
    #[serde(skip)]
    pub(super) headline: String,
}

#[derive(Serialize)]
struct UnfinishedJson {
    exercise: String,
    title: String,
    parts_passed: usize,
    parts: usize,
    on_roadmap: bool,
    last_attempt: Option<Timestamp>,
}

#[derive(Serialize)]
pub(super) struct WeakSubjectJson<'a> {
    subject: &'a str,
    solutions: u32,
    hints: u32,
    /// The arguments of the command that helps, such as `review two_sum`.
    pub(super) remedy: String,
}

#[derive(Serialize)]
struct ReviewJson {
    exercise: String,
    minutes: u32,
}

impl<'a> StandingJson<'a> {
    pub(super) fn new(context: &'a Context, activity: &Activity, agenda: &Agenda) -> Self {
        let (week, recap) = match &agenda.focus {
            Focus::Week(week) => (Some(WeekJson::new(week)), week.previous.as_ref()),
            Focus::Finished { recap, .. } => (None, Some(&**recap)),
            Focus::Interview { .. } => (None, None),
        };
        let weak_subjects = weak_subjects(&context.course, context.store.progress(), activity);

        let mut standing = Self {
            week,
            recap: recap.map(RecapJson::new),
            days_away: agenda.days_away,
            unfinished: agenda.unfinished.iter().map(UnfinishedJson::new).collect(),
            weak_subjects: weak_subjects.iter().map(WeakSubjectJson::new).collect(),
            reviews_due: agenda.reviews_due,
            reviews_today: agenda.reviews_today.iter().map(ReviewJson::new).collect(),
        };

        // A chapter's title would reveal the pattern of a mock interview's problem.
        if !interviews::unsolved_problems(context).is_empty() {
            standing.week = None;
            standing.weak_subjects.clear();
        }
        standing
    }
}

impl WeekJson {
    fn new(week: &Week) -> Self {
        let minutes_behind = week.pace.and_then(|pace| pace.minutes_behind());
        Self {
            number: week.number,
            weeks: week.total,
            theme: week.theme.clone(),
            steps_done: week.steps.done,
            steps: week.steps.total,
            minutes_left: week.minutes_left,
            minutes_behind: minutes_behind.unwrap_or(0),
            next: week.upcoming.iter().map(NextJson::new).collect(),
        }
    }
}

impl NextJson {
    fn new(upcoming: &Upcoming) -> Self {
        let step = match &upcoming.kind {
            UpcomingKind::Step(step) => Some(step),
            UpcomingKind::Reading(_) => None,
        };
        Self {
            title: upcoming.title.clone(),
            exercise: step.map(|step| step.exercise.clone()),
            part: step.and_then(|step| Some(step.part.as_ref()?.number)),
            minutes: upcoming.minutes,
            due: upcoming.due,
        }
    }
}

impl RecapJson {
    fn new(recap: &Recap) -> Self {
        Self {
            week: recap.week,
            steps_done: recap.steps.done,
            steps: recap.steps.total,
            skipped: recap.skipped.len(),
            built: recap.built.clone(),
            headline: backlings_ui::recap::headline(recap),
        }
    }
}

impl UnfinishedJson {
    fn new(unfinished: &Unfinished) -> Self {
        Self {
            exercise: unfinished.name.clone(),
            title: unfinished.title.clone(),
            parts_passed: unfinished.parts_passed,
            parts: unfinished.parts,
            on_roadmap: unfinished.is_on_roadmap,
            last_attempt: unfinished.last_attempt,
        }
    }
}

impl<'a> WeakSubjectJson<'a> {
    fn new(subject: &WeakSubject<'a>) -> Self {
        Self {
            subject: subject.title,
            solutions: subject.solutions,
            hints: subject.hints,
            remedy: match subject.remedy {
                Remedy::Review(exercise) => format!("review {exercise}"),
                Remedy::Finish(exercise) => format!("watch {exercise}"),
            },
        }
    }

    /// Returns the start of the chapter's title, which names its subject and then lists the details.
    pub(super) fn name(&self) -> &str {
        self.subject.split(": ").next().unwrap_or_default()
    }

    /// Says how much help the learner needed.
    pub(super) fn help(&self) -> String {
        match self.solutions {
            0 => count(self.hints as usize, "hint"),
            1 => "saw solution".into(),
            solutions => format!("saw {solutions} solutions"),
        }
    }
}

impl ReviewJson {
    fn new(review: &Review) -> Self {
        Self {
            exercise: review.name.clone(),
            minutes: review.minutes,
        }
    }
}
