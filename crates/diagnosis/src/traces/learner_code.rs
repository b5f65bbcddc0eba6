//! Decides whether a path in a stack trace is one of the learner's files.

use std::collections::HashMap;
use std::fmt;
use std::path::Path;

use backlings_base::iter::only;
use backlings_base::syntax::{Code, Syntax};
use backlings_course::File;
use backlings_judge::{Frame, Location};

const MAX_CODE_CHARS: usize = 300;

/// The learner's files, and the directory that they ran in.
pub(crate) struct LearnerCode<'a> {
    /// The directory with a final slash, with and without its symbolic links resolved.
    prefixes: Vec<String>,
    shown_dir: &'a str,
    files: HashMap<&'a str, &'a File>,
}

/// A line in one of the learner's files.
#[derive(Clone, Copy)]
pub(crate) struct SourceLine<'a> {
    shown_dir: &'a str,
    pub(super) file: &'a File,
    pub(super) number: usize,
}

impl<'a> LearnerCode<'a> {
    /// `shown_dir` is the path from the workspace's root to the files that the learner edits.
    pub(crate) fn new(dir: &Path, shown_dir: &'a str, files: &'a [File]) -> Self {
        let dirs = dir.canonicalize().into_iter().chain([dir.into()]);
        Self {
            prefixes: dirs
                .map(|dir| format!("{}/", dir.display()).replace('\\', "/"))
                .collect(),
            shown_dir,
            files: files
                .iter()
                .map(|file| (file.name.as_str(), file))
                .collect(),
        }
    }

    pub(super) fn line(&self, path: &str, number: usize) -> Option<SourceLine<'a>> {
        let path = match path.strip_prefix("file://") {
            Some(url_path) => percent_decoded(url_path),
            None => path.replace('\\', "/"),
        };
        let mut prefixes = self.prefixes.iter();
        let name = prefixes
            .find_map(|prefix| path.strip_prefix(prefix))
            .unwrap_or(&path);

        Some(SourceLine {
            shown_dir: self.shown_dir,
            file: self.files.get(name.trim_start_matches("./"))?,
            number,
        })
    }

    /// Looks up `path:line` or `path:line:column`.
    pub(crate) fn locate(&self, location: &str) -> Option<SourceLine<'a>> {
        let location = Location::from(location);
        self.line(&location.path, location.line?)
    }

    /// Finds the last of the learner's files in `text` that a line number follows, in any format:
    /// `app.py:3`, `"app.py", line 3` or `"file": "app.py", "lineno": 3`.
    pub(super) fn last_mention(&self, text: &str) -> Option<SourceLine<'a>> {
        let text = self.shorten_paths(text);
        let is_separator = |it: char| it.is_whitespace() || "\"'=:,()[]{}".contains(it);
        let is_label = |word: &str| ["line", "lineno", "line_number"].contains(&word);

        let words = text.split(is_separator);
        let words = Vec::from_iter(words.filter(|word| !word.is_empty() && !is_label(word)));
        let mut pairs = words.windows(2).rev();
        pairs.find_map(|pair| self.line(pair[0], pair[1].parse().ok()?))
    }

    /// Looks up `name:line`, if only one directory has a file of that name.
    pub(super) fn locate_by_name(&self, location: &str) -> Option<SourceLine<'a>> {
        let location = Location::from(location);
        let paths = self
            .files
            .keys()
            .filter(|path| Path::new(path).ends_with(&location.path));

        self.line(only(paths)?, location.line?)
    }

    /// Returns the only line that matches in the files whose names end with `suffix`. `matches` gets
    /// the line before it and the line itself, without their indentation and comments.
    pub(super) fn only_line(
        &self,
        suffix: &str,
        matches: impl Fn(&Code, &Code) -> bool,
    ) -> Option<SourceLine<'a>> {
        let mut found = Vec::new();
        for file in self.files.values().filter(|it| it.name.ends_with(suffix)) {
            let mut previous = Code::default();
            for (number, line) in (1..).zip(parse(file).lines()) {
                if matches(&previous, &line) {
                    found.extend(self.line(&file.name, number));
                }
                previous = line;
            }
        }
        only(found)
    }

    /// Makes the paths in `text` relative to the learner's directory.
    pub(super) fn shorten_paths(&self, text: &str) -> String {
        let prefixes = self.prefixes.iter();
        prefixes.fold(text.into(), |text, prefix| text.replace(prefix, ""))
    }
}

/// Returns a file's code, in which to search for names.
pub(super) fn parse(file: &File) -> Code {
    Code::new(Syntax::of(&file.name), &file.text())
}

/// Replaces the escapes in a URL's path, such as `%20`.
fn percent_decoded(path: &str) -> String {
    let mut parts = path.split('%');
    let mut bytes = Vec::from(parts.next().unwrap_or_default());
    for part in parts {
        let (digits, rest) = part.split_at_checked(2).unwrap_or_default();
        bytes.extend(u8::from_str_radix(digits, 16).ok());
        bytes.extend(rest.bytes());
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

impl SourceLine<'_> {
    /// Returns the line's text, which is empty if the file has no such line.
    pub(super) fn code(self) -> String {
        let text = self.file.text();
        let mut lines = text.lines();
        let line = lines.nth(self.number.saturating_sub(1)).unwrap_or_default();
        line.trim().chars().take(MAX_CODE_CHARS).collect()
    }

    pub(crate) fn frame(self) -> Frame {
        Frame {
            path: format!("{}/{}", self.shown_dir, self.file.name),
            line: self.number,
            code: self.code(),
        }
    }
}

impl fmt::Display for SourceLine<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.file.name, self.number)
    }
}
