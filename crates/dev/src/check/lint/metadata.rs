//! Validates `exercise.toml`, `info.toml` and `guide.toml`.

use backlings_course::{COMPANIES, Course, Exercise, FULL_ROADMAP, HouseRule, names};
use backlings_study::interview::design::Material;

use super::words::word_count;
use crate::check::finding::{Finding, Rule};

const MIN_HINT_WORDS: usize = 8;

/// Checks the roadmaps and the guide for invalid filters, unknown names and items without
/// exercises.
pub fn roadmaps(course: &Course) -> Vec<Finding> {
    let of = |file: &str, errors: Vec<String>| {
        let path = course.bundle().locate(file);
        Rule::Metadata.findings(path.as_deref().unwrap_or(file), errors)
    };
    let mut found = of("info.toml", course.roadmap_errors());
    found.extend(of("guide.toml", course.guide_errors()));
    found.extend(of("guide.toml", Material::errors(course)));
    found.extend(of("placement.toml", course.placement_errors()));
    found.extend(of("info.toml", course.synonym_errors()));
    found.extend(of("guide.toml", course.renamed_term_errors()));
    found
}

/// Validates an exercise's `exercise.toml`.
pub fn exercise(course: &Course, exercise: &Exercise) -> Vec<Finding> {
    let shared = format!("{}/exercise.toml", exercise.shared_dir());
    let own = format!("{}/exercise.toml", exercise.dir());

    let mut found = Vec::new();
    for finding in Rule::Metadata.findings(&shared, by_house_rules(exercise)) {
        found.push(finding.under(HouseRule::Metadata));
    }
    found.extend(Rule::Metadata.findings(&shared, structure(course, exercise)));
    found.extend(Rule::Metadata.findings(&own, parts_and_rules(course, exercise)));
    found.extend(Rule::Hints.findings(&own, hints(exercise)));
    found
}

fn structure(course: &Course, exercise: &Exercise) -> Vec<String> {
    let mut errors = Vec::new();
    for needed in &exercise.prerequisites {
        if let Some(problem) = prerequisite_problem(course, exercise, needed) {
            errors.push(format!("the prerequisite \"{needed}\" {problem}"));
        }
    }

    for error in exercise.complexity.iter().flat_map(|table| table.errors()) {
        errors.push(format!("in `[complexity]`, {error}"));
    }

    for mutant in &exercise.equivalent_mutants {
        if mutant.mutant.trim().is_empty() || mutant.reason.trim().is_empty() {
            errors
                .push("each entry in `equivalent_mutants` needs a `mutant` and a `reason`".into());
        }
    }
    errors
}

/// A prerequisite must come first, either in `info.toml` or on the full roadmap.
fn prerequisite_problem(
    course: &Course,
    exercise: &Exercise,
    needed: &str,
) -> Option<&'static str> {
    let position = |name: &str| {
        course
            .exercises()
            .iter()
            .position(|other| other.name == name)
    };
    if position(needed).is_none() {
        return Some("does not exist");
    }
    if position(needed) < position(&exercise.name) {
        return None;
    }

    let is_taught_first = course
        .exercises_in_order(FULL_ROADMAP)
        .into_iter()
        .take_while(|other| other.name != exercise.name)
        .any(|earlier| earlier.name == needed);
    if is_taught_first {
        return None;
    }
    Some("comes later in info.toml")
}

/// Checks that the parts and `[rules]` name existing tests, and rules that the statement has.
fn parts_and_rules(course: &Course, exercise: &Exercise) -> Vec<String> {
    let tests = course.apparent_tests(exercise).unwrap_or_default();
    let has_regression_tests = !course.regression_stages(exercise).is_empty();
    let mut errors = exercise.parts.errors(&tests, has_regression_tests);
    errors.extend(exercise.parts.minutes_error(exercise.minutes));

    let statement = course.problem_markdown(exercise).unwrap_or_default();
    errors.extend(exercise.part_text_errors(&statement));

    let is_missing = |rule: &&u32| !statement.contains(&format!("\n{rule}. "));
    for (test, rules) in &exercise.rules {
        if !tests.contains(test) {
            errors.push(format!("`[rules]` names {test}, but there is no such test"));
        } else if let Some(rule) = rules.iter().find(is_missing) {
            errors.push(format!(
                "`[rules]` has {rule} for {test}, but the statement has no such rule"
            ));
        }
    }
    errors
}

fn by_house_rules(exercise: &Exercise) -> Vec<String> {
    let mut errors = Vec::new();
    if exercise.title.trim().is_empty() || exercise.title.chars().count() > 80 {
        errors.push("`title` must be 1 to 80 characters long".into());
    }
    for (name, values) in [
        ("concepts", &exercise.concepts),
        ("covers", &exercise.covers),
    ] {
        if values.is_empty() || values.iter().any(|value| value.trim().is_empty()) {
            errors.push(format!(
                "`{name}` must have at least one entry, and no entry may be empty"
            ));
        }
    }

    for company in &exercise.companies {
        if !COMPANIES.contains(&company.as_str()) {
            let hint = names::suggestion(company, COMPANIES)
                .unwrap_or_else(|| format!("expected one of: {}", COMPANIES.join(", ")));
            errors.push(format!("unknown company \"{company}\"; {hint}"));
        }
    }

    let per_part = if exercise.edits_project() { 240 } else { 120 };
    let longest = per_part * exercise.parts.len().max(1);
    if !(2..=longest).contains(&(exercise.minutes as usize)) {
        errors.push(format!(
            "`minutes` must be between 2 and {longest}, found {}",
            exercise.minutes
        ));
    }
    errors
}

fn hints(exercise: &Exercise) -> Vec<String> {
    let mut errors = Vec::new();
    let (fewest, most) = if exercise.is_incident() {
        (3, 5)
    } else {
        (2, 4)
    };
    let hints = exercise.hints.len();
    let are_by_part = exercise.hints.iter().any(|hint| !hint.parts.is_empty());
    let most = if are_by_part {
        most * exercise.parts.len()
    } else {
        most
    };
    if !(fewest..=most).contains(&hints) {
        errors.push(format!("expected {fewest} to {most} hints, found {hints}"));
    }

    for (hint, number) in exercise.hints.iter().zip(1..) {
        let word_count = word_count(&hint.text_in(None));
        if word_count < MIN_HINT_WORDS {
            errors.push(
                format!(
                    "hint {number} is too short: expected at least {MIN_HINT_WORDS} words, found {word_count}"
                ),
            );
        }
    }
    errors
}
