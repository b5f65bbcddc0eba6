//! Wrong answers. Each is a diff against the solution, with a description of the mistake and a
//! hint.

use crate::{File, Language, problem_text};

/// A wrong answer, stored in `solutions/…/wrong/NAME.diff`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WrongAnswer {
    /// The file name without `.diff`.
    pub name: String,
    /// A one-sentence description of the mistake.
    pub why: String,
    /// The hint for a learner who makes this mistake.
    pub hint: String,
    /// The header above the diff, including the `why:` and `hint:` lines.
    pub head: String,
    /// One unified diff per file.
    diffs: Vec<FileDiff>,
}

/// Starts the diff of a file that is added.
const NO_OLD_FILE: &str = "--- /dev/null";

#[derive(Clone, Debug, PartialEq, Eq)]
struct FileDiff {
    file: String,
    diff: String,
    is_new: bool,
}

/// A wrong answer's name and the result of parsing its file.
pub type NamedWrongAnswer = (String, Result<WrongAnswer, WrongAnswerError>);

/// An error in parsing or applying a wrong answer.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum WrongAnswerError {
    /// A required header line is missing.
    #[error("its header needs a non-empty `{0}:` line")]
    MissingHeader(&'static str),
    /// The file contains no diff.
    #[error("there is no unified diff below the header (`--- a/FILE`, `+++ b/FILE`, `@@ … @@`)")]
    NoDiff,
    /// The diff removes a file.
    #[error("it deletes a file, but a wrong answer can only change or add files")]
    DeletesFile,
    /// The diff is malformed.
    #[error("the diff for {file} is malformed: {what}")]
    Malformed {
        /// The file that the diff changes.
        file: String,
        /// The reason.
        what: String,
    },
    /// The diff changes a file that isn't part of the solution.
    #[error("it changes {file}, which is not part of the solution")]
    NoSuchFile {
        /// The file named in the diff.
        file: String,
    },
    /// The solution has changed since the diff was created.
    #[error(
        "it does not apply to the solution's {file}: {what}; update it with `backlings dev \
         rebase`, or recreate it with `backlings dev wrong`"
    )]
    DoesNotApply {
        /// The file that the diff changes.
        file: String,
        /// Which hunk failed, and why.
        what: String,
    },
}

impl WrongAnswer {
    /// Returns the language in a name such as `no_timeout.go`. For a stage, such an answer is a diff
    /// against that language's reference, and only its learners get the hint.
    pub fn language(name: &str) -> Option<Language> {
        Language::find(name.rsplit_once('.')?.1, &Language::KNOWN)
    }

    /// Parses the contents of a wrong answer's file.
    ///
    /// # Errors
    /// Fails if a header line or the diff is missing, or if the diff deletes a file.
    pub fn parse(name: &str, text: &str) -> Result<Self, WrongAnswerError> {
        let text = text.replace("\r\n", "\n");

        if text.contains("\n+++ /dev/null") {
            return Err(WrongAnswerError::DeletesFile);
        }

        // The diff begins with a line that starts with `--- a/`, unless it adds its first file.
        let starts = ["--- a/", NO_OLD_FILE].map(|start| text.find(start));
        let (head, body) = match starts.into_iter().flatten().min() {
            Some(at) if at == 0 || text[..at].ends_with('\n') => text.split_at(at),
            _ => (text.as_str(), ""),
        };

        let why = header_value(head, "why")?;
        let hint = header_value(head, "hint")?;

        let diffs = split_by_file(body);
        if diffs.is_empty() {
            return Err(WrongAnswerError::NoDiff);
        }
        Ok(Self {
            name: name.to_string(),
            why,
            hint,
            head: head.to_string(),
            diffs,
        })
    }

    /// Returns whether the diff changes this file.
    pub(crate) fn changes(&self, file: &str) -> bool {
        self.diffs.iter().any(|it| it.file == file)
    }

