//! Gathers the description of a plan that all output formats render.

pub mod ics;
pub mod text;

use std::collections::BTreeMap;

use backlings_course::{Countdown, Course, DaysOff, Exercise, Guide, Hours, Language, Level};
use backlings_progress::{Activity, Adjustment, InterviewPlan, Task, TaskKind};
use backlings_study::plan::{LeftOut, Reason, left_out};
use backlings_study::problem_language;
use backlings_study::reviews::{Reviews, reviewed_for};
use backlings_study::{Completion, is_skipped, today};
use backlings_workspace::{Context, planning};
use jiff::ToSpan;
use jiff::civil::Date;
use serde::Serialize;

use crate::language::{about_problems, count_rust};

/// A plan and the learner's progress on it.
#[derive(Serialize)]
pub struct Report<'a> {
    start: Date,
    until: Date,
    today: Date,
    days_left: i32,
    /// The whole hours per week.
    hours: u32,
    minutes_per_week: u32,
    #[serde(skip)]
    weekly: Hours,
    days_off: &'a DaysOff,
    company: Option<&'a str>,
    emphasis: &'a [String],
    /// The language of the coding problems.
    language: Language,
    #[serde(skip)]
    about_problems: String,
    #[serde(skip)]
    base_language: Language,
    /// The number of the plan's exercises in which the learner writes Rust.
    in_rust: usize,
    /// The next stage of the project to suggest to a learner who doesn't write Rust.
    suggested_stage: Option<&'a str>,
    level: Level,
    /// What the company calls the level.
    company_level: Option<&'a str>,
    /// The time that each kind of task gets, as a percentage of the course's estimates.
    pace: &'a BTreeMap<TaskKind, u32>,
    pace_changed: Option<Date>,
    /// The number of tasks that are done, without the recurring ones.
    done: usize,
    total: usize,
    /// The count for people to read, which matches watch mode.
    #[serde(skip)]
    steps: Completion,
    #[serde(skip)]
    exercises: usize,
    adjustment: Option<&'a Adjustment>,
    /// Every day from the start to the day before the interview.
    days: Vec<Day<'a>>,
    left_out: Vec<LeftOutJson<'a>>,
    #[serde(skip)]
    course: &'a Course,
}

#[derive(Serialize)]
struct Day<'a> {
    date: Date,
    minutes: u32,
    tasks: Vec<TaskJson<'a>>,
    /// The stages of the countdown that begin on this day.
    countdown: Vec<&'a Countdown>,
}

#[derive(Serialize)]
struct TaskJson<'a> {
    kind: TaskKind,
    /// The name of the exercise, section or design problem.
    name: Option<&'a str>,
    title: String,
    difficulty: Option<&'static str>,
    /// The estimated time, including the chapters.
    minutes: u32,
    chapters: Vec<Chapter<'a>>,
    /// The command that starts the task.
    command: Option<String>,
    done: bool,
}

#[derive(Serialize)]
struct Chapter<'a> {
    section: &'a str,
    title: &'a str,
    minutes: u32,
    /// Whether the learner has opened the chapter.
    read: bool,
}

#[derive(Serialize)]
struct LeftOutJson<'a> {
    reason: Reason,
    kind: Option<TaskKind>,
    minutes: u32,
    exercises: Vec<&'a str>,
    /// The titles of the topics that the exercises belong to and the plan doesn't touch.
    topics: Vec<&'a str>,
}

