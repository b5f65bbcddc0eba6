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

        let marker = problem_text::marker(file, &header);
        let lines: Vec<&str> = header
            .lines()
            .map(|line| match marker {
                Some(marker) => without_marker(line, marker),
                None => line,
            })
            .collect();

        let text = lines.join("\n");
        let title_line = format!("{}\n", self.title);
        let body = text.strip_prefix(&title_line).unwrap_or(&text);
        fence_examples(body)
    }
}

fn without_marker<'t>(line: &'t str, marker: &str) -> &'t str {
    let line = line.strip_prefix(marker).unwrap_or(line);
    line.strip_prefix(' ').unwrap_or(line)
}

/// Puts indented examples in code fences. Markdown would reflow those that are indented by less than
/// four spaces or that follow a list.
fn fence_examples(text: &str) -> String {
    let mut in_fence = false;
    let mut paragraphs = Vec::new();
    for paragraph in text.split("\n\n") {
        let fences = paragraph.matches("```").count();
        in_fence ^= fences % 2 == 1;
        if in_fence || fences > 0 {
            paragraphs.push(paragraph.to_string());
        } else {
            paragraphs.push(fence_example(paragraph));
        }
    }
    paragraphs.join("\n\n")
}

fn fence_example(paragraph: &str) -> String {
    let lines: Vec<&str> = paragraph.lines().collect();
    let Some(start) = example_start(&lines) else {
        return paragraph.into();
    };
    let (prose, example) = lines.split_at(start);

    // An indented fence stays inside the list item that it follows.
    let is_deep = example.iter().all(|line| line.starts_with("   "));
    let fence = [if is_deep { "   ```" } else { "  ```" }];
    [prose, &fence, example, &fence].concat().join("\n")
}

/// Returns the index of the line at which a paragraph turns into an example, if it does.
fn example_start(lines: &[&str]) -> Option<usize> {
    let has_columns = |line: &&str| line.trim().contains("   ");
    if let Some(last_unindented) = lines.iter().rposition(|line| !line.starts_with("  ")) {
        let indented = last_unindented + 1;
        return Some(indented + lines[indented..].iter().position(has_columns)?);
    }

    let is_shallow = !lines.first()?.starts_with("   ");
    (is_shallow || lines.iter().any(has_columns)).then_some(0)
}