    /// Applies the diff to the solution's files and returns the result.
    ///
    /// # Errors
    /// Fails if the diff is malformed or doesn't apply.
    pub fn apply(&self, solution: &[File]) -> Result<Vec<File>, WrongAnswerError> {
        let mut files = solution.to_vec();
        for FileDiff { file, diff, is_new } in &self.diffs {
            let malformed = |what: String| WrongAnswerError::Malformed {
                file: file.clone(),
                what,
            };
            let patch =
                diffy::Patch::from_str(diff).map_err(|error| malformed(error.to_string()))?;
            if patch.hunks().is_empty() {
                return Err(malformed("it has no `@@` hunk".into()));
            }

            if *is_new {
                files.retain(|other| other.name != *file);
                files.push(File::new(file, ""));
            }
            let target = files
                .iter_mut()
                .find(|candidate| candidate.name == *file)
                .ok_or_else(|| WrongAnswerError::NoSuchFile { file: file.clone() })?;
            let before = target.text().replace("\r\n", "\n");
            let after = apply_patch(file, &before, &patch).map_err(|what| {
                let file = file.clone();
                WrongAnswerError::DoesNotApply { file, what }
            })?;
            target.bytes = after.into_bytes();
        }
        Ok(files)
    }
}

/// Applies a patch, locating each hunk by its content if its lines have moved.
fn apply_patch(file: &str, before: &str, patch: &diffy::Patch<'_, str>) -> Result<String, String> {
    // A Python or Go diff may count its lines from the start of the code, as in the course's file.
    let header_length = problem_text::header(file, before).lines().count();
    let has_docstring = problem_text::docstring(file, before).is_some();
    let has_go_header = file.ends_with(".go") && header_length > 0;
    let may_skip_header = has_docstring || has_go_header;

    let file_lines: Vec<&str> = before.split_inclusive('\n').collect();
    let mut after = String::new();
    let mut next_line = 0;
    // How far the previous hunk was from the position in its header.
    let mut shift = 0;
    for (hunk, number) in patch.hunks().iter().zip(1..) {
        // Ignore context lines from the problem statement, which may have been reworded.
        let ignored_lines = if may_skip_header {
            0
        } else {
            statement_context(file, hunk)
        };
        let (old_lines, new_lines) = old_and_new_lines(&hunk.lines()[ignored_lines..]);

        let stated_start = hunk.old_range().start().saturating_sub(1) + ignored_lines;
        let locate_near = |index| locate_hunk(&file_lines, next_line, &old_lines, index);
        let mut location = locate_near(stated_start.saturating_add_signed(shift));
        if location.is_err() && may_skip_header {
            let code_start = header_length + 1;
            location = locate_near(code_start + stated_start);
        }
        let start = location.map_err(|what| format!("hunk {number}: {what}"))?;
        shift = start as isize - stated_start as isize;

        after.extend(file_lines[next_line..start].iter().copied());
        after.extend(new_lines);
        next_line = start + old_lines.len();
    }

    after.extend(file_lines[next_line..].iter().copied());
    Ok(after)
}

/// Returns the text that a hunk's lines describe, before and after the change.
fn old_and_new_lines<'t>(lines: &[diffy::Line<'t, str>]) -> (Vec<&'t str>, Vec<&'t str>) {
    let mut old_lines = Vec::new();
    let mut new_lines = Vec::new();
    for line in lines {
        match *line {
            diffy::Line::Context(text) => {
                old_lines.push(text);
                new_lines.push(text);
            }
            diffy::Line::Delete(text) => old_lines.push(text),
            diffy::Line::Insert(text) => new_lines.push(text),
        }
    }
    (old_lines, new_lines)
}

/// Counts the context lines at the start of a hunk that belong to the problem statement.
fn statement_context(file: &str, hunk: &diffy::Hunk<'_, str>) -> usize {
    let is_statement = |line: &&diffy::Line<'_, str>| match line {
        diffy::Line::Context(text) => !problem_text::header(file, text).is_empty(),
        _ => false,
    };
    hunk.lines().iter().take_while(is_statement).count()
}

