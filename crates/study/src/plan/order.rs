//! Orders the chosen exercises of one kind the way a teacher would.

use std::collections::HashMap;

use backlings_course::{Course, Difficulty, Exercise, FULL_ROADMAP, Guide};
use backlings_progress::TaskKind;

use super::rank::checklist_items;

/// Reorders exercises that are ranked by value. The most valuable two thirds come first, so that a
/// learner who falls behind loses the least. Within each of the two passes, coding problems are
/// grouped by pattern, and system design follows the guide's list of essential sections. Hard
/// problems wait for the second pass.
pub(super) fn teaching_order<'c>(
    course: &'c Course,
    guide: &Guide,
    kind: TaskKind,
    ranked: &[&'c Exercise],
) -> Vec<&'c Exercise> {
    let in_order = course.exercises_in_order(FULL_ROADMAP);
    let names = in_order.iter().map(|exercise| exercise.name.as_str());
    let positions: HashMap<&str, usize> = names.zip(0..).collect();
    let position = |exercise: &Exercise| {
        let found = positions.get(exercise.name.as_str());
        found.copied().unwrap_or(positions.len())
    };
    let first_pass = (ranked.len() * 2).div_ceil(3);
    let mut ordered = ranked.to_vec();
    let rank = |exercise: &Exercise| {
        ranked
            .iter()
            .take_while(|of| of.name != exercise.name)
            .count()
    };
    match (kind, &guide.plan) {
        (TaskKind::Coding, Some(plan)) => {
            let patterns = checklist_items(course, guide, &plan.coding);
            // A problem belongs with the last of its patterns that the course introduces.
            let pattern = |exercise: &&Exercise| {
                let own = patterns.iter();
                let own = own.filter(|pattern| pattern.iter().any(|of| of.name == exercise.name));
                let introduced = own.filter_map(|own| own.iter().map(|of| position(of)).min());
                introduced.max().unwrap_or_else(|| position(exercise))
            };
            let groups: Vec<usize> = ranked.iter().map(pattern).collect();
            ordered.sort_by_cached_key(|exercise| {
                let group = groups[rank(exercise)];
                // An easier problem is a stepping stone, so it never follows a harder one.
                let leads_in = (0..first_pass)
                    .any(|at| groups[at] == group && ranked[at].difficulty > exercise.difficulty);
                let is_essential = plan.coding.exercises.contains(&exercise.name);
                let is_later = rank(exercise) >= first_pass && !leads_in && !is_essential;
                let is_later = is_later || exercise.difficulty == Difficulty::Hard;
                // Among equals, a classic comes before its variants.
                let is_classic = [&plan.coding.exercises, &plan.coding.classics]
                    .iter()
                    .any(|names| names.contains(&exercise.name));
                (
                    is_later,
                    group,
                    exercise.difficulty,
                    !is_classic,
                    position(exercise),
                )
            });
        }
        (TaskKind::Design, Some(plan)) => ordered.sort_by_cached_key(|exercise| {
            let (section, essential) = (course.section_of(exercise), &plan.design.sections);
            let listed = section.and_then(|of| essential.iter().position(|id| *id == of.id));
            // The mock interviews rely on the chapters of the essential sections.
            let opens = section.and_then(|of| of.exercises().next()) == Some(&exercise.name);
            let is_later = rank(exercise) >= first_pass && !(opens && listed.is_some());
            (
                is_later,
                listed.unwrap_or(essential.len()),
                position(exercise),
            )
        }),
        _ => ordered.sort_by_key(|exercise| position(exercise)),
    }
    // Another round's exercise can take hours, which suits neither the first days nor the last.
    let rounds = guide
        .plan
        .iter()
        .flat_map(|it| it.coding.rounds.iter().chain(&it.design.rounds));
    let is_round = |it: &&Exercise| rounds.clone().any(|round| round.contains(&it.name));
    let (others, mut ordered): (Vec<_>, Vec<_>) = ordered.into_iter().partition(is_round);
    let middle = (ordered.len() * 2).div_ceil(3);
    ordered.splice(middle..middle, others);
    ordered
}
