//! Checks the roadmaps' steps, filters and practice goals against the course's exercises.

use std::collections::HashSet;

use crate::{BlockStep, Course, Filter, Practice, Roadmap, names};

impl Course {
    /// Validates the filters and practice goals of all roadmaps and returns a message for each
    /// error.
    pub fn roadmap_errors(&self) -> Vec<String> {
        let mut errors = Vec::new();
        for roadmap in self.roadmaps() {
            errors.extend(self.step_errors(roadmap));
            for block in roadmap.blocks() {
                let place = format!("roadmap \"{}\", weeks \"{}\"", roadmap.name, block.weeks);
                errors.extend(self.filter_errors(&place, &block.exercises));
                for name in block.except.iter().filter(|it| self.exercise(it).is_none()) {
                    errors.push(format!(
                        "{place}, `except`: there is no exercise \"{name}\""
                    ));
                }
                errors.extend(self.practice_errors(&place, &block.practice));
            }
        }
        errors
    }

    /// Returns a warning for each step that names no exercise. The course works without such a step.
    pub fn unknown_steps(&self) -> Vec<String> {
        // A broken exercise has its own report.
        let is_known =
            |name: &&str| self.exercise(name).is_some() || self.broken_exercise(name).is_some();

        let mut warnings = Vec::new();
        for roadmap in self.roadmaps() {
            let steps = roadmap.blocks().flat_map(|block| &block.steps);
            let names = steps.filter_map(BlockStep::exercise);
            for name in names.filter(|name| !is_known(name)) {
                warnings.push(format!(
                    "{}: roadmap \"{}\" leaves out the step \"{name}\", because no topic lists \
                     that exercise{}",
                    self.manifest.place,
                    roadmap.name,
                    names::hint(name, self.exercise_names())
                ));
            }
        }
        warnings
    }

    /// Reports the steps that don't exist, are repeated or come before something they build on.
    fn step_errors(&self, roadmap: &Roadmap) -> Vec<String> {
        let order: Vec<_> = self
            .all_exercises_by_block(&roadmap.name)
            .into_iter()
            .flat_map(|block| block.exercises)
            .collect();
        let position = |name: &str| order.iter().position(|exercise| exercise.name == name);

        let mut errors = Vec::new();
        let mut add = |what| errors.push(format!("roadmap \"{}\": {what}", roadmap.name));

        let mut seen_names = HashSet::new();
        let steps = roadmap.blocks().flat_map(|block| &block.steps);
        for name in steps.filter_map(BlockStep::exercise) {
            let Some(exercise) = self.exercise(name) else {
                let hint = names::hint(name, self.exercise_names());
                add(format!("there is no exercise \"{name}\"{hint}"));
                continue;
            };

            if !seen_names.insert(name) {
                add(format!("\"{name}\" is listed twice; remove one"));
            }

            let mut prerequisites: Vec<&String> = exercise.prerequisites.iter().collect();
            if let Some(stage) = self.previous_stage(exercise) {
                prerequisites.push(&stage.name);
            }
            for prerequisite in prerequisites {
                if position(prerequisite) > position(name) {
                    add(format!(
                        "\"{prerequisite}\" prepares for \"{name}\", so list it earlier"
                    ));
                }
            }
        }
        errors
    }

    pub(crate) fn practice_errors(&self, place: &str, items: &[Practice]) -> Vec<String> {
        let describe = |item: &Practice| {
            let error = self.practice_error(item)?;
            Some(format!("{place}, \"{}\": {error}", item.line))
        };
        items.iter().filter_map(describe).collect()
    }

    /// Validates a practice goal and returns an error message if it is invalid.
    pub(super) fn practice_error(&self, practice: &Practice) -> Option<String> {
        if let Some(filter) = &practice.filter
            && let Err(error) = Filter::from_course_file(filter, self)
        {
            return Some(error.to_string());
        }
        if practice.alternatives.iter().any(Vec::is_empty) {
            return Some("each list in `or` needs at least one exercise".into());
        }
        for name in practice.alternatives.iter().flatten() {
            if self.exercise(name).is_none() {
                return Some(format!("there is no exercise \"{name}\""));
            }
        }

        let existing_count = self.practice(practice).len();
        let required_count = practice.count.unwrap_or(1).max(practice.exercises.len());
        let is_complete = existing_count >= required_count;
        if !is_complete && !practice.planned {
            return Some(format!(
                "only {existing_count} of {required_count} exercises exist; set `planned = true` if \
                 the rest will be added later"
            ));
        }
        if is_complete && practice.planned {
            return Some("all of its exercises exist, so remove `planned`".into());
        }
        None
    }
}