/// Finds the position of `lines`. Tries the expected index first, and otherwise requires a unique
/// match.
fn locate_hunk(
    text: &[&str],
    from: usize,
    lines: &[&str],
    expected: usize,
) -> Result<usize, String> {
    let matches_at = |at: &usize| text.get(*at..at + lines.len()) == Some(lines);
    if expected >= from && matches_at(&expected) {
        return Ok(expected);
    }

    let matches: Vec<usize> = (from..text.len()).filter(matches_at).take(2).collect();
    match matches[..] {
        [] => Err("its lines were not found".into()),
        [index] => Ok(index),
        [first, second, ..] => Err(format!(
            "its lines appear more than once, at {} and {}, so it needs more context lines",
            first + 1,
            second + 1
        )),
    }
}

/// Returns the value of the first `KEY: VALUE` line in `head`, which must not be empty.
fn header_value(head: &str, key: &'static str) -> Result<String, WrongAnswerError> {
    let prefix = format!("{key}:");
    let value = head.lines().find_map(|line| line.strip_prefix(&prefix));

    match value.map(str::trim) {
        None | Some("") => Err(WrongAnswerError::MissingHeader(key)),
        Some(value) => Ok(value.to_string()),
    }
}

/// Splits a diff into one diff per file, at each `--- a/FILE` or `--- /dev/null` line that is
/// followed by `+++ b/FILE`.
fn split_by_file(body: &str) -> Vec<FileDiff> {
    let lines: Vec<&str> = body.split_inclusive('\n').collect();
    let mut diffs: Vec<FileDiff> = Vec::new();
    for (index, line) in lines.iter().enumerate() {
        let next = lines.get(index + 1).unwrap_or(&"");
        let is_new = line.starts_with(NO_OLD_FILE);
        if let Some(new_path) = next.strip_prefix("+++ b/")
            && let Some(path) = line.strip_prefix("--- a/").or(is_new.then_some(new_path))
        {
            diffs.push(FileDiff {
                file: path.split('\t').next().unwrap_or(path).trim().into(),
                diff: line.to_string(),
                is_new,
            });
        } else if let Some(last) = diffs.last_mut() {
            last.diff.push_str(line);
        }
    }
    diffs
}

#[cfg(test)]
mod tests {
    use super::*;

    const DIFF: &str = "why: off by one\nhint: look at the end\n--- a/x.rs\n+++ b/x.rs\n@@ -1,2 +1,2 @@\n one\n-two\n+three\n";

    fn solution() -> Vec<File> {
        ["x.rs", "y.rs"]
            .map(|name| File {
                name: name.into(),
                bytes: b"one\ntwo\n".to_vec(),
            })
            .into()
    }

    #[test]
    fn wrong_answer_is_parsed_and_applied() {
        for text in [DIFF.to_string(), DIFF.replace('\n', "\r\n")] {
            let wrong = WrongAnswer::parse("off", &text).unwrap();
            assert_eq!(
                (wrong.why.as_str(), wrong.hint.as_str()),
                ("off by one", "look at the end")
            );
            let files = wrong.apply(&solution()).unwrap();
            assert_eq!(files[0].bytes, b"one\nthree\n");
            assert_eq!(files[1], solution()[1]);
        }
    }

