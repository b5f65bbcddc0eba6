//! The learner's languages in format 1, whose keys record which release they were chosen in.

use backlings_course::Language::{self, Go, Python, Rust};
use serde::Deserialize;

use crate::model::languages::{HeldBack, Languages};

/// The revision of the roadmaps that added the coding problems in Go.
const GO_PROBLEMS: u32 = 2;

/// The `languages` table in either format.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(crate) struct LanguageKeys {
    /// Releases up to 0.12 didn't write its `order`.
    #[serde(flatten)]
    current: Languages,
    /// The base language.
    problems: Option<Language>,
    /// Whether Rust follows the other languages. Up to release 0.11, it always did.
    rust_exercises: Option<bool>,
    /// Whether the learner has chosen Go since it got coding exercises in release 0.13.
    go_exercises: bool,
    /// Whether they have chosen it since it got the coding problems in release 0.14.
    go_problems: bool,
}

impl LanguageKeys {
    pub(crate) fn into_languages(self) -> Languages {
        let has_former_keys = self.problems.is_some() || self.rust_exercises.is_some();
        if !has_former_keys && !self.current.order.is_empty() {
            return self.current;
        }

        let mut languages = Languages {
            order: self.order(),
            ..self.current
        };

        if languages.order.contains(&Go) && !self.go_problems {
            let since_revision = if self.go_exercises { GO_PROBLEMS } else { 0 };
            log::debug!("holding back the Go exercises since roadmap revision {since_revision}");
            languages.held_back = Some(HeldBack {
                language: Go,
                since_revision,
            });
        }

        let has_declined_rust = self.rust_exercises == Some(false);
        if !has_declined_rust && !languages.accepts(Rust) {
            languages.add(Rust);
            if self.rust_exercises.is_none() {
                languages.implied = Some(Rust);
            }
        }
        languages
    }

    /// Returns the stored order, or derives it from the keys of a release up to 0.12.
    fn order(&self) -> Vec<Language> {
        let has_choice = self.problems.is_some() || self.current.project.is_some();
        if !self.current.order.is_empty() || !has_choice {
            return self.current.order.clone();
        }

        // Those releases had exercises in Rust and Python, so a learner who chose one of them only for
        // the projects has declined it for the exercises.
        let mut order = Vec::new();
        if let Some(language) = self.current.project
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

    fn parse(keys: &str) -> Languages {
        let keys: LanguageKeys = toml::from_str(keys).unwrap();
        keys.into_languages()
    }

    fn reopened(languages: &Languages) -> Languages {
        parse(&toml::to_string(languages).unwrap())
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
            let languages = parse(&keys);
            assert_eq!(languages.accepted(), expected, "{keys}");
        }
    }

    #[test]
    fn saving_leaves_the_questions_from_an_earlier_release_open() {
        for keys in EARLIER {
            let languages = parse(keys);
            assert_eq!(reopened(&languages), languages, "{keys}");
        }
    }

    #[test]
    fn merging_keeps_an_answer_that_the_later_copy_lacks() {
        for (wanted, expected) in [(true, &[Python, Rust][..]), (false, &[Python])] {
            let keys = format!("problems = 'python'\nrust_exercises = {wanted}");
            let mut merged = parse(&keys);
            merged.merge(parse("problems = 'python'"));
            assert_eq!((merged.accepted(), merged.implied()), (expected, None));
        }
    }

    #[test]
    fn after_choosing_a_list_it_is_the_list_whatever_came_before() {
        seeded::cases(256, |rng| {
            let keys = *rng.pick(&EARLIER);
            let mut languages = parse(keys);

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
