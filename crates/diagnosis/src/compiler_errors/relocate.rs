//! Moves a compiler error from the tests, which the learner can't change, to the line of theirs that
//! causes it.

use backlings_base::text::{has_word, is_word_break};
use backlings_course::{File, Runner};
use backlings_judge::{Diagnostic, Level, Location, Request};
use console::strip_ansi_codes;

use super::declarations::{Change, Line, changes};
use super::{errors, held_value};
use crate::Explained;

/// The only advice for an error in the tests or in another provided file.
pub(crate) const BROKEN_TESTS: &str =
    "The tests can't be changed, and they no longer compile against your code.";

/// How many lines before an error are searched for a use of a changed declaration.
const CONTEXT_LINES: usize = 12;

/// Points each error that is reported elsewhere to the learner's line, if one can be found. Returns
/// whether the first one was in the tests.
pub(crate) fn relocate_errors(request: &Request<'_>, explained: &mut Explained) -> bool {
    for diagnostic in &mut explained.diagnostics {
        held_value::relocate(diagnostic);
    }

    let exercise = request.exercise;
    let is_compiled = matches!(exercise.runner(), Runner::Rust | Runner::Go);
    if !is_compiled || exercise.edits_project() || errors(explained).next().is_none() {
        return false;
    }
    let Ok(original) = request.course.original_files(exercise) else {
        return false;
    };

    let files = Files {
        dir: &exercise.dir(),
        own: &request.sources.files,
        original: &original,
    };
    let errors = explained.diagnostics.iter_mut();
    let errors = errors.filter(|it| it.level == Level::Error);
    let are_in_tests = Vec::from_iter(errors.map(|error| files.relocate(error)));
    are_in_tests[0]
}

/// An exercise's files.
struct Files<'a> {
    /// Their directory, relative to the workspace.
    dir: &'a str,
    own: &'a [File],
    /// The stub, the provided files and the tests.
    original: &'a [File],
}

impl<'a> Files<'a> {
    /// Points an error to the learner's line that causes it, and returns whether it was in the tests.
    fn relocate(&self, error: &mut Diagnostic) -> bool {
        let Some(location) = error.location.clone() else {
            return false;
        };
        let text = strip_ansi_codes(&error.rendered).into_owned();
        let reported_own_line = self.line_at(&location, self.own);
        let mentioned_own_line = first_mention(&text, self.own);
        let provided = self.original.iter().filter(|file| !self.is_own(file));

        // Go reports a name that is declared twice in whichever file comes later in the alphabet.
        if let Some(name) = redeclared_name(&text)
            && let Some(own_line) = reported_own_line.or(mentioned_own_line)
            && let Some(provided_line) = first_mention(&text, provided)
        {
            let title = text.lines().next().unwrap_or_default();
            let advice = format!(
                "{} already declares `{name}`. Delete your declaration, or rename it if it is something else.",
                provided_line.file.name
            );
            error.rendered = format!("{title}\n{}    {advice}", self.quote("at", own_line));
            error.location = Some(self.location(own_line));
            return false;
        }
        if reported_own_line.is_some() {
            return false;
        }

        // An error inside a macro is located in the library or the kit, but its text names the caller.
        let reported = self.line_at(&location, self.original);
        match reported.or_else(|| first_mention(&text, self.own.iter().chain(self.original))) {
            Some(line) if !self.is_own(line.file) => {
                self.explain_error_in_tests(line, mentioned_own_line, error);
                true
            }
            line => {
                error.location = line.map(|it| self.location(it)).or(Some(location));
                false
            }
        }
    }

    /// Rewrites an error in the `test_line`, so that it begins with what the learner has changed.
    fn explain_error_in_tests(
        &self,
        test_line: Line<'_>,
        mentioned_own_line: Option<Line<'_>>,
        error: &mut Diagnostic,
    ) {
        let (title, details) = split_title(&error.rendered);
        let change = self.used_change(title, details, test_line);
        let own_line = match &change {
            Some(change) => change.line,
            None => mentioned_own_line,
        };

        let mut rendered = title.to_string();
        rendered.extend(own_line.map(|line| self.quote("at", line)));
        if let Some(Change { original, .. }) = change {
            rendered += "  Restore the original signature:\n";
            rendered += &format!("    {}\n", original.signature);
        }

        // Go's errors have no snippet.
        if test_line.file.name.ends_with(".go") {
            rendered += &self.quote(own_line.map_or("at", |_| "used at"), test_line);
        } else {
            rendered += &self.without_advice_for_tests(details);
        }

        error.rendered = rendered;
        error.location = Some(self.location(own_line.unwrap_or(test_line)));
    }

