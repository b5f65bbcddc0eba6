//! Compares a performance ticket's figures, such as the load test's score, with the previous ones.

use backlings_course::ContentHash;
use backlings_judge::{RunNote, Verdict};

/// The sentences with the figures of the latest code that was measured, and of the code before it.
#[derive(Clone, Debug, Default)]
pub(crate) struct Measurements {
    latest: Option<(ContentHash, String)>,
    previous: Option<String>,
}

impl Measurements {
    /// Remembers a verdict's figures. Measuring the same code again keeps the previous ones.
    pub(super) fn add(&mut self, verdict: &Verdict) {
        let measurement = verdict.notes.iter().find_map(|note| match note {
            RunNote::Measurement(text) => Some(text),
            _ => None,
        });
        let Some(note) = measurement else {
            return;
        };

        let sentence = note.lines().next().unwrap_or_default().into();
        if let Some((hash, replaced)) = self.latest.replace((verdict.hash, sentence))
            && hash != verdict.hash
        {
            self.previous = Some(replaced);
        }
    }

    /// Returns the latest sentence, in which each figure that has changed is followed by the previous one.
    pub(crate) fn sentence(&self) -> Option<String> {
        let (_, latest) = self.latest.as_ref()?;
        let compared = self.previous.as_ref().and_then(|it| compare(latest, it));
        Some(compared.unwrap_or_else(|| latest.clone()))
    }
}

/// Returns `None` if the sentences differ in more than their numbers.
fn compare(latest: &str, previous: &str) -> Option<String> {
    if latest == previous {
        let has_figures = latest.contains(|it: char| it.is_ascii_digit());
        return has_figures.then(|| format!("{}, as before.", latest.trim_end_matches('.')));
    }

    let mut words = Vec::new();
    let mut previous_words = previous.split(' ');
    for word in latest.split(' ') {
        let previous_word = previous_words.next()?;
        if word == previous_word {
            words.push(word.into());
        } else if [word, previous_word]
            .iter()
            .all(|it| it.parse::<f64>().is_ok())
        {
            words.push(format!("{word} (was {previous_word})"));
        } else {
            return None;
        }
    }
    Some(words.join(" "))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn verdict(code: &str, notes: &[&str]) -> Verdict {
        Verdict {
            hash: ContentHash::of([("main.go", code.as_bytes())]),
            notes: notes
                .iter()
                .map(|it| RunNote::Measurement(format!("Measured: {it}")))
                .collect(),
            ..Verdict::default()
        }
    }

    #[test]
    fn a_score_is_compared_with_that_of_the_previous_code() {
        let mut measurements = Measurements::default();
        measurements.add(&verdict("a", &["uses 28.0 times"]));
        measurements.add(&verdict("broken", &[]));
        measurements.add(&verdict("b", &["uses 4.7 times"]));

        let twice = verdict("b", &["uses 4.8 times\n| Route |", "uses 4.7 times"]);
        measurements.add(&twice);

        assert_eq!(
            measurements.sentence().unwrap(),
            "Measured: uses 4.8 (was 28.0) times"
        );
    }

    #[test]
    fn only_sentences_of_the_same_form_are_compared() {
        assert_eq!(compare("uses 2.", "uses 2.").unwrap(), "uses 2, as before.");
        assert_eq!(compare("is fast.", "is fast."), None);
        assert_eq!(compare("uses 2 times", "grew 3 times"), None);
    }
}
