//! Sums up a week or a roadmap that the learner has come to the end of.

use std::cmp::Reverse;

use backlings_base::text::count;
use backlings_course::{Course, Exercise};
use backlings_progress::{Activity, Progress};

use crate::roadmap::outline::{Entry, Unit, outline};
use crate::{Completion, Sequence, State, today};

/// What the learner did in a week, or in their whole roadmap.
#[derive(Clone, Debug, Default)]
pub struct Recap {
    /// The week's number, or `None` for the roadmap.
    pub week: Option<u32>,
    /// The week's theme, or the roadmap's title.
    pub title: String,
    pub steps: Completion,
    /// The names of the exercises that were skipped.
    pub skipped: Vec<String>,
    /// What they built: the projects first, and then the other exercises' titles, longest first. That
    /// leaves out whatever they passed after seeing its solution.
    pub built: Vec<String>,
    /// The project in which they built the most, if there is one.
    pub portfolio: Option<Portfolio>,
    /// The names of the exercises that still have a pending step in it.
    pub pending: Vec<String>,
}

/// A project that is worth exporting, and one of its stages.
#[derive(Clone, Debug)]
pub struct Portfolio {
    pub project: String,
    pub stage: String,
}

impl Recap {
    pub fn of_roadmap(course: &Course, progress: &Progress, activity: &Activity) -> Self {
        let units = outline(course, progress);
        let entries: Vec<_> = units.iter().flat_map(|unit| &unit.entries).collect();
        let roadmap = course.roadmap(progress.roadmap());

        Self {
            title: roadmap.map(|it| it.title.clone()).unwrap_or_default(),
            steps: Sequence::of_roadmap(course, progress).completion(),
            ..Self::of(&entries, None, activity)
        }
    }