    /// Keeps rustc's snippet, and those of its notes and suggestions that are about the learner's files.
    fn without_advice_for_tests(&self, details: &str) -> String {
        let lines = Vec::from_iter(details.split_inclusive('\n'));
        let starts_note = |line: &str| strip_ansi_codes(line).starts_with(char::is_alphabetic);
        let mut sections = lines.chunk_by(|_, line| !starts_note(line));

        let mut kept = String::new();
        for line in sections.next().unwrap_or_default() {
            let plain = strip_ansi_codes(line);
            if plain.contains("= help: ") || plain.contains("originates in the macro") {
                break;
            }
            match plain.split_once(" help: ") {
                Some((marks, _)) => kept += &format!("{marks}\n"),
                None => kept += line,
            }
        }

        let is_useful = |section: &String| {
            let plain = strip_ansi_codes(section);
            !plain.contains(" defined here") && first_mention(&plain, self.own).is_some()
        };
        kept.extend(sections.map(<[_]>::concat).filter(is_useful));
        kept
    }

    /// Finds a declaration that differs from the stub's, and that the error or the code before it
    /// uses. The provided files compile with the stub, so such a declaration is the likely fault.
    fn used_change(&self, title: &str, details: &str, reported: Line<'_>) -> Option<Change<'a>> {
        let mut changes = changes(self.original, self.own);
        let title = strip_ansi_codes(title);
        let details = strip_ansi_codes(details);
        // The learner may delete what the tests don't use, and the compiler names what they lack.
        changes.retain(|it| it.line.is_some() || has_word(&title, &it.original.name));

        let code = reported.file.text();
        let lines = Vec::from_iter(code.lines().take(reported.number));
        let mut lines = lines.into_iter().rev().take(CONTEXT_LINES);

        // The reported line is the best evidence, then the error, and then the lines above.
        let best_evidence = [lines.next()?, &title, &details];
        let index = best_evidence.into_iter().chain(lines).find_map(|text| {
            let is_used = |change: &Change<'_>| has_word(text, &change.original.name);
            changes.iter().position(is_used)
        })?;
        Some(changes.swap_remove(index))
    }

    fn is_own(&self, file: &File) -> bool {
        self.own.iter().any(|own| own.name == file.name)
    }

    /// Returns the line that a location means, if it is in one of the `files`.
    fn line_at(&self, location: &Location, files: &'a [File]) -> Option<Line<'a>> {
        let name = location.path_from(self.dir)?;
        Some(Line {
            file: files.iter().find(|file| file.name == name)?,
            number: location.line?,
        })
    }

    fn location(&self, line: Line<'_>) -> Location {
        Location::new(&line.file.name, line.number).under(self.dir)
    }

    /// Formats a line like the location of a Go or Python error.
    fn quote(&self, label: &str, line: Line<'_>) -> String {
        let text = line.file.text();
        let code = text.lines().nth(line.number.saturating_sub(1));
        let code = code.unwrap_or_default().trim();
        format!("  {label} {}\n    {code:.200}\n", self.location(line))
    }
}

/// Splits an error before the line with its location.
fn split_title(error: &str) -> (&str, &str) {
    let title_lines = error.split_inclusive('\n').take_while(|line| {
        let line = strip_ansi_codes(line);
        !line.starts_with("  at ") && !line.trim_start().starts_with("--> ")
    });
    error.split_at(title_lines.map(str::len).sum())
}

/// Returns the first `FILE:LINE` in `text` that is in one of the `files`.
fn first_mention<'a>(text: &str, files: impl IntoIterator<Item = &'a File>) -> Option<Line<'a>> {
    let mentions = files.into_iter().filter_map(|file| mention(text, file));
    mentions
        .min_by_key(|(offset, _)| *offset)
        .map(|(_, line)| line)
}

/// Returns the first `FILE:LINE` in `text` that is in `file`, and its offset.
fn mention<'a>(text: &str, file: &'a File) -> Option<(usize, Line<'a>)> {
    let prefix = format!("{}:", file.name);
    text.match_indices(&prefix).find_map(|(offset, _)| {
        // The standard library and the kit may have a file of the same name.
        let path = text[..offset].rsplit(char::is_whitespace).next()?;
        let is_beside_tests = ["", "./", ".\\"].contains(&path)
            || path.starts_with("exercises/") && path.ends_with('/');
        if !is_beside_tests {
            return None;
        }

        let digits = text[offset + prefix.len()..].split(is_word_break).next()?;
        let number = digits.parse().ok()?;
        Some((offset, Line { file, number }))
    })
}

/// Returns the name in Go's errors about a duplicate declaration.
fn redeclared_name(error: &str) -> Option<&str> {
    let title = error.lines().next()?;
    let (subject, _) = title
        .split_once(" redeclared")
        .or_else(|| title.split_once(" already declared at "))?;
    subject.rsplit(' ').next()
}

#[cfg(test)]
mod tests;
