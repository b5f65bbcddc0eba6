//! Converts an exercise's problem statement from a comment to Markdown.

use crate::{Course, CourseError, Exercise, escape_controls, problem_text};

impl Course {
    /// Returns a stage's statement, or else the stub's leading comment without its comment markers.
    pub fn problem_markdown(&self, exercise: &Exercise) -> Result<String, CourseError> {
        if exercise.edits_project() {
            return self.statement(exercise);
        }
        Ok(exercise.problem_in(&self.bundle().text(&exercise.main_path())?))
    }
}

impl Exercise {
    /// Returns the leading comment of `stub`, the text of the main file, as Markdown.
    pub fn problem_in(&self, stub: &str) -> String {
        let file = self.main_file();
        let header =
            problem_text::docstring(file, stub).unwrap_or(problem_text::header(file, stub));
        let header = escape_controls(header);
        let mut markers = problem_text::markers(file).iter();
        let marker = markers.find(|marker| header.starts_with(**marker));
        let lines = header.lines().map(|line| {
            let line = marker
                .and_then(|marker| line.strip_prefix(marker))
                .unwrap_or(line);
            line.strip_prefix(' ')
                .filter(|_| marker.is_some())
                .unwrap_or(line)
        });
        let text = lines.collect::<Vec<_>>().join("\n");
        let text = text
            .strip_prefix(&format!("{}\n", self.title))
            .unwrap_or(&text);
        fence_examples(text)
    }
}

/// Puts indented examples in code fences. Markdown would reflow those that are indented by less than
/// four spaces or that follow a list.
fn fence_examples(text: &str) -> String {
    let mut in_fence = false;
    let paragraphs = text.split("\n\n").map(|paragraph| {
        let fences = paragraph.matches("```").count();
        in_fence ^= fences % 2 == 1;
        let lines: Vec<&str> = paragraph.lines().collect();
        let start = example_start(&lines).filter(|_| !in_fence && fences == 0);
        let Some((prose, example)) = start.map(|start| lines.split_at(start)) else {
            return paragraph.into();
        };
        // An indented fence stays inside the list item that it follows.
        let is_deep = example.iter().all(|line| line.starts_with("   "));
        let fence = [if is_deep { "   ```" } else { "  ```" }];
        [prose, &fence, example, &fence].concat().join("\n")
    });
    paragraphs.collect::<Vec<String>>().join("\n\n")
}

/// Returns the index of the line at which a paragraph turns into an example, if it does.
fn example_start(lines: &[&str]) -> Option<usize> {
    let has_columns = |line: &&str| line.trim().contains("   ");
    match lines.iter().rposition(|line| !line.starts_with("  ")) {
        Some(last) => Some(last + 1 + lines[last + 1..].iter().position(has_columns)?),
        None => (!lines.first()?.starts_with("   ") || lines.iter().any(has_columns)).then_some(0),
    }
}
