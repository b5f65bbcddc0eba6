//! Lists an exercise's parts in its problem statement, so that `exercise.toml` is their only source.

use backlings_base::text;

use crate::{Exercise, File, Part, problem_text};

const INTRODUCTION: &str = "The tests take you through these parts, in order:";

/// The width of the statements that authors write.
const COLUMNS: usize = 100;

impl Exercise {
    /// Adds the outline to the Markdown of the statement, after its introduction.
    pub fn with_outline(&self, statement: &str) -> String {
        let mut outline = format!("\n{INTRODUCTION}\n\n");
        for (part, number) in self.parts.iter().zip(1..) {
            let item = format!("**Part {number}:** {}", self.describe_part(part, number));
            outline += &(text::wrap(&item, COLUMNS, "- ", "  ").join("\n") + "\n");
        }

        let end_of_introduction = statement.find("\n## ").unwrap_or(statement.len());
        let (introduction, rest) = statement.split_at(end_of_introduction);
        format!("{}\n{outline}{rest}", introduction.trim_end())
    }

    /// Adds the outline to a file that has the statement. Without goals, the file stays as its author
    /// wrote it.
    pub(crate) fn add_outline(&self, file: &mut File) {
        let has_goals = self.parts.iter().any(|part| part.goal.is_some());
        if !has_goals || file.name != self.main_file() {
            return;
        }
        let Ok(source) = str::from_utf8(&file.bytes) else {
            return;
        };

        let text = if self.edits_project() {
            self.with_outline(source)
        } else {
            problem_text::extend_header(&file.name, source, &self.outline_paragraphs(), COLUMNS)
        };
        file.bytes = text.into_bytes();
    }

    fn outline_paragraphs(&self) -> Vec<String> {
        let mut paragraphs = vec![INTRODUCTION.to_string()];
        for (part, number) in self.parts.iter().zip(1..) {
            paragraphs.push(format!(
                "Part {number}: {}",
                self.describe_part(part, number)
            ));
        }
        paragraphs
    }

    /// Returns a part's title, rules, minutes and goal.
    fn describe_part(&self, part: &Part, number: usize) -> String {
        let mut text = part.title.clone();
        if let Some(rules) = self.unnamed_rules(number) {
            text += &format!(" ({rules})");
        }
        if let Some(minutes) = part.minutes {
            text += &format!(", {minutes} min");
        }
        if let Some(goal) = &part.goal {
            text += &format!(". {goal}");
        }
        text
    }
}
