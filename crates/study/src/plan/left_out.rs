//! Explains which pending exercises a plan leaves out.

use backlings_course::{Course, Exercise, Guide};
use backlings_progress::{InterviewPlan, Progress, TaskKind};
use serde::Serialize;

use super::Ranking;

/// Why exercises aren't in a plan.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Reason {
    /// They would help, but the time went to more valuable ones.
    NoTime,
    /// The learner has marked them as known.
    Skipped,
    /// They would help, but they need Rust, and the learner has chosen another language.
    NeedsRust,
    /// The guide doesn't list them as preparation for this interview.
    OutOfScope,
}

/// Exercises that are left out for the same reason.
pub struct LeftOut<'c> {
    pub reason: Reason,
    /// The kind of task that they would have been, if they were left out for lack of time.
    pub kind: Option<TaskKind>,
    /// The exercises, most valuable first.
    pub exercises: Vec<&'c Exercise>,
}

/// Groups the pending exercises that aren't in the plan by the reason.
pub fn left_out<'c>(
    course: &'c Course,
    progress: &Progress,
    plan: &InterviewPlan,
    guide: &Guide,
) -> Vec<LeftOut<'c>> {
    let ranking = Ranking::of_plan(course, guide, plan, progress);
    let mut rest: Vec<&Exercise> = course.exercises().iter().collect();
    rest.retain(|exercise| {
        let name = &exercise.name;
        !(progress.is_done(name) || plan.includes(name) || course.is_warm_up(exercise))
    });
    let skipped = rest
        .extract_if(.., |exercise| progress.is_skipped(&exercise.name))
        .collect();

    let mut groups = Vec::new();
    let mut add = |reason, kind, exercises| {
        groups.push(LeftOut {
            reason,
            kind,
            exercises,
        })
    };

    for (kind, ranked) in [
        (TaskKind::Coding, ranking.coding),
        (TaskKind::Design, [ranking.design, ranking.sql].concat()),
        (TaskKind::Behavioral, ranking.behavioral),
    ] {
        let exercises = ranked.iter().filter_map(|exercise| {
            let at = rest.iter().position(|other| other.name == exercise.name)?;
            Some(rest.remove(at))
        });
        add(Reason::NoTime, Some(kind), exercises.collect());
    }

    let others = ranking.in_other_languages;
    let needs_rust = |exercise: &&Exercise| others.iter().any(|other| other.name == exercise.name);
    let (in_rust, rest) = rest.into_iter().partition(needs_rust);
    add(Reason::NeedsRust, None, in_rust);
    add(Reason::Skipped, None, skipped);
    add(Reason::OutOfScope, None, rest);

    groups.retain(|group| !group.exercises.is_empty());
    groups
}
