//! An exercise's hints, and which of them belong to each part.

use std::collections::BTreeMap;
use std::fmt;

use borsh::{BorshDeserialize, BorshSerialize};
use serde::de::value::MapAccessDeserializer;
use serde::de::{self, MapAccess, Visitor};
use serde::{Deserialize, Deserializer};

use crate::Language;
use crate::languages::stack::Stack;

/// An entry of `hints` in `exercise.toml`. The progress refers to a hint by its index.
#[derive(Clone, Debug, Default, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct Hint {
    /// The Markdown that every learner sees.
    pub text: String,
    /// The numbers of the parts that it helps with. Without any, it is about the whole exercise.
    pub parts: Vec<usize>,
    /// The advice that follows the text if the learner's project is in that language.
    pub by_language: BTreeMap<Language, String>,
    /// The advice that replaces Python's for [`Stack::FastApi`].
    pub fastapi: Option<String>,
}

impl Hint {
    /// Returns the Markdown for a learner whose code is built with `stack`.
    pub fn text_for(&self, stack: Stack) -> String {
        match (stack, &self.fastapi) {
            (Stack::FastApi, Some(advice)) => self.text_with(advice),
            (Stack::FastApi, None) => self.text_in(Some(Language::Python)),
            (Stack::Language(language), _) => self.text_in(Some(language)),
            (Stack::Unknown, _) => self.text_in(None),
        }
    }

    /// Returns the Markdown for a learner who writes `language`. If the hint has nothing for them,
    /// they get the advice for every language.
    pub fn text_in(&self, language: Option<Language>) -> String {
        let own = language.and_then(|it| self.by_language.get(&it));
        let text = self.text_with(own.map_or("", String::as_str));
        if !text.is_empty() {
            return text;
        }

        let paragraphs: Vec<String> = self
            .by_language
            .iter()
            .map(|(language, advice)| format!("{language}: {}", advice.trim()))
            .collect();
        paragraphs.join("\n\n")
    }

    fn text_with(&self, advice: &str) -> String {
        let text = format!("{}\n\n{}", self.text.trim(), advice.trim());
        text.trim().into()
    }
}

impl From<&str> for Hint {
    fn from(text: &str) -> Self {
        Self {
            text: text.into(),
            ..Self::default()
        }
    }
}

/// Returns the indices of the hints for a learner who is working on `part`: its own, and then those
/// about the whole exercise. If there are none, or no part is open, that is all of them.
pub fn offered(hints: &[Hint], part: Option<usize>) -> Vec<usize> {
    let all = 0..hints.len();
    let Some(part) = part else {
        return all.collect();
    };

    let own = all.clone().filter(|&it| hints[it].parts.contains(&part));
    let general = all.clone().filter(|&it| hints[it].parts.is_empty());
    let offered: Vec<usize> = own.chain(general).collect();
    if offered.is_empty() {
        return all.collect();
    }
    offered
}

/// Numbers a hint for a learner who is working on `part`, as in "hint 1 of 2 for part 3".
pub fn label(hints: &[Hint], index: usize, part: Option<usize>) -> String {
    let own_parts = &hints[index].parts;
    let is_for_open_part = part.is_some_and(|it| own_parts.is_empty() || own_parts.contains(&it));
    let part = if is_for_open_part {
        part
    } else {
        own_parts.first().copied()
    };

    let group = offered(hints, part);
    let number = group.iter().take_while(|&&it| it != index).count() + 1;
    let label = format!("hint {number} of {}", group.len());
    match part {
        Some(part) if !own_parts.is_empty() => format!("{label} for part {part}"),
        _ => label,
    }
}

/// Says what is wrong if a hint names a part that doesn't exist, or has no text for some learners.
pub(crate) fn error(hints: &[Hint], parts: usize, is_stage: bool) -> Option<String> {
    for (hint, number) in hints.iter().zip(1..) {
        if let Some(part) = hint.parts.iter().find(|it| !(1..=parts).contains(it)) {
            return Some(format!(
                "hint {number} is for part {part}, but the exercise has no such `[[part]]`"
            ));
        }
        if hint.by_language.is_empty() && hint.fastapi.is_none() {
            continue;
        }

        if !is_stage {
            return Some(format!(
                "hint {number} has advice by language, which only a stage can have; move it to the \
                 `hints` of that version"
            ));
        }
        if hint.text.trim().is_empty() && hint.by_language.len() < Language::KNOWN.len() {
            return Some(format!(
                "hint {number} needs `text`, or each of `rust`, `python` and `go`"
            ));
        }
    }
    None
}