    #[test]
    fn hunks_apply_after_their_lines_have_moved() {
        let wrong = |diff: &str| {
            let text = format!("why: a\nhint: b\n--- a/x.rs\n+++ b/x.rs\n{diff}");
            WrongAnswer::parse("x", &text).unwrap()
        };
        let apply = |diff: &str, text: &str| {
            let file = File {
                name: "x.rs".into(),
                bytes: text.into(),
            };
            let made = wrong(diff)
                .apply(&[file])
                .map_err(|error| error.to_string())?;
            Ok::<_, String>(String::from_utf8_lossy(&made[0].bytes).into_owned())
        };
        let two = "@@ -1,2 +1,2 @@\n one\n-two\n+2\n@@ -4,2 +4,2 @@\n four\n-five\n+5\n";
        for text in [
            "one\ntwo\n3\nfour\nfive\n",
            "new\none\ntwo\nfour\nfive\n",
            "one\r\ntwo\r\nfour\r\nfive\r\n",
        ] {
            let expected = text
                .replace("\r\n", "\n")
                .replace("two", "2")
                .replace("five", "5");
            assert_eq!(apply(two, text).unwrap(), expected);
        }
        // The context lines may come from an outdated problem statement.
        let below = "@@ -1,3 +1,3 @@\n //! Old.\n \n-one\n+1\n";
        assert_eq!(
            apply(below, "//! New.\n//! More.\n\none\n").unwrap(),
            "//! New.\n//! More.\n\n1\n"
        );
        let one = "@@ -9 +9 @@\n-one\n+1\n";
        assert_eq!(
            apply("@@ -3 +3 @@\n-one\n+1\n", "one\ntwo\none\n").unwrap(),
            "one\ntwo\n1\n"
        );
        let twice = apply(one, "one\ntwo\none\n").unwrap_err();
        assert!(twice.contains("more than once, at 1 and 3"), "{twice}");
        let gone = apply(one, "two\n").unwrap_err();
        assert!(gone.contains("hunk 1: its lines were not found"), "{gone}");
    }

    #[test]
    fn several_files_can_be_changed() {
        let text = format!(
            "{DIFF}--- a/y.rs\t2026-01-01\n+++ b/y.rs\t2026-01-01\n@@ -1,2 +1 @@\n one\n-two\n"
        );
        let files = WrongAnswer::parse("both", &text)
            .unwrap()
            .apply(&solution())
            .unwrap();
        assert_eq!(files[0].bytes, b"one\nthree\n");
        assert_eq!(files[1].bytes, b"one\n");
    }

    #[test]
    fn missing_header_or_diff_is_reported() {
        let parse = |text: &str| WrongAnswer::parse("x", text).unwrap_err();
        assert_eq!(
            parse("hint: a\n--- a/x.rs\n"),
            WrongAnswerError::MissingHeader("why")
        );
        assert_eq!(
            parse("why: a\nhint:  \n--- a/x.rs\n"),
            WrongAnswerError::MissingHeader("hint")
        );
        assert_eq!(parse("why: a\nhint: b\n"), WrongAnswerError::NoDiff);
        assert_eq!(
            parse("why: a\nhint: b\n--- a/x.rs\nno\n"),
            WrongAnswerError::NoDiff
        );
    }

    #[test]
    fn diff_can_add_a_file_but_not_delete_one() {
        let addition = "--- /dev/null\n+++ b/z.rs\n@@ -0,0 +1 @@\n+one\n";
        let deletion = "--- a/y.rs\n+++ /dev/null\n@@ -1,2 +0,0 @@\n-one\n-two\n";
        let with = |change: &str| {
            let as_first = DIFF.replace("--- a/", &format!("{change}--- a/"));
            [as_first, format!("{DIFF}{change}")].map(|text| WrongAnswer::parse("x", &text))
        };

        for parsed in with(addition) {
            let files = parsed.unwrap().apply(&solution()).unwrap();
            assert_eq!(files[0].bytes, b"one\nthree\n");
            assert_eq!(files[2], File::new("z.rs", "one\n"));
        }
        for parsed in with(deletion) {
            assert_eq!(parsed, Err(WrongAnswerError::DeletesFile));
        }
    }

    #[test]
    fn diff_that_does_not_apply_is_reported() {
        let apply = |text: &str| {
            WrongAnswer::parse("x", text)
                .unwrap()
                .apply(&solution())
                .unwrap_err()
        };
        assert!(matches!(
            apply(&DIFF.replace("-two", "-2")),
            WrongAnswerError::DoesNotApply { .. }
        ));
        assert!(matches!(
            apply(&DIFF.replace("x.rs", "z.rs")),
            WrongAnswerError::NoSuchFile { .. }
        ));
        assert!(matches!(
            apply(&DIFF.replace("@@ -1,2 +1,2 @@", "@@ nonsense @@")),
            WrongAnswerError::Malformed { .. }
        ));
        assert!(matches!(
            apply(&DIFF[..DIFF.find("@@").unwrap()]),
            WrongAnswerError::Malformed { .. }
        ));
    }
}
