//! The `terms` house rule: chapters define the terms they list, and each roadmap explains a term
//! before a section `needs` it.

use std::collections::{BTreeSet, HashSet};

use backlings_course::{Course, Roadmap, Section, Topic};

use crate::check::finding::{Finding, Rule};

/// Reports terms that a roadmap explains too late, and terms that a chapter lists but doesn't
/// define.
pub fn order(course: &Course) -> Vec<Finding> {
    let mut findings = BTreeSet::new();
    for (topic, section) in course.sections() {
        findings.extend(unexplained(course, topic, section));
    }
    for roadmap in course.roadmaps() {
        findings.extend(roadmap_order(course, roadmap));
    }
    findings.into_iter().collect()
}

/// Checks that each chapter on a roadmap can be reached, and that the terms it needs are explained
/// before it.
fn roadmap_order(course: &Course, roadmap: &Roadmap) -> Vec<Finding> {
    let blocks = course.all_exercises_by_block(&roadmap.name);
    let exercises = blocks.iter().flat_map(|block| &block.exercises);
    let roadmap_exercises: HashSet<&String> = exercises.map(|exercise| &exercise.name).collect();

    let mut findings = Vec::new();
    let mut explained_terms = terms_before(course, roadmap);
    for (topic, section) in roadmap.sections().filter_map(|id| course.section(id)) {
        let path = section.chapter_path(topic);
        let is_reached = section
            .exercises()
            .any(|name| roadmap_exercises.contains(name));
        let relies_on_deeper_exercises = section.core.is_empty() && !is_reading(roadmap, section);
        if relies_on_deeper_exercises && !is_reached {
            let what = format!(
                "no exercise on the \"{}\" roadmap leads to this chapter",
                roadmap.name
            );
            findings.push(Finding::new(Rule::Terms, &path, what));
        }

        for term in &section.needs {
            if !explained_terms.contains(term.as_str()) {
                findings.push(Finding::new(
                    Rule::Terms,
                    &path,
                    not_yet_explained(course, roadmap, term),
                ));
            }
        }
        explained_terms.extend(section.explains.iter().map(String::as_str));
    }
    findings
}

/// Returns whether a chapter stays on the roadmap without an exercise, because it has no optional
/// exercises or the roadmap leaves them out.
fn is_reading(roadmap: &Roadmap, section: &Section) -> bool {
    let mut left_out = roadmap.blocks().flat_map(|block| &block.except);
    section.deeper.is_empty() || left_out.any(|name| section.deeper.contains(name))
}

fn not_yet_explained(course: &Course, roadmap: &Roadmap, term: &str) -> String {
    match course.explaining(term) {
        Some((_, later)) => format!(
            "\"{term}\" is needed here, but the \"{}\" roadmap doesn't explain it \
             until \"{}\"",
            roadmap.name, later.id
        ),
        None => format!("no chapter explains \"{term}\""),
    }
}

/// Returns the terms explained by the roadmaps that this one builds on.
fn terms_before<'t>(course: &'t Course, roadmap: &Roadmap) -> HashSet<&'t str> {
    let Some(before) = course.roadmap(&roadmap.after) else {
        return HashSet::new();
    };
    let mut known = terms_before(course, before);
    for (_, section) in before.sections().filter_map(|id| course.section(id)) {
        known.extend(section.explains.iter().map(String::as_str));
    }
    known
}

/// Reports the terms in `explains` that the chapter doesn't define in bold.
fn unexplained(course: &Course, topic: &Topic, section: &Section) -> Vec<Finding> {
    let Ok(Some(chapter)) = course.chapter(topic, section) else {
        return Vec::new();
    };
    let terms = section.definitions(&chapter).into_iter();
    terms
        .filter(|(_, definition)| definition.is_none())
        .map(|(term, _)| {
            let what = format!(
                "the chapter never defines \"{term}\": put the term in bold where it is defined"
            );
            Finding::new(Rule::Terms, section.chapter_path(topic), what)
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn official_course_explains_terms_before_using_them() {
        let found = order(&Course::in_repository());
        let found = found
            .iter()
            .map(|found| format!("{}: {}", found.place, found.what));
        assert_eq!(found.collect::<Vec<_>>(), [""; 0]);
    }
}
