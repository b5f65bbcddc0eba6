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
    let mut ungrouped: Vec<&Exercise> = course.exercises().iter().collect();
    ungrouped.retain(|exercise| {
        let name = &exercise.name;
        !(progress.is_done(name) || plan.includes(name) || course.is_warm_up(exercise))
    });
    let skipped = ungrouped
        .extract_if(.., |exercise| progress.is_skipped(&exercise.name))
        .collect();

    let mut groups = Vec::new();
    let mut add_group = |reason, kind, exercises| {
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
        let mut exercises = Vec::new();
        for exercise in ranked {
            if let Some(index) = ungrouped
                .iter()
                .position(|other| other.name == exercise.name)
            {
                exercises.push(ungrouped.remove(index));
            }
        }
        add_group(Reason::NoTime, Some(kind), exercises);
    }

    let in_other_languages = ranking.in_other_languages;
    let needs_rust = |exercise: &&Exercise| {
        in_other_languages
            .iter()
            .any(|other| other.name == exercise.name)
    };
    let (in_rust, out_of_scope) = ungrouped.into_iter().partition(needs_rust);
    add_group(Reason::NeedsRust, None, in_rust);
    add_group(Reason::Skipped, None, skipped);
    add_group(Reason::OutOfScope, None, out_of_scope);

    groups.retain(|group| !group.exercises.is_empty());
    groups
}
