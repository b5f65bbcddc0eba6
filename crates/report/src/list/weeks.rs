//! Lists the learner's roadmap by week.

use std::collections::HashSet;

use backlings_base::text::{count, first_few};
use backlings_course::{Exercise, Filter};
use backlings_judge::needs::missing_software;
use backlings_study::outline::{Content, Entry, Unit, outline};
use backlings_study::reading::steps;
use backlings_study::{Sequence, offered_roadmaps, roadmap_exercises, today};
use backlings_ui::{agenda, output};

use super::search::summary;
use super::{Learner, Listing, MISSING_SERVER, MOCK_INTERVIEW, Portion};

const OUTSIDE: &str = "Outside your roadmap";

/// Lists the roadmap, and whatever the learner has passed, skipped or started outside it. Returns `None` if the roadmap has no weeks.
pub(super) fn by_week(learner: &Learner<'_>) -> Option<Vec<String>> {
    let course = learner.course;
    let progress = learner.progress;
    let units = outline(course, progress);
    if units.iter().all(|unit| unit.weeks.is_none()) {
        return None;
    }

    // The other chapters are offered along with their exercises.
    let blocks = steps(course, progress, learner.roadmap);
    let standalone_chapters: HashSet<&str> = blocks
        .iter()
        .flat_map(|block| &block.steps)
        .filter_map(|step| step.reading())
        .map(|section| section.id.as_str())
        .collect();

    let mut listing = Listing::new(learner);
    let mock_problems = &learner.mock_problems;
    for exercise in mock_problems
        .iter()
        .filter_map(|name| course.exercise(name))
    {
        listing.exercise(MOCK_INTERVIEW, exercise);
    }

    listing.weeks(&units, |entry| match &entry.content {
        Content::Chapter(section) => standalone_chapters.contains(section.id.as_str()),
        Content::Step(exercise, _) => !mock_problems.contains(&exercise.name),
    });

    let roadmap = roadmap_exercises(course, progress);
    for exercise in course.exercises() {
        let name = &exercise.name;
        let is_started = learner.unfinished.iter().any(|it| it.name == *name);
        let is_touched = is_started || progress.is_done(name) || progress.is_skipped(name);
        let is_listed = mock_problems.contains(name) || roadmap.iter().any(|it| it.name == *name);
        if is_touched && !is_listed {
            listing.exercise(OUTSIDE, exercise);
        }
    }

    let mut lines = listing.lines();
    let notes = if learner.has_workspace {
        let has_reading = !standalone_chapters.is_empty();
        notes(&listing, has_reading)
    } else {
        preview_notes(learner)
    };
    for note in notes {
        lines.extend(output::paragraph(&note));
    }
    Some(lines)
}

/// Lists `selected`, which is the result of a `filter` that has `week=` or `status=started`.
pub(super) fn filtered_by_week(
    learner: &Learner<'_>,
    filter: &Filter,
    selected: &[&Exercise],
) -> Vec<String> {
    let units = outline(learner.course, learner.progress);
    let unsolved = &learner.mock_problems;
    let (mock_problems, regular_exercises): (Vec<&Exercise>, Vec<&Exercise>) =
        selected.iter().partition(|it| unsolved.contains(&it.name));

    let mut listing = Listing::new(learner);
    for exercise in mock_problems {
        listing.exercise(MOCK_INTERVIEW, exercise);
    }

    let is_exercise = |entry: &Entry<'_>, exercise: &Exercise| {
        entry.exercise().is_some_and(|it| it.name == exercise.name)
    };
    listing.weeks(&units, |entry| {
        let is_selected = regular_exercises
            .iter()
            .any(|exercise| is_exercise(entry, exercise));
        is_selected && entry.week.is_none_or(|week| filter.allows_week(week))
    });

    for exercise in &regular_exercises {
        let mut entries = units.iter().flat_map(|unit| &unit.entries);
        let is_on_roadmap = entries.any(|entry| is_exercise(entry, exercise));
        if !is_on_roadmap {
            listing.exercise(OUTSIDE, exercise);
        }
    }

    let mut lines = if selected.is_empty() {
        Vec::new()
    } else {
        listing.lines()
    };
    lines.extend(summary(&listing, selected));
    if filter.asks_for_started() && !selected.is_empty() {
        let advice =
            "Continue one with `backlings watch NAME`, or drop it with `backlings skip NAME`.";
        lines.extend(output::paragraph(advice));
    }
    lines
}

impl Listing<'_> {
    /// Adds the entries that `is_shown` accepts, under their weeks. An exercise whose parts span several
    /// weeks has a row in each.
    fn weeks(&mut self, units: &[Unit<'_>], is_shown: impl Fn(&Entry<'_>) -> bool) {
        for unit in units {
            for assignment in unit.assignments() {
                let first = assignment.first;
                if !is_shown(first) {
                    continue;
                }

                let heading = match first.week {
                    Some(week) => unit.week_heading(week),
                    None => unit.heading(),
                };
                match &first.content {
                    Content::Chapter(section) => self.chapter(&heading, section),
                    Content::Step(exercise, _) => match Portion::of(&assignment) {
                        Some(portion) => self.portion(&heading, exercise, &portion),
                        None => self.exercise(&heading, exercise),
                    },
                }
            }
        }
    }
}

/// Returns the paragraphs below the list: where the learner is, and what else they can do.
fn notes(listing: &Listing<'_>, has_reading: bool) -> Vec<String> {
    let learner = listing.learner;
    let course = learner.course;
    let progress = learner.progress;

    let steps = Sequence::of_roadmap(course, progress).completion();
    let current = listing.current.map(|name| format!(" You're on {name}."));
    let mut notes = vec![format!(
        "The {} roadmap: {steps}.{}",
        learner.roadmap,
        current.unwrap_or_default()
    )];

    let unfinished: Vec<_> = learner.unfinished.iter().map(agenda::unfinished).collect();
    if !unfinished.is_empty() {
        notes.push(format!("Unfinished: {}.", first_few(&unfinished)));
    }
    if progress.active_interview_plan(today()).is_some() {
        notes.push("Your interview plan comes first, and `backlings plan` shows it.".into());
    }
    if has_reading {
        notes.push("Open a chapter with `backlings read NAME`.".into());
    }
    let exercises = roadmap_exercises(course, progress);
    if exercises.iter().any(|it| missing_software(it).is_some()) {
        notes.push(MISSING_SERVER.into());
    }

    notes.push(
        "Filter with `week=N` or `status=started`. `backlings list --all` adds the rest.".into(),
    );
    notes
}

/// Returns the paragraphs below the list for someone who hasn't chosen a roadmap yet.
fn preview_notes(learner: &Learner<'_>) -> Vec<String> {
    let exercises = roadmap_exercises(learner.course, learner.progress);
    let steps = Sequence::of_roadmap(learner.course, learner.progress).completion();
    let mut notes = vec![format!(
        "The {} roadmap has {}.",
        learner.roadmap,
        count(steps.total, "step")
    )];

    if exercises.iter().any(|it| missing_software(it).is_some()) {
        notes.push(MISSING_SERVER.into());
    }

    let others: Vec<String> = offered_roadmaps(learner.course)
        .iter()
        .filter(|roadmap| roadmap.name != learner.roadmap)
        .map(|roadmap| format!("`roadmap={}`", roadmap.name))
        .collect();
    notes.push(format!("Filter with {} or `week=N`.", others.join(", ")));
    notes
}
