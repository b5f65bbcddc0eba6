//! A deterministic learner who follows an official roadmap, with failures, hints, viewed solutions,
//! skips, unfinished work and a break. Their history is written directly, so nothing is compiled.

use std::time::Duration;

use backlings_course::{Course, Exercise, Hours, Language};
use backlings_progress::{Entry, Event, Languages, Store};
use backlings_study::outline::outline;
use backlings_study::reviews::Reviews;
use backlings_study::{Schedule, Step, activity, is_in_roadmap, is_optional};
use backlings_workspace::Workspace;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use jiff::{SignedDuration, Timestamp, ToSpan};

use crate::support::TestProject;

/// The break comes before this day of study, which is in week 9.
const BREAK_BEFORE: u32 = 59;
pub const BREAK_DAYS: u32 = 21;
/// The day after the last week, on which the learner finishes what they have left.
const LAST_DAY: u32 = 16 * 7;
/// The day on which the learner tries an exercise outside their roadmap.
const DETOUR_DAY: u32 = 10;

/// Where the simulation stops. Its dates are chosen so that this is today.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Point {
    Day1,
    Week5,
    AfterBreak,
    End,
}

impl Point {
    pub const ALL: [Self; 4] = [Self::Day1, Self::Week5, Self::AfterBreak, Self::End];

    pub fn name(self) -> &'static str {
        match self {
            Self::Day1 => "day1",
            Self::Week5 => "week5",
            Self::AfterBreak => "break",
            Self::End => "end",
        }
    }

    /// Returns the last day that the learner studies, counted from 0.
    fn last_day(self) -> u32 {
        match self {
            Self::Day1 => 0,
            Self::Week5 => 30,
            Self::AfterBreak => BREAK_BEFORE - 1,
            Self::End => LAST_DAY,
        }
    }

    /// Returns the number of calendar days between the first day and this point.
    fn age(self) -> u32 {
        match self {
            Self::Day1 => 0,
            Self::Week5 => self.last_day() + 1,
            Self::AfterBreak | Self::End => self.last_day() + BREAK_DAYS,
        }
    }
}

/// Returns a workspace in which the learner has come to `point`.
pub fn simulate(roadmap: &str, language: Language, point: Point) -> TestProject {
    let project = TestProject::official_without_files(&[roadmap]);
    let (mut store, _) = Store::open(&Workspace::at(&project.workspace()).state()).unwrap();
    let today = TimeZone::UTC.to_datetime(Timestamp::now()).date();
    let start = today - i64::from(point.age()).days();

    let mut course = Course::in_repository();
    let languages = Languages::new(&[language], language);
    let chosen = store.update(|progress| {
        progress.languages.choose(languages);
        backlings_study::reschedule(progress, Some(start), None, None);
    });
    chosen.unwrap();
    course.select_languages(|exercise| store.progress().languages.version_of(exercise));

    let mut learner = Learner {
        course: &course,
        store,
        start,
        now: Timestamp::UNIX_EPOCH,
        left: Vec::new(),
    };
    learner.study_until(point);
    project
}

/// A step, and the day on which the learner gets to it.
struct Planned<'c> {
    exercise: &'c Exercise,
    step: Step,
    /// The position of its exercise in the roadmap, which decides how it goes.
    position: usize,
    day: u32,
}

struct Learner<'c> {
    course: &'c Course,
    store: Store,
    start: Date,
    now: Timestamp,
    /// The exercises that they have started and moved on from.
    left: Vec<&'c Exercise>,
}

impl<'c> Learner<'c> {
    fn study_until(&mut self, point: Point) {
        let steps = self.plan();
        for day in 0..=point.last_day() {
            self.begin_day(day, &steps[0].step.exercise);
            for planned in steps.iter().filter(|it| it.day == day) {
                self.work_on(planned);
            }
        }

        if point == Point::End {
            // No review follows these solutions, so every roadmap ends with a weak spot.
            for exercise in std::mem::take(&mut self.left) {
                self.log(&exercise.name, Event::Solution);
                self.judge(exercise, "passed", None, exercise.minutes);
            }
        } else if let Some(next) = steps.iter().find(|it| it.day > point.last_day()) {
            self.judge(next.exercise, "tests_failed", None, 10);
            let name = &next.exercise.name;
            self.store.update(|it| it.set_current(name)).unwrap();
        }
    }

    /// Spreads each week's steps over its days.
    fn plan(&self) -> Vec<Planned<'c>> {
        let units = outline(self.course, self.store.progress());
        let entries = Vec::from_iter(units.iter().flat_map(|unit| &unit.entries));