impl<'a> Report<'a> {
    pub fn new(
        context: &'a Context,
        guide: &'a Guide,
        plan: &'a InterviewPlan,
    ) -> anyhow::Result<Self> {
        let course = &context.course;
        let progress = context.store.progress();
        let status = planning::plan_status(&context.workspace, course, progress, plan);
        let activity = context.activity()?;
        let company = plan.company.as_deref();

        let mut days = Vec::new();
        let dates = plan.first_day().series(1.day());
        for date in dates.take_while(|date| *date < plan.until) {
            let mut tasks = Vec::new();
            for (task, completed_on) in status.tasks().filter(|(task, _)| task.date == date) {
                tasks.push(match task.kind {
                    TaskKind::Review => review(context, &activity, task),
                    _ => describe(course, guide, plan, task, completed_on.is_some()),
                });
            }

            days.push(Day {
                date,
                minutes: tasks.iter().map(|task| task.minutes).sum(),
                tasks,
                countdown: countdown(guide, plan, date),
            });
        }

        let languages = &progress.languages;
        let language = problem_language(course, languages).unwrap_or(languages.base());
        let exercises = || plan.exercises().filter_map(|name| course.exercise(name));
        // A learner whose language has no design exercises can build a project instead.
        let suggested_stage = if languages.base().has_design_exercises() {
            None
        } else {
            course
                .projects()
                .iter()
                .flat_map(|project| course.stages(&project.name))
                .find(|stage| !progress.is_done(&stage.name) && !progress.is_skipped(&stage.name))
        };
        let left_out = left_out(course, progress, plan, guide);

        Ok(Self {
            start: plan.first_day(),
            until: plan.until,
            today: today(),
            days_left: plan.days_left(today()),
            hours: plan.hours,
            minutes_per_week: plan.weekly().minutes(),
            weekly: plan.weekly(),
            days_off: &plan.days_off,
            company,
            emphasis: company
                .and_then(|name| guide.company(name))
                .map_or(&[], |company| &company.emphasis),
            language,
            base_language: languages.base(),
            about_problems: about_problems(course, languages).unwrap_or_else(|advice| advice),
            in_rust: count_rust(exercises()),
            suggested_stage: suggested_stage.map(|stage| stage.name.as_str()),
            level: plan.level,
            company_level: guide
                .emphasis(company)
                .and_then(|it| it.level_name(plan.level)),
            pace: &plan.pace,
            pace_changed: plan.pace_changed,
            course,
            done: status.done(),
            total: status.total(),
            exercises: exercises().filter(|it| !is_skipped(progress, it)).count(),
            steps: Completion::of(progress, exercises()),
            adjustment: plan.adjustment.as_ref(),
            days,
            left_out: left_out
                .iter()
                .map(|group| LeftOutJson::new(course, plan, group))
                .collect(),
        })
    }
}

impl<'a> LeftOutJson<'a> {
    fn new(course: &'a Course, plan: &InterviewPlan, group: &LeftOut<'a>) -> Self {
        let exercises = group.exercises.iter();
        let topics = course.topics().iter().filter(|topic| {
            let has = |name: &str| topic.exercises.iter().any(|listed| listed == name);
            let mut chapters = plan.tasks.iter().flat_map(|task| &task.chapters);
            let is_read = chapters.any(|id| topic.sections.iter().any(|it| it.id == *id));
            exercises.clone().any(|exercise| has(&exercise.name))
                && !plan.exercises().any(has)
                && !is_read
        });
        Self {
            reason: group.reason,
            kind: group.kind,
            topics: topics.map(|topic| topic.title.as_str()).collect(),
            minutes: exercises.clone().map(|exercise| exercise.minutes).sum(),
            exercises: exercises.map(|exercise| exercise.name.as_str()).collect(),
        }
    }
}

/// Returns the stages that begin on `date`. A stage that is longer than the plan begins with it.
fn countdown<'a>(guide: &'a Guide, plan: &InterviewPlan, date: Date) -> Vec<&'a Countdown> {
    let left = plan.days_left(date).unsigned_abs();
    let stages = guide.countdowns.iter();
    stages
        .filter(|stage| stage.days == left || (stage.days > left && date == plan.first_day()))
        .collect()
}

