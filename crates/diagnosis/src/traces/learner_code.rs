//! Decides whether a path in a stack trace is one of the learner's files.

use std::collections::HashMap;
use std::fmt;
use std::path::Path;

use backlings_base::iter::only;
use backlings_base::syntax::{Code, Syntax};
use backlings_course::File;
use backlings_judge::Location;

use crate::Frame;
use crate::project::Project;
use crate::starting_code::StartingCode;

const MAX_CODE_CHARS: usize = 300;

/// The learner's files, and the directory that they ran in.
pub(crate) struct LearnerCode<'a> {
    /// The directory with a final slash, with and without its symbolic links resolved.
    prefixes: Vec<String>,
    shown_dir: &'a str,
    files: HashMap<&'a str, &'a File>,
    starting_code: Option<&'a StartingCode<'a>>,
}

/// A line in one of the learner's files.
#[derive(Clone, Copy)]
pub(crate) struct SourceLine<'a> {
    shown_dir: &'a str,
    pub(super) file: &'a File,
    pub(super) number: usize,
}

/// The line to show for a stack.
#[derive(Clone, Copy)]
pub(super) struct Culprit<'a> {
    pub(super) line: SourceLine<'a>,
    /// The innermost line, if that is in starting code which `line` has called.
    callee: Option<SourceLine<'a>>,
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
            starting_code: None,
        }
    }

    pub(super) fn of_project(project: &'a Project<'a>) -> Self {
        Self::new(&project.dir, &project.shown_dir, project.files)
            .continuing(&project.starting_code)
    }

    pub(super) fn continuing(mut self, starting_code: &'a StartingCode<'a>) -> Self {
        self.starting_code = Some(starting_code);
        self
    }

    /// Chooses among a stack's lines, which come innermost first. If the first is in unedited starting
    /// code, the mistake is more likely in the nearest caller that the learner has written.
    pub(super) fn culprit(
        &self,
        lines: impl IntoIterator<Item = SourceLine<'a>>,
    ) -> Option<Culprit<'a>> {
        let mut lines = lines.into_iter().peekable();
        let innermost = lines.next()?;

        if lines.peek().is_some()
            && let Some(provided) = self.starting_code
            && provided.is_unedited(innermost.file)
            && let Some(line) = lines.find(|it| !provided.has_line(it.file, it.number))
        {
            let callee = Some(innermost);
            return Some(Culprit { line, callee });
        }
        Some(innermost.into())
    }

    pub(super) fn is_unedited(&self, file: &File) -> bool {
        self.starting_code.is_some_and(|it| it.is_unedited(file))
    }

    /// Returns the first line of each file, in the order of the files' paths.
    pub(super) fn first_lines(&self) -> Vec<SourceLine<'a>> {
        let mut lines = Vec::from_iter(self.files.keys().filter_map(|name| self.line(name, 1)));
        lines.sort_by_key(|line| &line.file.name);
        lines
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

impl<'a> From<SourceLine<'a>> for Culprit<'a> {
    fn from(line: SourceLine<'a>) -> Self {
        Self { line, callee: None }
    }
}

impl Culprit<'_> {
    /// Adds the line of starting code that was reached, if there is one, to what happened.
    pub(super) fn summary(self, what_happened: &str) -> String {
        match self.callee {
            Some(callee) => format!(
                "{what_happened}\nin a call that reaches {callee}: {}",
                callee.code()
            ),
            None => what_happened.into(),
        }
    }
}

impl fmt::Display for SourceLine<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.file.name, self.number)
    }
}