    /// Returns the recap of the last week before `week` that has steps, if the learner has reached its end.
    pub(crate) fn of_week_before(
        units: &[Unit<'_>],
        week: u32,
        activity: &Activity,
    ) -> Option<Self> {
        let mut earlier = (1..week).rev();
        let week = earlier.find(|week| !steps_in(units, *week).is_empty())?;
        let has_ended = has_ended(&steps_in(units, week), |entry| entry.state == State::Done);
        has_ended.then(|| Self::of_week(units, week, activity))
    }

    /// Returns the recap of what a pass has just ended, given the progress before and after it. An
    /// interview plan has no weeks.
    pub fn after_pass(
        course: &Course,
        before: &Progress,
        after: &Progress,
        activity: &Activity,
    ) -> Option<Self> {
        if after.active_interview_plan(today()).is_some() {
            return None;
        }

        let units = outline(course, after);
        let entries = || units.iter().flat_map(|unit| &unit.entries);
        let is_done = |entry: &Entry<'_>| entry.state == State::Done;
        let was_done = |entry: &Entry<'_>| entry.step().is_none_or(|step| step.is_done(before));
        let just_passed = Vec::from_iter(entries().filter(|it| is_done(it) && !was_done(it)));

        let is_pending =
            |entry: &Entry<'_>| entry.state == State::Pending && entry.step().is_some();
        if !just_passed.is_empty() && !entries().any(is_pending) {
            return Some(Self::of_roadmap(course, after, activity));
        }

        // A week ends once, so the steps that were left over don't end it again.
        let mut weeks = just_passed.iter().rev().filter_map(|entry| entry.week);
        let week = weeks.find(|week| {
            let steps = steps_in(&units, *week);
            has_ended(&steps, is_done) && !has_ended(&steps, was_done)
        })?;
        Some(Self::of_week(&units, week, activity))
    }

    fn of_week(units: &[Unit<'_>], week: u32, activity: &Activity) -> Self {
        let has_week = |unit: &&Unit<'_>| unit.weeks.as_ref().is_some_and(|it| it.contains(&week));
        let unit = units.iter().find(has_week);
        let entries: Vec<_> = unit
            .iter()
            .flat_map(|unit| &unit.entries)
            .filter(|entry| entry.week == Some(week))
            .collect();

        Self {
            title: unit.map(|it| it.theme.clone()).unwrap_or_default(),
            ..Self::of(&entries, Some(week), activity)
        }
    }

    fn of(entries: &[&Entry<'_>], week: Option<u32>, activity: &Activity) -> Self {
        let exercises_with = |state: State| {
            let entries = entries.iter().filter(|entry| entry.state == state);
            let mut exercises: Vec<_> = entries.filter_map(|entry| entry.exercise()).collect();
            exercises.dedup_by_key(|exercise| &exercise.name);
            exercises
        };
        let pending = exercises_with(State::Pending);
        let skipped = exercises_with(State::Skipped);
        let steps = entries.iter().filter(|entry| entry.counts);

        let mut own_work = exercises_with(State::Done);
        own_work.retain(|exercise| is_own_work(activity, exercise));

        Self {
            week,
            steps: steps.map(|entry| entry.shown_state).collect(),
            skipped: skipped.iter().map(|it| it.name.clone()).collect(),
            portfolio: portfolio(&own_work),
            built: built(entries, own_work, week),
            pending: pending.iter().map(|it| it.name.clone()).collect(),
            ..Self::default()
        }
    }
}

/// Returns the steps of a week that aren't skipped.
fn steps_in<'u, 'c>(units: &'u [Unit<'c>], week: u32) -> Vec<&'u Entry<'c>> {
    let entries = units.iter().flat_map(|unit| &unit.entries);
    entries
        .filter(|entry| entry.week == Some(week) && entry.step().is_some())
        .collect()
}

/// Returns whether the learner has passed a week's last step, and at least half of all its steps.
fn has_ended(steps: &[&Entry<'_>], is_done: impl Fn(&Entry<'_>) -> bool) -> bool {
    let done = steps.iter().filter(|step| is_done(step)).count();
    steps.last().is_some_and(|last| is_done(last)) && 2 * done >= steps.len()
}

/// Returns whether the learner has passed an exercise, or its parts so far, without its solution.
fn is_own_work(activity: &Activity, exercise: &Exercise) -> bool {
    let Some(effort) = activity.exercises.get(&exercise.name) else {
        return true;
    };

    let is_unfinished = effort.rounds.is_empty();
    let has_borrowed_parts = is_unfinished && effort.has_seen_solution_in_open_round();
    !effort.needed_solution() && !has_borrowed_parts
}

/// Returns the project that has the most stages among `exercises`.
fn portfolio(exercises: &[&Exercise]) -> Option<Portfolio> {
    let stages = || exercises.iter().filter(|exercise| exercise.is_stage());
    let stages_in_project = |stage: &Exercise| {
        let is_sibling = |other: &&&Exercise| other.project() == stage.project();
        stages().filter(is_sibling).count()
    };

    let stage = stages().max_by_key(|stage| stages_in_project(stage))?;
    Some(Portfolio {
        project: stage.project()?.into(),
        stage: stage.name.clone(),
    })
}

/// Names the work in `entries`, given the exercises that have passed a step in them.
fn built(entries: &[&Entry<'_>], mut exercises: Vec<&Exercise>, week: Option<u32>) -> Vec<String> {
    let is_finished = |exercise: &Exercise| {
        entries.iter().any(|entry| {
            let Some(step) = entry.step() else {
                return false;
            };
            let is_last = step.part.as_ref().is_none_or(|it| it.number == it.total);
            step.exercise == exercise.name && is_last && entry.state == State::Done
        })
    };

    exercises.sort_by_key(|exercise| Reverse(exercise.minutes));
    let (stages, standalone_exercises): (Vec<_>, Vec<_>) =
        exercises.into_iter().partition(|it| it.is_stage());

    let mut projects: Vec<_> = stages.iter().filter_map(|stage| stage.project()).collect();
    projects.sort_unstable();
    projects.dedup();

    let mut names = Vec::new();
    for project in projects {
        let project_stages: Vec<_> = stages
            .iter()
            .filter(|stage| stage.project() == Some(project))
            .collect();
        let finished_stages: Vec<_> = project_stages
            .iter()
            .filter(|stage| is_finished(stage))
            .collect();
        let summary = match (&finished_stages[..], week) {
            ([], _) => format!("part of {}", project_stages[0].title),
            ([stage], _) => stage.title.clone(),
            (stages, Some(week)) => format!("{} in week {week}", count(stages.len(), "stage")),
            (stages, None) => count(stages.len(), "stage"),
        };
        names.push(format!("The {project} project: {summary}"));
    }

    for exercise in standalone_exercises {
        names.push(if is_finished(exercise) {
            exercise.title.clone()
        } else {
            format!("Part of {}", exercise.title)
        });
    }
    names
}

#[cfg(test)]
#[cfg(unix)]
mod tests {
    use backlings_course::Language::Rust;
    use backlings_progress::Round;
    use jiff::Timestamp;

    use super::*;
    use crate::Step;
    use crate::fixture::{course, learner};

    fn junior() -> Progress {
        let mut progress = learner(&[Rust]);
        progress.set_roadmap("junior");
        progress
    }

    fn steps_of_week(progress: &Progress, week: u32) -> Vec<Step> {
        let units = outline(course(), progress);
        let steps = steps_in(&units, week).into_iter();
        steps.filter_map(|entry| entry.step().cloned()).collect()
    }

    fn pass(progress: &mut Progress, step: &Step) {
        match &step.part {
            Some(part) if part.number < part.total => {
                progress.pass_parts_of(course().exercise(&step.exercise).unwrap(), part.number);
            }
            _ => progress.pass(&step.exercise, Timestamp::UNIX_EPOCH, "ab"),
        }
    }

    fn recap_after(progress: &mut Progress, step: &Step) -> Option<Recap> {
        let before = progress.clone();
        pass(progress, step);
        Recap::after_pass(course(), &before, progress, &Activity::default())
    }

    #[test]
    fn no_week_ends_in_the_middle_of_a_stage() {
        for roadmap in ["junior", "mid", "senior"] {
            let mut progress = junior();
            progress.set_roadmap(roadmap);
            let units = outline(course(), &progress);

            for assignment in units.iter().flat_map(Unit::assignments) {
                if let Some(stage) = assignment.first.exercise().filter(|it| it.is_stage()) {
                    assert_eq!(assignment.parts, None, "{roadmap}: {}", stage.name);
                }
            }
        }
    }

    #[test]
    fn a_week_ends_with_its_last_step_and_not_again_with_what_was_left() {
        let mut progress = junior();
        let mut steps = steps_of_week(&progress, 1);
        let left = steps.remove(steps.iter().position(|it| it.part.is_none()).unwrap());
        let last = steps.pop().unwrap();
        for step in &steps {
            assert!(recap_after(&mut progress, step).is_none(), "{step:?}");
        }

        let recap = recap_after(&mut progress, &last).unwrap();
        assert_eq!(recap.week, Some(1));
        assert_eq!(recap.pending, [left.exercise.as_str()]);

        assert!(recap_after(&mut progress, &left).is_none());
    }

    #[test]
    fn a_count_of_stages_says_which_week_it_covers() {
        let mut progress = junior();
        for step in steps_of_week(&progress, 6) {
            pass(&mut progress, &step);
        }

        let built = Recap::of_week(&outline(course(), &progress), 6, &Activity::default()).built;
        assert!(
            built.iter().any(|it| it.ends_with(" stages in week 6")),
            "{built:?}"
        );
    }

    #[test]
    fn a_pass_with_the_solution_is_not_named_as_built() {
        let mut progress = junior();
        let mut activity = Activity::default();
        for (name, solution) in [("two_sum", false), ("conduit_health", true)] {
            progress.pass(name, Timestamp::UNIX_EPOCH, "ab");
            let effort = activity.exercises.entry(name.into()).or_default();
            effort.rounds.push(Round {
                solution,
                ..Round::default()
            });
        }

        let recap = Recap::of_roadmap(course(), &progress, &activity);
        assert_eq!(recap.built, [&*course().exercise("two_sum").unwrap().title]);
        assert!(recap.portfolio.is_none());
    }

    #[test]
    fn jumping_to_a_weeks_last_step_does_not_end_it() {
        let mut progress = junior();
        let last = steps_of_week(&progress, 1).pop().unwrap();
        assert!(recap_after(&mut progress, &last).is_none());
    }

    #[test]
    fn the_last_pass_ends_the_roadmap_and_skips_are_counted_apart() {
        let mut progress = junior();
        let last = steps_of_week(&progress, 1).remove(0);
        for exercise in course().exercises() {
            progress.set_skipped(&exercise.name, exercise.name != last.exercise);
        }

        let before = progress.clone();
        progress.pass(&last.exercise, Timestamp::UNIX_EPOCH, "ab");
        let recap = Recap::after_pass(course(), &before, &progress, &Activity::default()).unwrap();
        assert_eq!((recap.week, recap.built.len()), (None, 1));
        assert!(recap.skipped.len() > 1);
    }
}
