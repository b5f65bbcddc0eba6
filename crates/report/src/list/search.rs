//! Lists the exercises that match some filters, by chapter or by their value for a company.

use std::collections::HashMap;

use backlings_base::text::{self, count};
use backlings_course::{Course, Exercise, Language, Level};
use backlings_judge::needs::missing_software;
use backlings_study::plan::rank;
use backlings_study::{Completion, Optional, Sequence, today, why_optional};
use backlings_ui::{Style, Tone, output};

use super::{Learner, Listing, MISSING_SERVER, MOCK_INTERVIEW};

/// The heading for exercises that fit a company but aren't interview preparation.
const UNRANKED: &str = "Beyond the interview";

/// Renders `selected`, which is the result of `filters`.
pub(super) fn search_results(
    learner: &Learner<'_>,
    filters: &[String],
    mut selected: Vec<&Exercise>,
) -> anyhow::Result<Vec<String>> {
    let company_headings = rank_for_company(learner, filters, &mut selected)?;
    // The unsolved problems of a mock interview come first.
    let mock_problems = &learner.mock_problems;
    selected.sort_by_key(|exercise| !mock_problems.contains(&exercise.name));

    let mut listing = Listing::new(learner);
    for exercise in &selected {
        let heading = if mock_problems.contains(&exercise.name) {
            MOCK_INTERVIEW
        } else if let Some(company_headings) = &company_headings {
            company_headings.get(&*exercise.name).unwrap_or(&UNRANKED)
        } else {
            learner.course.subject_of(exercise)
        };
        listing.exercise(heading, exercise);
    }

    let mut lines = emphasis(learner.course, filters, &listing.style)?;
    lines.extend(listing.lines());
    if filters.is_empty() {
        lines.extend(course_summary(learner, &selected));
    } else {
        lines.extend(summary(&listing, &selected));
    }
    if company_headings.is_some() {
        let note = "These exercises fit the company's emphasis, which doesn't mean that it asks \
                    these questions. `backlings plan` picks the ones that you have time for.";
        lines.extend(text::wrap(note, output::page(), "", ""));
    }
    Ok(lines)
}

/// Ends a list of the whole course with the roadmap's count, because a second total would be mistaken for it.
fn course_summary(learner: &Learner<'_>, exercises: &[&Exercise]) -> Vec<String> {
    let completion = Sequence::of_roadmap(learner.course, learner.progress).completion();

    let mut lines = output::paragraph(&format!("Your roadmap: {completion}."));
    lines.extend(missing_server_note(learner, exercises));
    lines
}

/// Counts the steps of the exercises that a filter has selected, as the roadmap's total does.
pub(super) fn summary(listing: &Listing<'_>, selected: &[&Exercise]) -> Vec<String> {
    let learner = listing.learner;
    let progress = learner.progress;

    let (warm_up, counted): (Vec<&Exercise>, Vec<&Exercise>) =
        selected.iter().partition(|exercise| {
            learner.course.is_warm_up(exercise) && why_optional(progress, exercise).is_none()
        });

    let steps =
        Completion::of_selection(progress.roadmap(), progress, &counted, &learner.passed_over);
    let mut summary = format!("In this list: {steps}");
    let is_selected = |name: &str| selected.iter().any(|it| it.name == name);
    let started = learner
        .unfinished
        .iter()
        .filter(|unfinished| is_selected(&unfinished.name))
        .count();
    if started > 0 {
        summary += &format!(", {} started", count(started, "exercise"));
    }

    let optional_because = |reason| -> Vec<&Exercise> {
        selected
            .iter()
            .copied()
            .filter(|exercise| why_optional(progress, exercise) == Some(reason))
            .collect()
    };

    let mut left_out = Vec::new();
    if !warm_up.is_empty() {
        left_out.push(count(warm_up.len(), "warm-up exercise"));
    }
    let extra_stages = optional_because(Optional::ExtraStage);
    if !extra_stages.is_empty() {
        left_out.push(count(extra_stages.len(), "optional stage"));
    }
    let optional = optional_because(Optional::OtherLanguage);
    if !optional.is_empty() {
        let exercises = count(optional.len(), "optional exercise");
        let languages = crate::language::offered_in(&optional);
        left_out.push(format!("{exercises} (in {languages})"));
    }
    if !left_out.is_empty() {
        summary += &format!(". Not counted: {}", left_out.join(", "));
    }

    let mut lines = output::paragraph(&format!("{summary}."));
    lines.extend(missing_server_note(learner, selected));
    lines
}

fn missing_server_note(learner: &Learner<'_>, exercises: &[&Exercise]) -> Vec<String> {
    let is_required = |exercise| why_optional(learner.progress, exercise).is_none();
    if exercises
        .iter()
        .any(|it| is_required(it) && missing_software(it).is_some())
    {
        return text::wrap(MISSING_SERVER, output::page(), "", "");
    }
    Vec::new()
}

/// If the filters name one company, sorts the exercises by their value for its interviews and
/// returns the heading for each ranked exercise.
fn rank_for_company<'c>(
    learner: &Learner<'c>,
    filters: &[String],
    exercises: &mut [&Exercise],
) -> anyhow::Result<Option<HashMap<&'c str, &'static str>>> {
    let [company] = &companies(filters)[..] else {
        return Ok(None);
    };
    let guide = learner.course.guide()?;
    if guide.plan.is_none() {
        return Ok(None);
    }

    let level = match learner.progress.active_interview_plan(today()) {
        Some(plan) => plan.level,
        None => Level::of_roadmap(learner.roadmap),
    };
    let ranking = rank(
        learner.course,
        &guide,
        level,
        Some(company),
        &learner.progress.languages,
        &Language::KNOWN,
    );

    let lists = [
        ("Coding, most valuable first", &ranking.coding),
        ("System design, most valuable first", &ranking.design),
        ("Behavioral", &ranking.behavioral),
    ];
    let mut ranked = Vec::new();
    for (heading, list) in lists {
        ranked.extend(
            list.iter()
                .map(|exercise| (exercise.name.as_str(), heading)),
        );
    }

    exercises.sort_by_cached_key(|exercise| {
        let position = ranked.iter().position(|(name, _)| *name == exercise.name);
        position.unwrap_or(ranked.len())
    });
    Ok(Some(ranked.into_iter().collect()))
}

/// Returns the names in the `company=` filters.
fn companies(filters: &[String]) -> Vec<String> {
    let lists = filters.iter().filter_map(|of| of.strip_prefix("company="));
    let names = lists.flat_map(|names| names.split(','));
    names.map(|name| name.trim().to_lowercase()).collect()
}

/// Describes what each company named in a `company=` filter emphasizes in interviews.
fn emphasis(course: &Course, filters: &[String], style: &Style) -> anyhow::Result<Vec<String>> {
    let companies = companies(filters);
    if companies.is_empty() {
        return Ok(Vec::new());
    }
    let guide = course.guide()?;
    let mut lines = Vec::new();
    for company in companies.iter().filter_map(|name| guide.company(name)) {
        let label = format!("{}: ", company.name);
        lines.extend(text::wrap(
            &company.emphasis.join(", "),
            output::page(),
            &style.strong(Tone::Info, label),
            "  ",
        ));
    }
    if !lines.is_empty() {
        lines.push(String::new());
    }
    Ok(lines)
}