/// A hint that is written as a table.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct HintTable {
    #[serde(default)]
    text: String,
    #[serde(default)]
    parts: Vec<usize>,
    rust: Option<String>,
    python: Option<String>,
    fastapi: Option<String>,
    go: Option<String>,
}

impl From<HintTable> for Hint {
    fn from(table: HintTable) -> Self {
        let languages = [
            (Language::Rust, table.rust),
            (Language::Python, table.python),
            (Language::Go, table.go),
        ];
        let by_language = languages
            .into_iter()
            .filter_map(|(language, advice)| Some((language, advice?)))
            .collect();
        Self {
            text: table.text,
            parts: table.parts,
            by_language,
            fastapi: table.fastapi,
        }
    }
}

/// An untagged enum would accept the same forms, but its errors wouldn't name a misspelled key.
impl<'de> Deserialize<'de> for Hint {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(HintVisitor)
    }
}

struct HintVisitor;

impl<'de> Visitor<'de> for HintVisitor {
    type Value = Hint;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("a string, or a table with `parts` and `text`")
    }

    fn visit_str<E: de::Error>(self, text: &str) -> Result<Hint, E> {
        Ok(text.into())
    }

    fn visit_map<A: MapAccess<'de>>(self, map: A) -> Result<Hint, A::Error> {
        HintTable::deserialize(MapAccessDeserializer::new(map)).map(Hint::from)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn hints(list: &str) -> Vec<Hint> {
        let mut table: BTreeMap<String, Vec<Hint>> =
            toml::from_str(&format!("hints = [{list}]")).unwrap();
        table.remove("hints").unwrap()
    }

    #[test]
    fn a_part_is_offered_its_own_hints_and_then_the_general_ones() {
        let hints = hints(r#""any", { parts = [1] }, { parts = [1, 2] }, { parts = [2] }"#);

        assert_eq!(offered(&hints, Some(2)), [2, 3, 0]);
        assert_eq!(offered(&hints, Some(3)), [0]);
        assert_eq!(offered(&hints, None), [0, 1, 2, 3]);
        assert_eq!(offered(&hints[1..], Some(3)), [0, 1, 2]);
    }

    #[test]
    fn a_hint_is_numbered_among_those_of_its_part() {
        let hints = hints(r#""any", { parts = [1] }, { parts = [1, 2] }, { parts = [2] }"#);

        assert_eq!(label(&hints, 2, Some(2)), "hint 1 of 3 for part 2");
        assert_eq!(label(&hints, 2, None), "hint 2 of 3 for part 1");
        assert_eq!(label(&hints, 1, Some(2)), "hint 1 of 3 for part 1");
        assert_eq!(label(&hints, 0, Some(2)), "hint 3 of 3");
        assert_eq!(label(&hints, 0, None), "hint 1 of 4");
    }

    #[test]
    fn a_learner_only_sees_the_advice_for_their_language() {
        let hints =
            hints(r#"{ text = "All.", go = "G." }, { rust = "R", python = "P", go = "G" }"#);
        let java = Language::from_name("java");

        assert_eq!(hints[0].text_in(Some(Language::Go)), "All.\n\nG.");
        assert_eq!(hints[0].text_in(Some(Language::Rust)), "All.");
        assert_eq!(hints[1].text_in(Some(Language::Python)), "P");
        assert_eq!(
            hints[1].text_in(Some(java)),
            "Rust: R\n\nPython: P\n\nGo: G"
        );
    }

    #[test]
    fn a_hint_needs_an_existing_part_and_a_text_for_every_language() {
        let error = |list: &str, is_stage| error(&hints(list), 2, is_stage);

        assert_eq!(
            error(r#"{ parts = [2], text = "a", go = "b" }"#, true),
            None
        );
        assert!(error(r#"{ parts = [3], text = "a" }"#, true).is_some());
        assert!(error(r#"{ parts = [0], text = "a" }"#, true).is_some());
        assert!(error(r#"{ go = "b" }"#, true).is_some());
        assert!(error(r#"{ text = "a", go = "b" }"#, false).is_some());
    }
}