        let mut steps: Vec<Planned<'c>> = Vec::new();
        for week in entries.chunk_by(|one, next| one.week == next.week) {
            let first_day = 7 * (week[0].week.unwrap_or(1) - 1);
            let total: u32 = week.iter().map(|entry| entry.minutes).sum();

            let mut minutes = 0;
            for entry in week {
                if let (Some(exercise), Some(step)) = (entry.exercise(), entry.step()) {
                    let position = steps.last().map_or(0, |last| {
                        last.position + usize::from(last.exercise.name != exercise.name)
                    });
                    steps.push(Planned {
                        exercise,
                        step: step.clone(),
                        position,
                        day: first_day + 7 * minutes / total,
                    });
                }
                minutes += entry.minutes;
            }
        }
        steps
    }

    fn begin_day(&mut self, day: u32, first_exercise: &str) {
        let days_off = if day >= BREAK_BEFORE { BREAK_DAYS } else { 0 };
        let date = self.start + i64::from(day + days_off).days();
        self.now = TimeZone::UTC.to_timestamp(date.at(0, 0, 0, 0)).unwrap();
        self.log(first_exercise, Event::Open);

        if day == BREAK_BEFORE {
            let progress = self.store.progress();
            let schedule = Schedule::of(self.course, progress, Hours::minutes);
            let plan = schedule.resumed_plan(progress, date).unwrap();
            self.store.update(|it| it.plan = Some(plan)).unwrap();
        }
        if day == DETOUR_DAY {
            self.take_detour();
        }
        if day % 7 == 6 {
            self.review(date);
        }
    }

    fn take_detour(&mut self) {
        let progress = self.store.progress();
        let is_outside = |exercise: &&Exercise| {
            exercise.can_be_reviewed()
                && !self.course.is_warm_up(exercise)
                && !is_optional(progress, exercise)
                && !is_in_roadmap(self.course, progress, exercise)
        };
        let exercise = self.course.exercises().iter().find(is_outside).unwrap();
        self.judge(exercise, "tests_failed", None, 10);
    }

    fn review(&mut self, today: Date) {
        let activity = activity(self.course, &self.store).unwrap();
        let reviews = Reviews::of(self.course, self.store.progress(), &activity, today);
        for due in reviews.suggested() {
            self.store.review(due.exercise, "ab", self.now).unwrap();
            let exercise = self.course.exercise(due.exercise).unwrap();
            self.judge(exercise, "passed", None, due.minutes / 2);
        }
    }

    fn work_on(&mut self, planned: &Planned<'c>) {
        let Planned {
            exercise, position, ..
        } = *planned;
        let name = &exercise.name;
        let part = planned.step.part.as_ref();
        let is_last = part.is_none_or(|part| part.number == part.total);

        if position % 17 == 5 && !exercise.is_stage() {
            return self.store.update(|it| it.set_skipped(name, true)).unwrap();
        }

        let minutes = planned.step.minutes / 3;
        for verdict in &["compile_failed", "tests_failed"][..position % 3] {
            self.judge(exercise, verdict, None, minutes);
        }
        if !is_last {
            return self.judge(exercise, "tests_failed", part.map(|it| it.number), minutes);
        }

        let hints = [0, 0, 1, 3, 0, 0, 2][position % 7];
        for _ in 0..hints {
            self.store.show_hint(name, self.now).unwrap();
        }
        if position % 21 == 10 {
            self.log(name, Event::Solution);
        }

        if position % 19 == 13 && !exercise.is_stage() {
            self.left.push(exercise);
            self.judge(exercise, "tests_failed", None, minutes);
        } else {
            self.judge(exercise, "passed", None, minutes);
        }
    }

    fn log(&mut self, name: &str, event: Event) {
        self.store
            .record(&Entry::event(self.now, name, event))
            .unwrap();
    }

    /// Records a verdict after `minutes` of work.
    fn judge(&mut self, exercise: &Exercise, verdict: &str, parts: Option<usize>, minutes: u32) {
        self.now += SignedDuration::from_mins(minutes.into());

        let instant = Duration::ZERO;
        let mut entry = Entry::judged(self.now, &exercise.name, verdict, instant, instant, "ab");
        entry.set_passed_parts(exercise, parts);
        self.store.record(&entry).unwrap();

        if let Some(passed) = parts {
            self.store
                .update(|it| it.pass_parts_of(exercise, passed))
                .unwrap();
        }
    }
}
