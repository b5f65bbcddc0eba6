//! Programming languages: of an exercise's version, a project, a code sample or a learner's choice.

use std::collections::BTreeSet;
use std::fmt;
use std::sync::Mutex;

use backlings_base::sync::lock;
use backlings_base::text::capitalized;
use clap::builder::PossibleValue;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::Runner;

/// A programming language, or none in particular.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Language {
    #[default]
    Rust,
    Python,
    Go,
    /// Any other name that a project gives. Only [`Self::from_name`] creates one.
    Other(&'static str),
    /// No programming language in particular, as for SQL, YAML or a stage. Every learner accepts a
    /// version like that.
    Any,
}

impl Language {
    /// The languages that backlings knows by name, starting with the default.
    pub const KNOWN: [Self; 3] = [Self::Rust, Self::Python, Self::Go];

    /// The languages that have a [`Runner`], so coding exercises can be in them.
    pub const FOR_EXERCISES: [Self; Runner::ALL.len()] = {
        let mut languages = [Self::Any; Runner::ALL.len()];
        let mut index = 0;
        while index < languages.len() {
            languages[index] = Runner::ALL[index].language();
            index += 1;
        }
        languages
    };

    /// Returns everything that a version of an exercise can be in.
    pub fn for_versions() -> impl Iterator<Item = Self> {
        Self::KNOWN.into_iter().chain([Self::Any])
    }

    /// Returns the name used in files, filters and options.
    pub fn name(self) -> &'static str {
        match self {
            Self::Rust => "rust",
            Self::Python => "python",
            Self::Go => "go",
            Self::Other(name) => name,
            Self::Any => "any",
        }
    }

    /// Returns whether this can be a learner's *base language*, which has the coding exercises that the
    /// languages before it on their list lack. A course may have only a few in any other.
    pub fn can_be_base(self) -> bool {
        matches!(self, Self::Rust | Self::Python)
    }

    /// Returns whether all system design exercises are offered in this language. Otherwise, roadmaps
    /// and interview plans make up for them with projects, chapters and capacity sheets.
    pub fn has_design_exercises(self) -> bool {
        self == Self::Rust
    }

    /// Returns the language of a source file, going by its extension.
    pub fn of_file(name: &str) -> Option<Self> {
        let (_, extension) = name.rsplit_once('.')?;
        Self::KNOWN
            .into_iter()
            .find(|it| it.extension() == Some(extension))
    }

    /// Returns the extension of the language's source files.
    pub fn extension(self) -> Option<&'static str> {
        Runner::of(self).map(Runner::extension)
    }

    /// Returns what `language` means in filters, JSON and `grade`. There, a version in no
    /// programming language goes by the language of its tests.
    pub fn listed(self) -> Self {
        if self == Self::Any { Self::Rust } else { self }
    }

    /// Returns the language with this [name](Self::name).
    pub fn from_name(name: &str) -> Self {
        let known = Self::for_versions().find(|it| it.name() == name);
        known.unwrap_or_else(|| Self::Other(intern(name)))
    }

    /// Finds the language that the user named among `known`, ignoring case.
    pub fn find(name: &str, known: &[Self]) -> Option<Self> {
        let mut known = known.iter().copied();
        known.find(|it| it.name().eq_ignore_ascii_case(name))
    }

    /// Returns whether this is Rust.
    pub fn is_rust(self) -> bool {
        self == Self::Rust
    }
}

/// Keeps one copy of each name until the process ends, which lets a language be `Copy`.
fn intern(name: &str) -> &'static str {
    static NAMES: Mutex<BTreeSet<&str>> = Mutex::new(BTreeSet::new());
    let mut names = lock(&NAMES);
    let name = names
        .get(name)
        .copied()
        .unwrap_or_else(|| name.to_string().leak());
    names.insert(name);
    name
}

/// Writes the name as it appears in a sentence.
impl fmt::Display for Language {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Any => formatter.pad("language-independent"),
            _ => formatter.pad(&capitalized(self.name())),
        }
    }
}

impl Serialize for Language {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.name())
    }
}

impl<'de> Deserialize<'de> for Language {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        String::deserialize(deserializer).map(|name| Self::from_name(&name))
    }
}

/// An option of this type selects the versions of exercises.
impl clap::ValueEnum for Language {
    fn value_variants<'a>() -> &'a [Self] {
        &Self::FOR_EXERCISES
    }

    fn to_possible_value(&self) -> Option<PossibleValue> {
        Some(PossibleValue::new(self.name()))
    }
}

#[cfg(test)]
mod tests {
    use super::Language;

    #[test]
    fn an_unknown_name_is_kept_as_it_is() {
        assert_eq!(Language::from_name("go"), Language::Go);
        let other = Language::from_name("zig");
        assert_eq!((other.name(), other), ("zig", Language::from_name("zig")));
        assert_eq!(Language::find("ZIG", &[Language::Go, other]), Some(other));
    }
}
