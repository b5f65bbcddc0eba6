//! The `languages` table of `progress.toml`. Keys from earlier releases are converted when it is
//! read, and are still written, so that those releases can open the workspace.

use std::collections::BTreeMap;

use backlings_course::Language::{self, Go, Python, Rust};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::Languages;
use crate::model::languages::HeldBack;

/// The revision of the roadmaps that added the coding problems in Go.
const GO_PROBLEMS: u32 = 2;

#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct Keys {
    /// Releases up to 0.12 don't know this key, and drop it when they write the file.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    order: Vec<Language>,
    /// The base language.
    problems: Option<Language>,
    project: Option<Language>,
    /// Whether Rust follows the other languages. Up to release 0.11, it always did.
    rust_exercises: Option<bool>,
    /// Whether the learner has chosen Go since it got coding exercises in release 0.13.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    go_exercises: bool,
    /// Whether they have chosen it since it got the coding problems in release 0.14.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    go_problems: bool,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    exercises: BTreeMap<String, Language>,
}

impl Keys {
    /// Returns `order`, or derives it from the keys of a release up to 0.12.
    fn current_order(&self) -> Vec<Language> {
        let has_former_keys = self.problems.is_some() || self.project.is_some();
        if !self.order.is_empty() || !has_former_keys {
            return self.order.clone();
        }

        // Those releases had exercises in Rust and Python, so a learner who chose one of them only for
        // the projects has declined it for the exercises.
        let mut order = Vec::new();
        if let Some(language) = self.project
            && !matches!(language, Rust | Python)
        {
            order.push(language);
        }
        order.push(self.problems.unwrap_or_default());
        order.dedup();

        log::debug!("converted the language keys of release 0.12 or earlier to {order:?}");
        order
    }
}

impl<'de> Deserialize<'de> for Languages {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let keys = Keys::deserialize(deserializer)?;

        let mut languages = Self {
            order: keys.current_order(),
            project: keys.project,
            ..Self::default()
        };

        if languages.order.contains(&Go) && !keys.go_problems {
            let since_revision = if keys.go_exercises { GO_PROBLEMS } else { 0 };
            log::debug!("holding back the Go exercises since roadmap revision {since_revision}");
            languages.held_back = Some(HeldBack {
                language: Go,
                since_revision,
            });
        }

        let has_declined_rust = keys.rust_exercises == Some(false);
        if !has_declined_rust && !languages.accepts(Rust) {
            languages.add(Rust);
            // Releases up to 0.11 included Rust without asking.
            if keys.rust_exercises.is_none() {
                languages.implied = Some(Rust);
            }
        }

        languages.exercises = keys.exercises;
        Ok(languages)
    }
}

impl Serialize for Languages {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut order = self.order.clone();
        order.retain(|language| Some(*language) != self.implied);

        let is_chosen = !self.order.is_empty();
        let is_rust_explicit = is_chosen && self.implied.is_none();
        let keys = Keys {
            order,
            problems: is_chosen.then(|| self.base()),
            project: self.project,
            rust_exercises: is_rust_explicit.then(|| self.accepts(Rust)),
            go_exercises: self.accepts(Go) && self.held_back.is_none_or(|it| it.since_revision > 0),
            go_problems: self.accepts(Go) && self.held_back.is_none(),
            exercises: self.exercises.clone(),
        };
        keys.serialize(serializer)
    }
}

#[cfg(test)]
mod tests {

    use super::*;

    /// The tables that earlier releases wrote.
    const EARLIER: [&str; 6] = [
        "",
        "problems = 'python'\nproject = 'python'",
        "problems = 'rust'\nproject = 'go'",
        "problems = 'python'\nproject = 'go'\nrust_exercises = true",
        "order = ['go']\nproblems = 'rust'\nrust_exercises = true\ngo_exercises = true",
        "order = ['python']\nproblems = 'python'\nrust_exercises = true",
    ];

    fn reopened(languages: &Languages) -> Languages {
        toml::from_str(&toml::to_string(languages).unwrap()).unwrap()
    }

    #[test]
    fn the_list_is_derived_from_the_keys_of_earlier_releases() {
        for (problems, starter, rust, expected) in [
            ("python", "go", false, &[Go, Python][..]),
            ("python", "go", true, &[Go, Python, Rust]),
            ("go", "go", false, &[Go]),
            ("rust", "python", false, &[Rust]),
            ("python", "rust", false, &[Python]),
        ] {
            let keys =
                format!("problems = '{problems}'\nproject = '{starter}'\nrust_exercises = {rust}");
            let languages: Languages = toml::from_str(&keys).unwrap();
            assert_eq!(languages.accepted(), expected, "{keys}");
        }
    }

    #[test]
    fn the_keys_of_earlier_releases_are_still_written() {
        let keys = toml::Table::try_from(Languages::new(&[Go, Python], Go)).unwrap();
        let expected = "order = ['go', 'python']\nproblems = 'python'\nproject = 'go'\n\
                        rust_exercises = false\ngo_exercises = true\ngo_problems = true";
        assert_eq!(keys, expected.parse().unwrap());
    }

    #[test]
    fn saving_leaves_the_questions_from_an_earlier_release_open() {
        for keys in EARLIER {
            let languages: Languages = toml::from_str(keys).unwrap();
            assert_eq!(reopened(&languages), languages, "{keys}");
        }
    }

    #[test]
    fn merging_keeps_an_answer_that_the_later_copy_lacks() {
        for (wanted, expected) in [(true, &[Python, Rust][..]), (false, &[Python])] {
            let keys = format!("problems = 'python'\nrust_exercises = {wanted}");
            let mut merged: Languages = toml::from_str(&keys).unwrap();
            merged.merge(toml::from_str("problems = 'python'").unwrap());
            assert_eq!((merged.accepted(), merged.implied()), (expected, None));
        }
    }

    #[test]
    fn after_choosing_a_list_it_is_the_list_whatever_came_before() {
        seeded::cases(256, |rng| {
            let keys = *rng.pick(&EARLIER);
            let mut languages: Languages = toml::from_str(keys).unwrap();

            for _ in 0..rng.range(1..5) {
                let mut list = Language::KNOWN.to_vec();
                rng.shuffle(&mut list);
                list.truncate(rng.range(1..=3));

                languages.choose(Languages::new(&list, list[0]));
                languages = reopened(&languages);
                assert_eq!(languages.accepted(), &list, "after {keys:?}");

                let mut one_by_one = Languages::new(&list[..1], list[0]);
                list.iter().for_each(|it| one_by_one.add(*it));
                assert_eq!(languages, one_by_one, "after {keys:?}");
            }
        });
    }
}
