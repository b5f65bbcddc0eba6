//! The code on an exercise's page, which its problem statement refers to.

use backlings_course::{Course, CourseError, Exercise, escape_controls, problem_text};
use backlings_ui::html::escape;

use crate::book::html::{Layout, blocks};

/// Renders the files that the learner edits, followed by the provided files, which are collapsed.
/// An incident shows no code, because finding the relevant file is part of the task, and a stage
/// has none of its own.
pub(super) fn html(
    course: &Course,
    exercise: &Exercise,
    layout: &impl Layout,
) -> Result<String, CourseError> {
    if !exercise.has_steps() {
        return Ok(String::new());
    }

    // kit/book leaves sections whose ID starts with `code_` out of the search index.
    let mut html = layout.heading(2, "code_starter", "Starter code");
    for file in course.original_files(exercise)? {
        let name = file.name.as_str();
        if *name == exercise.tests_file() {
            continue;
        }
        let Ok(text) = str::from_utf8(&file.bytes) else {
            continue;
        };

        // The page already shows the problem statement.
        let statement = if name == exercise.main_file() {
            problem_text::header(name, text)
        } else {
            ""
        };
        let code = escape_controls(text.strip_prefix(statement).unwrap_or(text));

        let is_edited = exercise.files.contains(&file.name);
        let open = if is_edited { " open" } else { "" };
        let note = if is_edited { "" } else { " (provided)" };
        html += &format!(
            "<details{open}><summary><code>{}</code>{note}</summary>{}</details>\n",
            escape(name),
            blocks::highlighted(language(name), code.trim_matches(['\r', '\n']))
        );
    }
    Ok(html)
}

/// Returns the highlighter's name for the file's language.
fn language(file: &str) -> &str {
    match file.rsplit('.').next() {
        Some("rs") => "rust",
        Some(known @ ("sql" | "lua" | "json" | "yaml" | "yml" | "toml" | "sh")) => known,
        _ => "plaintext",
    }
}
