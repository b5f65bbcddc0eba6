//! Separates what a learner wrote from a step's template, and finds the passages of it that are
//! closest to a rubric point. The match is by words alone, so it only helps the learner look.

use std::cmp::Reverse;
use std::collections::HashSet;

/// The number of passages to show for a rubric point.
const MAX_PASSAGES: usize = 2;
/// Words are compared by this many letters, so that "caches" matches "caching".
const STEM: usize = 4;
const STOP_WORDS: &str = "the and for that this with from into than then when what which whose \
    where whether how why its are can not don doesn has have each one two more they their them \
    you your use uses says notes describes defines explains way but all any also only";

/// The last line of a step's template.
pub(super) const ANSWER_HEADING: &str = "## Your answer";

/// What the learner wrote in one step.
pub struct Answer {
    /// The title of the step.
    pub step: String,
    pub text: String,
}

impl Answer {
    /// Keeps the lines of `file` that aren't in `template`, and everything below the
    /// [`ANSWER_HEADING`], where the learner may repeat a question.
    pub fn new(step: &str, file: &str, template: &str) -> Self {
        let given: HashSet<&str> = template.lines().map(str::trim).collect();
        let mut lines = Vec::new();
        let mut is_below_heading = false;
        for line in file.lines() {
            let is_own = is_below_heading || !given.contains(line.trim());
            lines.push(if is_own { line.trim_end() } else { "" });
            is_below_heading |= line.trim() == ANSWER_HEADING;
        }

        lines.dedup_by(|one, two| one.is_empty() && two.is_empty());
        Self {
            step: step.into(),
            text: lines.join("\n").trim_matches('\n').into(),
        }
    }

    /// Splits the text into its paragraphs and list items.
    fn passages(&self) -> Vec<String> {
        let mut passages: Vec<String> = Vec::new();
        let mut is_mid_sentence = false;
        for line in self.text.lines().map(str::trim) {
            if line.is_empty() {
                is_mid_sentence = false;
                continue;
            }

            // A bullet, a number such as "1." or a table row starts a passage of its own.
            let first_word = line.split(' ').next().unwrap_or_default();
            let starts_item = matches!(
                first_word.trim_start_matches(char::is_numeric),
                "-" | "*" | "." | "|"
            );
            match passages.last_mut() {
                Some(last) if is_mid_sentence && !starts_item => *last += &format!(" {line}"),
                _ => passages.push(line.into()),
            }
            is_mid_sentence = !line.ends_with(['.', '?', '!']);
        }
        passages
    }
}

/// Returns the passages that share the most words with a rubric point, best first.
pub fn closest_passages(answers: &[Answer], point: &str) -> Vec<String> {
    let wanted = stems(point);
    let passages = answers.iter().flat_map(Answer::passages);
    let mut scored: Vec<(usize, String)> = passages
        .map(|passage| (stems(&passage).intersection(&wanted).count(), passage))
        .filter(|(shared, _)| *shared > 0)
        .collect();
    scored.sort_by_key(|(shared, _)| Reverse(*shared));
    let best = scored.into_iter().take(MAX_PASSAGES);
    best.map(|(_, passage)| passage).collect()
}

fn stems(text: &str) -> HashSet<String> {
    let text = text.to_lowercase();
    text.split(|c: char| !c.is_alphanumeric())
        .filter(|word| word.len() > 2 && STOP_WORDS.split(' ').all(|stop| stop != *word))
        .map(|word| word.trim_end_matches('s').chars().take(STEM).collect())
        .collect()
}
