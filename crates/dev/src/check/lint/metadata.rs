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
    let mut findings = of("info.toml", course.roadmap_errors());
    findings.extend(of("guide.toml", course.guide_errors()));
    findings.extend(of("guide.toml", Material::errors(course)));
    findings.extend(of("placement.toml", course.placement_errors()));
    findings.extend(of("info.toml", course.synonym_errors()));
    findings.extend(of("guide.toml", course.renamed_term_errors()));
    findings
}

/// Validates an exercise's `exercise.toml`.
pub fn exercise(course: &Course, exercise: &Exercise) -> Vec<Finding> {
    let shared = format!("{}/exercise.toml", exercise.shared_dir());
    let own = format!("{}/exercise.toml", exercise.dir());

    let mut findings = Vec::new();
    for finding in Rule::Metadata.findings(&shared, house_rule_errors(exercise)) {
        findings.push(finding.under(HouseRule::Metadata));
    }
    findings.extend(Rule::Metadata.findings(&shared, structure(course, exercise)));
    findings.extend(Rule::Metadata.findings(&own, parts_and_rules(course, exercise)));
    findings.extend(Rule::Hints.findings(&own, hints(exercise)));
    findings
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
    prerequisite: &str,
) -> Option<&'static str> {
    let position = |name: &str| {
        course
            .exercises()
            .iter()
            .position(|candidate| candidate.name == name)
    };
    if position(prerequisite).is_none() {
        return Some("does not exist");
    }
    if position(prerequisite) < position(&exercise.name) {
        return None;
    }

    let is_taught_first = course
        .exercises_in_order(FULL_ROADMAP)
        .into_iter()
        .take_while(|candidate| candidate.name != exercise.name)
        .any(|earlier| earlier.name == prerequisite);
    if is_taught_first {
        return None;
    }
    Some("comes later in info.toml")
}

/// Checks that the parts and `[rules]` name existing tests, rules and headings.
fn parts_and_rules(course: &Course, exercise: &Exercise) -> Vec<String> {
    let tests = course.apparent_tests(exercise).unwrap_or_default();
    let has_regression_tests = !course.regression_stages(exercise).is_empty();
    let mut errors = exercise.parts.errors(&tests, has_regression_tests);
    errors.extend(exercise.parts.minutes_error(exercise.minutes));
    errors.extend(course.chapter_section_errors(exercise));

    let statement = course.problem_markdown(exercise).unwrap_or_default();
    errors.extend(exercise.part_text_errors(&statement));

    for (part, number) in exercise.parts.iter().zip(1..) {
        let has_no_code = || {
            course
                .solution_of_part(exercise, part)
                .is_ok_and(|it| it.is_empty())
        };
        if !part.steps.is_empty() && has_no_code() {
            errors.push(format!(
                "the `steps` of part {number} must be in functions or queries that both the stub and \
                 the solution have"
            ));
        }
    }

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

/// Checks the title, the tags and the time estimate against the house rules.
fn house_rule_errors(exercise: &Exercise) -> Vec<String> {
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

    let max_minutes_per_part = if exercise.edits_project() { 240 } else { 120 };
    let max_minutes = max_minutes_per_part * exercise.parts.len().max(1);
    if !(2..=max_minutes).contains(&(exercise.minutes as usize)) {
        errors.push(format!(
            "`minutes` must be between 2 and {max_minutes}, found {}",
            exercise.minutes
        ));
    }
    errors
}

/// Checks the number of hints and the length of each.
fn hints(exercise: &Exercise) -> Vec<String> {
    let mut errors = Vec::new();
    let (min_hints, max_per_part) = if exercise.is_incident() {
        (3, 5)
    } else {
        (2, 4)
    };
    let has_hints_by_part = exercise.hints.iter().any(|hint| !hint.parts.is_empty());
    let max_hints = if has_hints_by_part {
        max_per_part * exercise.parts.len()
    } else {
        max_per_part
    };

    let count = exercise.hints.len();
    if !(min_hints..=max_hints).contains(&count) {
        errors.push(format!(
            "expected {min_hints} to {max_hints} hints, found {count}"
        ));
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
