//! Creates and colors unified diffs.

use std::collections::BTreeSet;

use backlings_course::{File, Language, escape_controls};
use backlings_judge::Sources;

use super::{Style, Tone};

/// Says what the diff of a stage's reference compares.
pub fn stage_caption(language: Language) -> String {
    format!(
        "This diff shows what the stage changes in the {language} reference. It is not a comparison with \
         your code."
    )
}

/// Says what the diff of a part's commit compares, or why it is empty.
pub fn part_caption(number: usize, language: Language, diff: &str) -> String {
    if diff.is_empty() {
        return format!(
            "The {language} reference needs no new code for part {number}, because its libraries or its \
             earlier code already do this."
        );
    }
    format!(
        "This diff shows what part {number} changes in the {language} reference, not in your code."
    )
}

/// Computing a minimal diff takes quadratic time, so longer files are shown as a full replacement.
const MAX_DIFF_LINES: usize = 3_000;

/// Returns the lines of a diff, with its control characters escaped.
pub fn lines(diff: &str, style: &Style) -> Vec<String> {
    escape_controls(diff)
        .lines()
        .map(|line| paint(line, style))
        .collect()
}

fn paint(line: &str, style: &Style) -> String {
    const HEADERS: [&str; 4] = ["--- a/", "+++ b/", "--- /dev/null", "+++ /dev/null"];
    if HEADERS.iter().any(|start| line.starts_with(start)) {
        return style.paint(Tone::Strong, line);
    }

    match line.chars().next() {
        Some('@') => style.paint(Tone::Info, line),
        Some('-') => style.paint(Tone::Bad, line),
        Some('+') => style.paint(Tone::Good, line),
        _ => line.to_string(),
    }
}

/// Compares one of the solution's files with the learner's copy of it.
pub fn with_solution(yours: &Sources, solution: &File, style: &Style) -> String {
    let own = text_of(&yours.files, &solution.name);
    let theirs = solution.text().into_owned();
    if own == theirs {
        return format!(
            "{}: your code is identical to the solution\n",
            solution.name
        );
    }

    let header = format!("--- yours/{0}\n+++ solution/{0}\n", solution.name);
    header + &hunks(&own, &theirs, style)
}

/// Shows how restoring the `earlier` files would change the `current` ones.
pub fn with_earlier(current: &[File], earlier: &[File], style: &Style) -> String {
    let names = BTreeSet::from_iter(current.iter().chain(earlier).map(|file| &file.name));

    let mut text = String::new();
    for name in names {
        let old = text_of(current, name);
        let new = text_of(earlier, name);
        if old != new {
            let name = escape_controls(name);
            text += &format!("--- current/{name}\n+++ restored/{name}\n");
            text += &hunks(&old, &new, style);
        }
    }

    if text.is_empty() {
        text.push_str("The text of the files is the same.\n");
    }
    text
}

/// Returns a file's text with Unix line endings. A missing file is empty.
fn text_of(files: &[File], name: &str) -> String {
    let file = files.iter().find(|file| file.name == name);
    let text = file.map(|file| file.text().replace("\r\n", "\n"));
    text.unwrap_or_default()
}

fn hunks(old: &str, new: &str, style: &Style) -> String {
    let patch = if old.lines().count() > MAX_DIFF_LINES {
        replacement(old, new)
    } else {
        diffy::create_patch(old, new).to_string()
    };

    // Skip the patch's own file headers.
    let hunks = patch.find("@@").map_or("", |start| &patch[start..]);
    lines(hunks, style)
        .into_iter()
        .map(|line| line + "\n")
        .collect()
}

/// Returns a unified diff hunk that removes all of `old` and adds all of `new`.
fn replacement(old: &str, new: &str) -> String {
    let removed = old.lines().count();
    let added = new.lines().count();
    let mut hunk = format!("@@ -1,{removed} +1,{added} @@\n");
    for (sign, text) in [('-', old), ('+', new)] {
        for line in text.split_inclusive('\n') {
            hunk.push(sign);
            hunk.push_str(line);
        }
        if !hunk.ends_with('\n') {
            hunk.push_str("\n\\ No newline at end of file\n");
        }
    }
    hunk
}
