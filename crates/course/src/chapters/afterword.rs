//! Separates an afterword (`after.md`) from the answer to its follow-up question.

use super::language_tabs::{BlockKind, blocks};
use crate::{Course, Exercise};

/// How the first paragraph of an answer begins.
const ANSWER_LABEL: &str = "**Answer.**";

/// The explanation that follows a pass, as Markdown.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Afterword {
    /// Everything but the answer.
    pub text: String,
    /// The answer, which stays hidden until the learner asks for it.
    pub answer: Option<String>,
}

impl Afterword {
    /// An answer ends at the next heading or horizontal rule, so each language's section can have
    /// its own.
    pub fn parse(markdown: &str) -> Self {
        let mut afterword = Self::default();
        let mut start = 0;
        let mut is_answer = false;
        for block in blocks(markdown) {
            let end = block.range.start;
            afterword.push(&markdown[start..end], is_answer);
            start = end;
            is_answer = match block.kind {
                BlockKind::Heading(_) | BlockKind::Rule => false,
                BlockKind::Code => is_answer,
                BlockKind::Other => is_answer || markdown[start..].starts_with(ANSWER_LABEL),
            };
        }
        afterword.push(&markdown[start..], is_answer);
        afterword
    }

    fn push(&mut self, markdown: &str, is_answer: bool) {
        if is_answer {
            self.answer.get_or_insert_default().push_str(markdown);
        } else {
            self.text.push_str(markdown);
        }
    }

    /// Returns the text, followed by the answer.
    pub fn with_answer(&self) -> String {
        match &self.answer {
            Some(answer) => format!("{}\n\n{answer}", self.text.trim_end()),
            None => self.text.clone(),
        }
    }

    /// Returns the text, followed by the command that shows the answer.
    pub fn with_answer_command(&self, exercise: &str) -> String {
        match self.answer {
            Some(_) => format!(
                "{}\n\nTo check your answer, run `backlings solution {exercise} --answer`.\n",
                self.text.trim_end()
            ),
            None => self.text.clone(),
        }
    }
}

impl Course {
    /// Returns the text to show after an exercise passes, or an empty string if there is none.
    pub fn after(&self, exercise: &Exercise) -> String {
        self.bundle
            .file(&exercise.afterword_dir(), "after.md")
            .map(|file| file.text().into_owned())
            .unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_answer_lasts_until_the_end_of_its_section() {
        let answer = "**Answer.** Use a lock.\n\n```sh\n# flock\n```\n\nIt blocks.\n\n";
        let (rust, go) = ("### In Rust\n\nWhy?\n\n", "### In Go\n\nHow?\n\n");
        for newline in ["\n", "\r\n"] {
            let saved = |parts: &[&str]| parts.concat().replace('\n', newline);
            let afterword = Afterword::parse(&saved(&[rust, answer, go, answer]));
            assert_eq!(afterword.text, saved(&[rust, go]));
            assert_eq!(afterword.answer, Some(saved(&[answer, answer])));
        }
    }

    #[test]
    fn an_afterword_without_an_answer_is_unchanged() {
        for text in ["", "Write **Answer.** last.", "```\n\n**Answer.**\n```\n"] {
            let afterword = Afterword::parse(text);
            assert_eq!(afterword.answer, None);
            assert_eq!(afterword.with_answer_command("one"), text);
        }
    }
}
