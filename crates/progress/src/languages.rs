//! The programming languages that the learner has chosen.

use std::collections::BTreeMap;

use backlings_course::{Exercise, Language, Runner};
use serde::{Deserialize, Serialize};

/// The learner's languages. Releases up to 0.12 don't know `order`, so the other keys are kept
/// up to date for them.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Languages {
    /// The languages that the learner has chosen, starting with the one they prefer.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    order: Vec<Language>,
    /// The language of the coding problems, if the learner has chosen one.
    #[serde(skip_serializing_if = "Option::is_none")]
    problems: Option<Language>,
    /// The language of the projects' starters, if the learner has chosen one.
    #[serde(skip_serializing_if = "Option::is_none")]
    project: Option<Language>,
    /// Whether a learner whose coding problems aren't in Rust does the exercises that only exist in
    /// Rust. It is unset until backlings has looked for their work on those.
    #[serde(skip_serializing_if = "Option::is_none")]
    rust_exercises: Option<bool>,
    /// Whether the learner has chosen Go since it got coding exercises. In releases up to 0.12,
    /// choosing it only applied to the projects.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    go_exercises: bool,
    /// The exercises that were switched individually, keyed by name.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    exercises: BTreeMap<String, Language>,
}

impl Languages {
    /// Returns the languages that the learner accepts, starting with the one they prefer. The list is
    /// never empty.
    pub fn accepted(&self) -> Vec<Language> {
        let mut accepted = self.chosen();
        if self.rust_exercises != Some(false) && !accepted.contains(&Language::Rust) {
            accepted.push(Language::Rust);
        }
        accepted
    }

    /// Returns the stored order, or derives it from the keys of an earlier release.
    fn chosen(&self) -> Vec<Language> {
        if !self.order.is_empty() {
            return self.order.clone();
        }
        // Those releases had exercises in Rust and Python, so a learner who chose one of them only
        // for the projects has declined it for the exercises.
        let first = self
            .project
            .filter(|it| !matches!(it, Language::Rust | Language::Python));
        let mut order = Vec::from_iter(first);
        order.push(self.problems.unwrap_or_default());
        order.dedup();
        order
    }

    /// Returns whether the exercises in `language` are part of the learner's roadmap.
    pub fn accepts(&self, language: Language) -> bool {
        language == Language::Any || self.accepted().contains(&language)
    }

    /// Returns the language that the learner prefers.
    pub fn first(&self) -> Language {
        self.chosen()[0]
    }

    /// Returns the language of the coding problems: the first one that they can be in. A learner who
    /// accepts no such language gets their first.
    pub fn problems(&self) -> Language {
        Language::for_problems(&self.accepted()).unwrap_or(self.first())
    }

    /// Returns the languages of plans and mock interviews, which end with that of the
    /// [problems](Self::problems). Nobody interviews in a language that they only fall back on.
    pub fn for_interviews(&self) -> Vec<Language> {
        let problems = self.problems();
        let before = self.accepted().into_iter().take_while(|it| *it != problems);
        before.chain([problems]).collect()
    }

    /// Returns the language of the projects' starters, if the learner has chosen one.
    pub fn project(&self) -> Option<Language> {
        self.project
    }

    /// Returns the learner's version of an exercise, or `None` if they accept none.
    pub fn version_of(&self, exercise: &Exercise) -> Option<Language> {
        let own = self
            .switched(&exercise.name)
            .filter(|it| exercise.has_version(*it));
        own.or_else(|| self.pick_version(exercise, &self.accepted()))
    }

    /// Like [`Exercise::pick_version`], but passes over a version that is [held back](Self::holds_back).
    pub fn pick_version(&self, exercise: &Exercise, accepted: &[Language]) -> Option<Language> {
        let mut accepted = accepted.to_vec();
        if self.holds_back(exercise) {
            accepted.retain(|it| *it != Language::Go);
        }
        exercise.pick_version(&accepted)
    }

