//! Orders the chosen exercises of one kind the way a teacher would.

use std::collections::HashMap;

use backlings_course::{Course, Difficulty, Exercise, FULL_ROADMAP, Guide, Syllabus};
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
    let sorter = Sorter::new(course, ranked);
    let Some(plan) = &guide.plan else {
        return sorter.in_course_order();
    };

    let ordered = match kind {
        TaskKind::Coding => sorter.by_pattern(guide, &plan.coding),
        TaskKind::Design => sorter.by_section(&plan.design),
        _ => sorter.in_course_order(),
    };

    // Another round's exercise can take hours, which suits neither the first days nor the last.
    let is_round = |exercise: &&Exercise| {
        plan.coding
            .rounds
            .iter()
            .chain(&plan.design.rounds)
            .any(|round| round.contains(&exercise.name))
    };
    let (rounds, mut ordered): (Vec<_>, Vec<_>) = ordered.into_iter().partition(is_round);
    let first_pass_end = (ordered.len() * 2).div_ceil(3);
    ordered.splice(first_pass_end..first_pass_end, rounds);
    ordered
}

struct Sorter<'r, 'c> {
    course: &'c Course,
    /// The exercises to sort, most valuable first.
    ranked: &'r [&'c Exercise],
    /// Each exercise's position in the whole course.
    positions: HashMap<&'c str, usize>,
    /// How many of the ranked exercises are in the first pass.
    first_pass: usize,
}

impl<'r, 'c> Sorter<'r, 'c> {
    fn new(course: &'c Course, ranked: &'r [&'c Exercise]) -> Self {
        let in_order = course.exercises_in_order(FULL_ROADMAP);
        let names = in_order.into_iter().map(|exercise| exercise.name.as_str());
        Self {
            course,
            ranked,
            positions: names.zip(0..).collect(),
            first_pass: (ranked.len() * 2).div_ceil(3),
        }
    }

    fn position(&self, exercise: &Exercise) -> usize {
        let position = self.positions.get(exercise.name.as_str());
        position.copied().unwrap_or(self.positions.len())
    }

    fn rank(&self, exercise: &Exercise) -> usize {
        self.ranked
            .iter()
            .take_while(|other| other.name != exercise.name)
            .count()
    }

    fn in_course_order(&self) -> Vec<&'c Exercise> {
        let mut ordered = self.ranked.to_vec();
        ordered.sort_by_key(|exercise| self.position(exercise));
        ordered
    }

    /// Orders coding problems by pass, then by pattern, and then from easy to hard.
    fn by_pattern(&self, guide: &Guide, coding: &Syllabus) -> Vec<&'c Exercise> {
        let patterns = checklist_items(self.course, guide, coding);
        let groups: Vec<usize> = self
            .ranked
            .iter()
            .map(|exercise| self.group(&patterns, exercise))
            .collect();

        let mut ordered = self.ranked.to_vec();
        ordered.sort_by_cached_key(|exercise| {
            let rank = self.rank(exercise);
            let group = groups[rank];
            let difficulty = exercise.difficulty;

            // An easier problem is a stepping stone, so it never follows a harder one.
            let is_stepping_stone = (0..self.first_pass)
                .any(|index| groups[index] == group && self.ranked[index].difficulty > difficulty);
            let is_essential = coding.exercises.contains(&exercise.name);
            let can_wait = rank >= self.first_pass && !is_stepping_stone && !is_essential;
            let is_in_second_pass = can_wait || difficulty == Difficulty::Hard;

            // Among equals, a classic comes before its variants.
            let is_classic = is_essential || coding.classics.contains(&exercise.name);
            (
                is_in_second_pass,
                group,
                difficulty,
                !is_classic,
                self.position(exercise),
            )
        });
        ordered
    }

    /// Returns the position at which the course introduces the last of a problem's patterns.
    fn group(&self, patterns: &[Vec<&Exercise>], exercise: &Exercise) -> usize {
        patterns
            .iter()
            .filter(|pattern| pattern.iter().any(|other| other.name == exercise.name))
            .filter_map(|pattern| pattern.iter().map(|other| self.position(other)).min())
            .max()
            .unwrap_or_else(|| self.position(exercise))
    }

    /// Orders design exercises by pass, and then as the guide lists their sections.
    fn by_section(&self, design: &Syllabus) -> Vec<&'c Exercise> {
        let essential_ids = &design.sections;

        let mut ordered = self.ranked.to_vec();
        ordered.sort_by_cached_key(|exercise| {
            let section = self.course.section_of(exercise);
            let list_index = essential_ids
                .iter()
                .position(|id| section.is_some_and(|section| section.id == *id));

            // The mock interviews rely on the chapters of the essential sections.
            let first_in_section = section.and_then(|section| section.exercises().next());
            let opens_essential_section =
                list_index.is_some() && first_in_section == Some(&exercise.name);
            let is_in_second_pass =
                self.rank(exercise) >= self.first_pass && !opens_essential_section;
            (
                is_in_second_pass,
                list_index.unwrap_or(essential_ids.len()),
                self.position(exercise),
            )
        });
        ordered
    }
}