/// Describes a task other than a review.
fn describe<'a>(
    course: &'a Course,
    guide: &Guide,
    plan: &InterviewPlan,
    task: &'a Task,
    done: bool,
) -> TaskJson<'a> {
    let name = task.name.as_deref().unwrap_or_default();
    let exercise = task.exercise().and_then(|name| course.exercise(name));
    let exercise_title = course.exercise(name).map_or(name, |it| &it.title);
    let design_title = guide.design(name).map_or(name, |it| &it.title);

    let title = match task.kind {
        TaskKind::MockCoding => "Mock coding interview".into(),
        TaskKind::MockDesign => format!("Mock design interview: {design_title}"),
        TaskKind::CapacitySheet => format!("Capacity sheet: {design_title}"),
        TaskKind::Reading => course
            .section(name)
            .map_or(name, |(_, section)| &section.title)
            .into(),
        TaskKind::Draft => format!("{exercise_title} (write a few)"),
        TaskKind::Rehearsal => {
            let company_advice = guide.emphasis(task.name.as_deref()).map(|it| &it.rehearsal);
            let general_advice = guide.plan.as_ref().map(|plan| &plan.rehearsal);
            company_advice
                .or(general_advice)
                .cloned()
                .unwrap_or_default()
        }
        _ => exercise_title.into(),
    };

    let sections = task.chapters.iter().filter_map(|id| course.section(id));
    let chapters = sections.map(|(_, section)| Chapter {
        section: &section.id,
        title: &section.title,
        minutes: section.minutes,
        read: plan.read.contains(&section.id),
    });

    TaskJson {
        kind: task.kind,
        name: match task.kind {
            TaskKind::Rehearsal => None,
            _ => task.name.as_deref(),
        },
        title,
        difficulty: exercise.map(|exercise| exercise.difficulty.name()),
        minutes: task.minutes,
        chapters: chapters.collect(),
        command: command(plan, task, exercise),
        done,
    }
}

/// Returns the command that starts a task. A rehearsal has none.
fn command(plan: &InterviewPlan, task: &Task, exercise: Option<&Exercise>) -> Option<String> {
    let name = task.name.as_deref().unwrap_or_default();
    let is_practical = exercise.is_some_and(|exercise| exercise.is_practical());

    let arguments = match task.kind {
        TaskKind::Rehearsal => return None,
        TaskKind::MockCoding => match &plan.company {
            Some(company) => format!("mock coding --company {company}"),
            None => "mock coding".into(),
        },
        TaskKind::MockDesign => format!("mock design {name}"),
        TaskKind::CapacitySheet => format!("mock practice {name}"),
        TaskKind::Reading => format!("read {name}"),
        _ if is_practical => "mock coding --practical".into(),
        _ => format!("watch {name}"),
    };
    Some(format!("backlings {arguments}"))
}

/// Describes a review. Unless it is a retry, its exercise is only chosen on the day.
fn review<'a>(context: &'a Context, activity: &Activity, task: &Task) -> TaskJson<'a> {
    let course = &context.course;
    let progress = context.store.progress();
    let retried_exercise = task.name.as_ref().and_then(|name| course.exercise(name));
    let reviewed_exercise = reviewed_for(activity, task).and_then(|name| course.exercise(name));

    let mut exercise = retried_exercise.or(reviewed_exercise);
    if exercise.is_none() && task.date == today() {
        let reviews = Reviews::of(course, progress, activity, task.date);
        let next = reviews.for_task(course, progress, task);
        exercise = next.and_then(|due| course.exercise(due.exercise));
    }

    let title = exercise.map(|it| format!("Solve again: {}", it.title));
    let name = exercise.map(|it| it.name.as_str());
    TaskJson {
        kind: task.kind,
        name,
        title: title.unwrap_or("Solve an earlier problem again".into()),
        difficulty: exercise.map(|exercise| exercise.difficulty.name()),
        minutes: task.minutes,
        chapters: Vec::new(),
        command: Some(format!("backlings review {}", name.unwrap_or("--all"))),
        done: reviewed_exercise.is_some(),
    }
}
