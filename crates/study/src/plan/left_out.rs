//! Explains which pending exercises a plan leaves out.

use backlings_course::{Course, Exercise};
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
    ranking: &Ranking<'c>,
) -> Vec<LeftOut<'c>> {
    let mut rest: Vec<&Exercise> = course.exercises().iter().collect();
    rest.retain(|exercise| {
        let name = &exercise.name;
        !(progress.is_done(name) || plan.includes(name) || course.is_warm_up(exercise))
    });
    let (skipped, mut rest): (Vec<_>, Vec<_>) = rest
        .into_iter()
        .partition(|exercise| progress.is_skipped(&exercise.name));
    let mut groups = Vec::new();
    for (kind, ranked) in ranking.lists() {
        let exercises = ranked.iter().filter_map(|exercise| {
            let at = rest.iter().position(|other| other.name == exercise.name)?;
            Some(rest.remove(at))
        });
        groups.push(LeftOut {
            reason: Reason::NoTime,
            kind: Some(kind),
            exercises: exercises.collect(),
        });
    }
    let needs_rust = |it: &&Exercise| {
        ranking
            .in_other_languages
            .iter()
            .any(|other| other.name == it.name)
    };
    let (in_rust, rest) = rest.into_iter().partition(needs_rust);
    for (reason, exercises) in [
        (Reason::NeedsRust, in_rust),
        (Reason::Skipped, skipped),
        (Reason::OutOfScope, rest),
    ] {
        groups.push(LeftOut {
            reason,
            kind: None,
            exercises,
        });
    }
    groups.retain(|group| !group.exercises.is_empty());
    groups
}
