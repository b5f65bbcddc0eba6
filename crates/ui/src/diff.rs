//! Creates and colors unified diffs.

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

/// Computing a minimal diff takes quadratic time, so longer files are shown as a full replacement.
const MAX_DIFF_LINES: usize = 3_000;

/// Returns the lines of a diff, with its control characters escaped.
pub fn lines(diff: &str, style: &Style) -> Vec<String> {
    let is_header = |line: &str| {
        let starts = ["--- a/", "+++ b/", "--- /dev/null", "+++ /dev/null"];
        starts.iter().any(|start| line.starts_with(start))
    };
    let paint = |line: &str| match line.chars().next() {
        _ if is_header(line) => style.paint(Tone::Strong, line),
        Some('@') => style.paint(Tone::Info, line),
        Some('-') => style.paint(Tone::Bad, line),
        Some('+') => style.paint(Tone::Good, line),
        _ => line.to_string(),
    };
    escape_controls(diff).lines().map(paint).collect()
}

/// Compares one of the solution's files with the learner's copy of it.
pub fn with_solution(yours: &Sources, solution: &File, style: &Style) -> String {
    let own = yours.files.iter().find(|file| file.name == solution.name);
    let own = own
        .map(|file| String::from_utf8_lossy(&file.bytes).replace("\r\n", "\n"))
        .unwrap_or_default();
    let theirs = String::from_utf8_lossy(&solution.bytes).into_owned();
    if own == theirs {
        return format!(
            "{}: your code is identical to the solution\n",
            solution.name
        );
    }
    let mut text = format!("--- yours/{0}\n+++ solution/{0}\n", solution.name);
    let patch = if own.lines().count() > MAX_DIFF_LINES {
        replacement(&own, &theirs)
    } else {
        diffy::create_patch(&own, &theirs).to_string()
    };
    // Skip the patch's own file headers.
    let hunks = patch.find("@@").map_or("", |start| &patch[start..]);
    for line in lines(hunks, style) {
        text.push_str(&line);
        text.push('\n');
    }
    text
}

/// Returns a unified diff hunk that removes all of `old` and adds all of `new`.
fn replacement(old: &str, new: &str) -> String {
    let (removed, added) = (old.lines().count(), new.lines().count());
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
