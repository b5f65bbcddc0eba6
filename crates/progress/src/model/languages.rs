//! The programming languages that the learner has chosen.

use std::cmp::max_by_key;
use std::collections::BTreeMap;

use backlings_course::{Exercise, Language};
use serde::{Deserialize, Serialize};

/// The languages of a learner who hasn't chosen any.
const DEFAULT: &[Language] = &[Language::KNOWN[0]];

/// The learner's languages.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Languages {
    /// The languages that the learner has chosen, starting with the one they prefer.
    pub(crate) order: Vec<Language>,
    /// The language of the projects' starters, if the learner has chosen one.
    pub(crate) project: Option<Language>,
    /// The exercises that were switched individually, keyed by name.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) exercises: BTreeMap<String, Language>,
    /// A language at the end of `order` that an earlier release included without asking.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) implied: Option<Language>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) held_back: Option<HeldBack>,
}

/// The coding exercises that a language has gained since the learner chose it. They are *held back*:
/// the learner keeps their current versions until they accept the offer to switch.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct HeldBack {
    pub(crate) language: Language,
    /// The lowest [`Exercise::since_revision`] among them.
    pub(crate) since_revision: u32,
}

impl Languages {
    /// Creates the languages of a new learner.
    pub fn new(order: &[Language], project: Language) -> Self {
        Self {
            order: order.to_vec(),
            project: Some(project),
            ..Self::default()
        }
    }

    /// Returns the languages that the learner accepts, starting with the one they prefer. The list is
    /// never empty.
    pub fn accepted(&self) -> &[Language] {
        if self.order.is_empty() {
            DEFAULT
        } else {
            &self.order
        }
    }

    /// Returns whether the exercises in `language` are part of the learner's roadmap.
    pub fn accepts(&self, language: Language) -> bool {
        language == Language::Any || self.accepted().contains(&language)
    }

    /// Returns the language that the learner prefers.
    pub fn first(&self) -> Language {
        self.accepted()[0]
    }

    /// Returns the *base language*: the first that [can be one](Language::can_be_base). A learner who
    /// accepts no such language gets their first.
    pub fn base(&self) -> Language {
        self.for_interviews().last().copied().unwrap_or_default()
    }

    /// Returns the languages of plans and mock interviews, which end with the
    /// [base language](Self::base). Nobody interviews in a language that they only fall back on.
    pub fn for_interviews(&self) -> &[Language] {
        let accepted = self.accepted();
        let last = accepted.iter().position(|it| it.can_be_base());
        &accepted[..=last.unwrap_or(0)]
    }

    /// Returns the language of the projects' starters, if the learner has chosen one.
    pub fn project(&self) -> Option<Language> {
        self.project
    }

    /// Returns the learner's version of an exercise, or `None` if they accept none. Everyone gets a
    /// custom course's exercise that exists only in Python.
    pub fn version_of(&self, exercise: &Exercise) -> Option<Language> {
        if let Some(language) = self.switched(&exercise.name)
            && exercise.has_version(language)
        {
            return Some(language);
        }
        if let Some(language) = self.pick_version(exercise, self.accepted()) {
            return Some(language);
        }
        (exercise.languages() == [Language::Python]).then_some(Language::Python)
    }

    /// Like [`Exercise::pick_version`], but passes over a version that is [held back](Self::holds_back).
    pub fn pick_version(&self, exercise: &Exercise, accepted: &[Language]) -> Option<Language> {
        if !self.holds_back(exercise) {
            return exercise.pick_version(accepted);
        }
        let mut others = accepted.to_vec();
        others.retain(|it| Some(*it) != self.held_back());
        exercise.pick_version(&others)
    }

    /// Returns the language whose coding exercises the learner has yet to switch to.
    pub fn held_back(&self) -> Option<Language> {
        self.held_back.map(|it| it.language)
    }

    /// Returns whether an exercise is one of those that the learner has yet to switch to.
    pub fn holds_back(&self, exercise: &Exercise) -> bool {
        self.held_back.is_some_and(|held| {
            exercise.versions().any(|it| {
                it.runner().language() == held.language && it.since_revision >= held.since_revision
            })
        })
    }

    /// Switches to the versions that were [held back](Self::holds_back).
    pub fn accept_held_back(&mut self) {
        self.held_back = None;
    }

    /// Returns the language that an earlier release included without asking, until it has been
    /// [added](Self::add) or [removed](Self::remove).
    pub fn implied(&self) -> Option<Language> {
        self.implied
    }

    /// Returns the language that an exercise was individually switched to.
    pub fn switched(&self, exercise: &str) -> Option<Language> {
        self.exercises.get(exercise).copied()
    }

    /// Replaces the list and the projects' language. A new base language also applies to the
    /// exercises that were switched individually, unless it only extends the list.
    pub fn choose(&mut self, mut choice: Self) {
        if choice.base() == self.base() || choice.accepted().starts_with(self.accepted()) {
            choice.exercises = std::mem::take(&mut self.exercises);
        }
        *self = choice;
    }

    /// Appends a language, unless it is on the list already.
    pub fn add(&mut self, language: Language) {
        self.implied.take_if(|it| *it == language);
        if !self.accepts(language) {
            self.order = [self.accepted(), &[language]].concat();
        }
    }

    /// Removes a language, unless it is the learner's first.
    pub fn remove(&mut self, language: Language) {
        if language != self.first() {
            self.order.retain(|it| *it != language);
            self.implied.take_if(|it| *it == language);
            self.held_back.take_if(|it| it.language == language);
        }
    }

    /// Switches one exercise.
    pub fn switch(&mut self, exercise: &str, language: Language) {
        self.exercises.insert(exercise.into(), language);
    }

    pub(crate) fn is_unset(&self) -> bool {
        *self == Self::default()
    }

    pub(crate) fn rename(&mut self, old: &str, new: &str) {
        if let Some(language) = self.exercises.remove(old) {
            self.exercises.entry(new.into()).or_insert(language);
        }
    }

    /// Merges in a later copy, which wins if both have a value.
    pub(crate) fn merge(&mut self, mut later: Self) {
        if !later.order.is_empty() {
            // In this copy, the learner may already have added or removed the implied language.
            let has_decided = !self.order.is_empty() && self.implied.is_none();
            if has_decided && let Some(language) = later.implied {
                if self.accepts(language) {
                    later.add(language);
                } else {
                    later.remove(language);
                }
            }

            self.held_back = match (self.held_back, later.held_back) {
                (Some(ours), Some(theirs)) => {
                    Some(max_by_key(ours, theirs, |it| it.since_revision))
                }
                // This copy has the language with nothing held back, so the offer was accepted.
                (None, Some(theirs)) if self.accepts(theirs.language) => None,
                (_, theirs) => theirs,
            };
            self.order = later.order;
            self.implied = later.implied;
        }

        self.project = later.project.or(self.project);
        self.exercises.extend(later.exercises);
    }
}