    /// Returns whether an exercise has a Go version that this Go learner has yet to switch to.
    pub fn holds_back(&self, exercise: &Exercise) -> bool {
        !self.go_exercises
            && exercise.versions().any(|it| it.runner() == Runner::Go)
            && self.accepts(Language::Go)
    }

    /// Switches to the Go versions that were [held back](Self::holds_back).
    pub fn accept_go_exercises(&mut self) {
        self.go_exercises = true;
    }

    /// Returns the language that an exercise was individually switched to.
    pub fn switched(&self, exercise: &str) -> Option<Language> {
        self.exercises.get(exercise).copied()
    }

    /// Returns whether the learner chose Rust for the coding problems, rather than adding it later.
    pub fn prefers_rust(&self) -> bool {
        Language::for_problems(&self.chosen()) == Some(Language::Rust)
    }

    /// Returns whether the learner accepts Rust.
    pub fn writes_rust(&self) -> bool {
        self.accepts(Language::Rust)
    }

    /// Returns whether [`Self::set_rust_exercises`] has yet to be called for this choice.
    pub fn is_undecided_about_rust(&self) -> bool {
        self.rust_exercises.is_none() && !self.chosen().contains(&Language::Rust)
    }

    /// Appends Rust to the learner's languages, or removes it unless it is their first.
    pub fn set_rust_exercises(&mut self, wanted: bool) {
        self.rust_exercises = Some(wanted);
        if !wanted && !self.first().is_rust() {
            self.order = self.chosen();
            self.order.retain(|it| !it.is_rust());
        }
        self.problems = Some(self.problems());
    }

    /// Records a choice. A new language for the problems also applies to those that were switched
    /// individually, and reopens the question of the Rust exercises.
    pub fn choose(&mut self, order: &[Language], project: Language) {
        match Language::for_problems(order) {
            Some(problems) if problems == self.problems() => {}
            problems => {
                self.exercises.clear();
                // A learner who declines the coding problems declines Rust with them.
                self.rust_exercises = problems.is_none().then_some(false);
            }
        }
        if order.iter().skip(1).any(|it| it.is_rust()) {
            self.rust_exercises = Some(true);
        }
        self.order = order.to_vec();
        self.go_exercises |= order.contains(&Language::Go);
        self.problems = Some(self.problems());
        self.project = Some(project);
    }

    /// Switches one exercise.
    pub fn switch(&mut self, exercise: &str, language: Language) {
        self.exercises.insert(exercise.into(), language);
    }

    pub(super) fn is_unset(&self) -> bool {
        *self == Self::default()
    }

    pub(super) fn rename(&mut self, old: &str, new: &str) {
        if let Some(language) = self.exercises.remove(old) {
            self.exercises.entry(new.into()).or_insert(language);
        }
    }

    /// Merges in a later version, which wins if both have a value.
    pub(super) fn merge(&mut self, later: Self) {
        if later.problems.is_some() {
            self.order = later.order;
        }
        self.problems = later.problems.or(self.problems);
        self.project = later.project.or(self.project);
        self.rust_exercises = later.rust_exercises.or(self.rust_exercises);
        self.go_exercises |= later.go_exercises;
        self.exercises.extend(later.exercises);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the list of a learner whose progress has these keys in its `languages` table.
    fn accepted(keys: &str) -> Vec<&'static str> {
        let languages: Languages = toml::from_str(keys).unwrap();
        languages.accepted().iter().map(|it| it.name()).collect()
    }

    #[test]
    fn the_list_is_derived_from_the_keys_of_earlier_releases() {
        for (problems, starter, rust, expected) in [
            ("python", "go", false, &["go", "python"][..]),
            ("python", "go", true, &["go", "python", "rust"]),
            ("go", "go", false, &["go"]),
            ("rust", "python", false, &["rust"]),
            ("python", "rust", false, &["python"]),
        ] {
            let keys =
                format!("problems = '{problems}'\nproject = '{starter}'\nrust_exercises = {rust}");
            assert_eq!(accepted(&keys), expected, "{keys}");
        }
    }
}
