//! The learner's progress on the whole course's interview readiness metrics.

use backlings_course::{Exercise, Guide, Metric};
use backlings_progress::{InterviewPlan, Progress};
use backlings_study::readiness::{self, requirements};
use backlings_study::skills::{Next, Outcome};
use backlings_study::{Sequence, is_for_other_learners, is_optional, today};
use backlings_workspace::Context;

use super::item::{ItemJson, RequiredJson};

/// Returns the learner's progress on each interview readiness metric.
pub(crate) fn readiness<'a>(context: &'a Context, guide: &'a Guide) -> Vec<ItemJson<'a>> {
    let sequence = Sequence::of(&context.course, context.store.progress());
    let metrics = guide.metrics.iter();
    metrics
        .map(|it| measure(context, guide, &sequence, it))
        .collect()
}

/// Measures one metric. It needs each of its required exercises, and a share of all that count for it.
fn measure<'a>(
    context: &'a Context,
    guide: &Guide,
    sequence: &Sequence,
    metric: &'a Metric,
) -> ItemJson<'a> {
    let progress = context.store.progress();
    let mut required = requirements(&context.course, progress, metric);
    let mut exercises = readiness::exercises(&context.course, guide, progress, metric);
    required.retain(|it| !is_for_other_learners(progress, it));
    exercises.retain(|it| !is_for_other_learners(progress, it));

    // Exercises in other languages don't count, but they are still reported.
    let in_any_language = if required.is_empty() {
        exercises.clone()
    } else {
        required.clone()
    };
    let is_out_of_reach = is_out_of_reach(progress, &required, &exercises);
    if !is_out_of_reach {
        required.retain(|it| !is_optional(progress, it));
        exercises.retain(|it| !is_optional(progress, it));
    }

    let plan = limiting_plan(progress, metric, &exercises);
    if let Some(plan) = plan {
        exercises.retain(|it| plan.includes(&it.name) || progress.is_done(&it.name));
    }

    let mut requires = Vec::new();
    for &exercise in &required {
        if exercises.iter().all(|other| other.name != exercise.name) {
            exercises.push(exercise);
        }
        requires.push(RequiredJson {
            exercise: &exercise.name,
            title: &exercise.title,
            stage: exercise.is_stage(),
            done: progress.is_done(&exercise.name),
        });
    }

    let needed = metric.needed(exercises.len()).max(requires.len());
    let mut item = ItemJson::counting(context, &exercises, &in_any_language);
    // Each pending requirement holds one of the needed places, which nothing else can fill.
    let pending_requirements = requires.iter().filter(|required| !required.done).count();
    if pending_requirements > 0 {
        item.done = item.done.min(needed - pending_requirements);
    }

    if item.done < needed && !is_out_of_reach {
        // The other exercises only help while there is a place left for them.
        let has_free_place = item.done + pending_requirements < needed;
        let mut candidates = required;
        if has_free_place {
            candidates.extend(&exercises);
        }
        item.next = next(progress, sequence, &candidates);
    }

    ItemJson {
        requires,
        in_plan: plan.is_some(),
        optional: is_out_of_reach,
        line: &metric.line,
        title: metric.title.as_ref().unwrap_or(&metric.line),
        needed,
        planned: exercises.is_empty(),
        ..item
    }
}

/// Returns the interview plan if it decides which `exercises` count. A plan has time for only some of the
/// problems, so those are the ones to aim for.
fn limiting_plan<'p>(
    progress: &'p Progress,
    metric: &Metric,
    exercises: &[&Exercise],
) -> Option<&'p InterviewPlan> {
    let plan = progress.active_interview_plan(today())?;
    let includes_any = exercises.iter().any(|it| plan.includes(&it.name));
    let is_only_a_count = metric.requires.is_empty() && metric.skills.is_empty();
    (is_only_a_count && includes_any).then_some(plan)
}

/// Returns whether the learner's languages have too little for a metric to mean anything: less than
/// half of what it requires or, if it requires nothing in particular, none of its exercises.
fn is_out_of_reach(progress: &Progress, required: &[&Exercise], found: &[&Exercise]) -> bool {
    if required.is_empty() {
        let is_offered = |it: &&Exercise| progress.languages.version_of(it).is_some();
        let has_optional = found.iter().any(|it| is_optional(progress, it));
        return has_optional && !found.iter().any(is_offered);
    }

    let lacking = required.iter().filter(|it| is_optional(progress, it));
    lacking.count() * 2 > required.len()
}

/// Returns the first candidate to solve. Those on the learner's roadmap or plan take precedence.
fn next(progress: &Progress, sequence: &Sequence, candidates: &[&Exercise]) -> Option<Next> {
    let unsolved = candidates.iter().filter(|it| !progress.is_done(&it.name));
    let exercise = unsolved.min_by_key(|exercise| {
        let name = &exercise.name;
        let is_planned = sequence.contains(name);
        let is_later_stage = if is_planned {
            sequence.blocked_by(name).is_some()
        } else {
            exercise.is_stage()
        };
        let outcome = Outcome::without_pass(progress, exercise);
        (outcome, is_later_stage, !is_planned)
    })?;
    Next::of(exercise, Outcome::without_pass(progress, exercise))
}
