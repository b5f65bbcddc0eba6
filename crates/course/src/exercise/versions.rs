//! An exercise's versions in different languages.
//!
//! Each version is an [`Exercise`] with the same name, so they share one place in the roadmap and
//! one record of progress. The selected version holds the others.

use std::mem;

use super::Exercise;
use crate::{Language, Runner};

impl Exercise {
    /// Combines an exercise's versions, and selects the first one.
    pub(crate) fn from_versions(mut versions: Vec<Self>) -> Self {
        let mut first = versions.remove(0);
        let others = versions.into_iter().map(|it| (it.language(), it));
        first.other_versions = others.collect();
        first
    }

    /// Returns the language of the learners that this version is for, which identifies it. They
    /// don't always [write](super::Needs::writes) it: a Dockerfile can be for a Go service.
    pub fn language(&self) -> Language {
        self.language
    }

    /// Returns this version's [listed](Language::listed) language.
    pub fn listed_language(&self) -> Language {
        self.language.listed()
    }

    /// Returns the subdirectory of the exercise, and of its solution, that holds this version. There
    /// is none for the version that `exercise.toml` itself describes.
    pub fn subdirectory(&self) -> Option<&'static str> {
        self.has_subdirectory.then(|| self.language.name())
    }

    /// Picks the version for a learner who accepts these languages, in this order. A version in no
    /// programming language ranks last. Without a version, the exercise is optional for them.
    pub fn pick_version(&self, accepted: &[Language]) -> Option<Language> {
        let mut ranked = accepted.iter().copied().chain([Language::Any]);
        ranked.find(|it| self.has_version(*it))
    }

    /// Returns the languages of all versions, in order.
    pub fn languages(&self) -> Vec<Language> {
        let mut languages: Vec<Language> = self.versions().map(Self::language).collect();
        languages.sort();
        languages
    }

    /// Returns whether the exercise has a version in `language`, whichever one is selected.
    pub fn has_version(&self, language: Language) -> bool {
        self.language() == language || self.other_versions.contains_key(&language)
    }

    /// Returns this version, followed by the others.
    pub fn versions(&self) -> impl Iterator<Item = &Self> {
        std::iter::once(self).chain(self.other_versions.values())
    }

    /// Returns the versions that have their own directories and tests, starting with this one. A
    /// ticket's languages share those.
    pub fn separate_versions(&self) -> impl Iterator<Item = &Self> {
        let others = self.other_versions.values();
        std::iter::once(self).chain(others.filter(|it| it.subdirectory() != self.subdirectory()))
    }

    /// Applies a change to all versions.
    pub(crate) fn change_versions(&mut self, change: impl Fn(&mut Self)) {
        change(self);
        self.other_versions.values_mut().for_each(change);
    }

    /// Returns a key for the state that each version keeps separately: the exercise's name, with a
    /// suffix for every version but the original one. It can't be another exercise's name.
    pub fn version_key(&self) -> String {
        self.version_key_for(&self.name)
    }

    /// Like [`Self::version_key`], but for any of the exercise's current and former names.
    pub fn version_key_for(&self, name: &str) -> String {
        if self.has_subdirectory || self.ticket().is_some_and(|it| !it.language.is_rust()) {
            format!("{name}-{}", self.language.name())
        } else {
            name.into()
        }
    }

    /// Returns whether an entry in [`Self::dir`] isn't part of this version: it holds another
    /// version, or something that running the tests leaves behind.
    pub fn is_foreign(&self, path: &str) -> bool {
        let is_generated = self.runner().outputs().iter().any(|it| path.ends_with(it))
            || self.runner() == Runner::Python && path.rsplit('/').next() == Some("__pycache__");
        let is_version = self.versions().any(|it| it.subdirectory() == Some(path));
        is_generated || (is_version && !self.has_subdirectory)
    }

    /// Returns the exercise's version in `language`, if it has one.
    pub fn in_language(&self, language: Language) -> Option<Self> {
        if !self.has_version(language) {
            return None;
        }

        let mut version = self.clone();
        version.select(language);
        Some(version)
    }

    /// Returns the [variants](Self::variants) of the exercise's versions in `languages`.
    pub fn variants_in(&self, languages: &[Language]) -> Vec<Self> {
        let versions = languages.iter().filter_map(|it| self.in_language(*it));
        versions.flat_map(|version| version.variants()).collect()
    }

    pub(crate) fn select(&mut self, language: Language) {
        if let Some(mut selected) = self.other_versions.remove(&language) {
            selected.other_versions = mem::take(&mut self.other_versions);
            let previous = mem::replace(self, selected);
            self.other_versions.insert(previous.language(), previous);
        }
    }
}
