//! Moves a compiler error from a provided file, which the learner can't change, to the line of
//! theirs that causes it.

use backlings_base::text::{has_word, is_word_break};
use backlings_course::{Course, Exercise, File, Runner};
use backlings_judge::{Diagnostic, Level, Location, Sources, Verdict};

use super::{errors, held_value};

/// How many lines before an error are searched for a use of a changed declaration.
const CONTEXT_LINES: usize = 12;
const RUST_KEYWORDS: [&str; 7] = ["fn", "struct", "enum", "trait", "type", "const", "static"];
const GO_KEYWORDS: [&str; 4] = ["func", "type", "const", "var"];

/// Points each error that is reported elsewhere to the learner's line, if one can be found.
pub fn relocate_errors(
    course: &Course,
    exercise: &Exercise,
    sources: &Sources,
    verdict: &mut Verdict,
) {
    for diagnostic in &mut verdict.diagnostics {
        held_value::relocate(diagnostic);
    }

    let is_compiled = matches!(exercise.runner(), Runner::Rust | Runner::Go);
    if !is_compiled || exercise.edits_project() || errors(verdict).next().is_none() {
        return;
    }
    let Ok(original) = course.original_files(exercise) else {
        return;
    };

    let files = Files {
        dir: &exercise.dir(),
        own: &sources.files,
        original: &original,
    };
    for diagnostic in &mut verdict.diagnostics {
        if diagnostic.level == Level::Error {
            files.relocate(diagnostic);
        }
    }
}

/// An exercise's files.
struct Files<'a> {
    /// Their directory, relative to the workspace.
    dir: &'a str,
    own: &'a [File],
    /// The stub, the provided files and the tests.
    original: &'a [File],
}

/// A line of a file.
#[derive(Clone, Copy)]
struct Line<'a> {
    file: &'a File,
    number: usize,
}

impl<'a> Files<'a> {
    /// Points an error to the learner's line that causes it, unless it is there already.
    fn relocate(&self, error: &mut Diagnostic) {
        let Some(location) = error.location.clone() else {
            return;
        };
        let text = console::strip_ansi_codes(&error.rendered).into_owned();
        let reported_own_line = self.line_at(&location, self.own);
        let mentioned_own_line = first_mention(&text, self.own);

        // Go reports a name that is declared twice in whichever file comes later in the alphabet.
        if let Some(name) = redeclared_name(&text)
            && let Some(own_line) = reported_own_line.or(mentioned_own_line)
            && let Some(provided_file) = self.provided_mention(&text)
        {
            let title = text.lines().next().unwrap_or_default();
            let advice = format!(
                "{} already declares `{name}`. Delete your declaration, or rename it if it is something else.",
                provided_file.name
            );
            error.rendered = format!("{title}\n{}\n    {advice}", self.show(own_line));
            error.location = Some(self.location(own_line));
            return;
        }
        if reported_own_line.is_some() {
            return;
        }

        let provided_line = self
            .line_at(&location, self.original)
            .or_else(|| first_mention(&text, self.original));
        let cause = mentioned_own_line.or_else(|| self.changed_declaration(&text, provided_line));
        if let Some(own_line) = cause {
            self.point_to(own_line, &location, error);
        }
    }

    /// Moves an error to `line`. Its `old_location` stays in the text as the place of use.
    fn point_to(&self, line: Line<'_>, old_location: &Location, error: &mut Diagnostic) {
        let (title, details) = error
            .rendered
            .split_once('\n')
            .unwrap_or((&error.rendered, ""));
        let details = details.replace(
            &format!("  at {old_location}"),
            &format!("  used at {old_location}"),
        );

        error.rendered = format!("{title}\n{}\n{details}", self.show(line));
        error.location = Some(self.location(line));
    }

    /// Returns a file that `text` mentions and that isn't the learner's.
    fn provided_mention(&self, text: &str) -> Option<&'a File> {
        let is_own = |file: &File| self.own.iter().any(|own| own.name == file.name);
        let mut provided = self.original.iter().filter(|file| !is_own(file));
        provided.find(|file| mention(text, file).is_some())
    }

    /// Finds a declaration that differs from the stub's, and that the error or the code before it
    /// uses. The provided files compile with the stub, so only such a declaration can be at fault.
    fn changed_declaration(&self, error: &str, reported: Option<Line<'_>>) -> Option<Line<'a>> {
        let changed_declarations: Vec<_> = self
            .own
            .iter()
            .flat_map(|file| self.changes_in(file))
            .collect();

        let code = reported.map(|line| line.file.text()).unwrap_or_default();
        let reported_number = reported.map_or(0, |line| line.number);
        let lines_up_to_error: Vec<&str> = code.lines().take(reported_number).collect();

        // The reported line is the best evidence, then the error, and then the lines above.
        let mut evidence = vec![error];
        if let Some((reported_line, lines_above)) = lines_up_to_error.split_last() {
            evidence.insert(0, reported_line);
            evidence.extend(lines_above.iter().rev().take(CONTEXT_LINES - 1));
        }

        for text in evidence {
            let used_declaration = changed_declarations
                .iter()
                .find(|(name, _)| has_word(text, name));
            if let Some((_, line)) = used_declaration {
                return Some(*line);
            }
        }
        None
    }

    /// Returns the name and the line of each of the stub's declarations that `file` has changed.
    fn changes_in(&self, file: &'a File) -> Vec<(String, Line<'a>)> {
        let Some(stub) = self.original.iter().find(|it| it.name == file.name) else {
            return Vec::new();
        };
        let original = declarations(stub);

        let mut changes = Vec::new();
        for declaration in declarations(file) {
            let is_in_stub = original.iter().any(|it| it.name == declaration.name);
            let is_unchanged = original
                .iter()
                .any(|it| it.signature == declaration.signature);
            if is_in_stub && !is_unchanged {
                let number = declaration.line;
                changes.push((declaration.name, Line { file, number }));
            }
        }
        changes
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
    fn show(&self, line: Line<'_>) -> String {
        let text = line.file.text();
        let code = text
            .lines()
            .nth(line.number.saturating_sub(1))
            .unwrap_or_default();
        format!("  at {}\n    {:.200}", self.location(line), code.trim())
    }
}

/// Returns the first `FILE:LINE` in `text` that is in one of the `files`.
fn first_mention<'a>(text: &str, files: &'a [File]) -> Option<Line<'a>> {
    let mentions = files.iter().filter_map(|file| mention(text, file));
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

/// A function, a type or a constant.
struct Declaration {
    name: String,
    line: usize,
    /// The text before the body, without whitespace and commas, so that formatting doesn't count.
    signature: String,
}

/// Finds the declarations that start a line of Rust or Go.
fn declarations(file: &File) -> Vec<Declaration> {
    let is_go = file.name.ends_with(".go");
    let text = file.text();
    let lines = Vec::from_iter(text.lines());

    let mut declarations = Vec::new();
    for (index, line) in lines.iter().enumerate() {
        let name = if is_go {
            go_name(line)
        } else {
            rust_name(line)
        };
        let Some(name) = name else {
            continue;
        };

        declarations.push(Declaration {
            name: name.into(),
            line: index + 1,
            signature: signature(&lines[index..]),
        });
    }
    declarations
}

/// Returns the [signature](Declaration::signature) of the declaration that `lines` start with.
fn signature(lines: &[&str]) -> String {
    const MAX_SIGNATURE_LINES: usize = 20;

    lines
        .iter()
        .take(MAX_SIGNATURE_LINES)
        .take_while(|line| !line.trim().is_empty())
        .flat_map(|line| line.chars())
        .take_while(|character| !"{;".contains(*character))
        .filter(|character| !character.is_whitespace() && *character != ',')
        .collect()
}

fn rust_name(line: &str) -> Option<&str> {
    let is_prefix = |word: &&str| {
        word.starts_with("pub(")
            || ["pub", "async", "unsafe"].contains(word)
            || RUST_KEYWORDS.contains(word)
    };
    let mut prefixes = line.split_whitespace().take_while(is_prefix);
    if !prefixes.any(|word| RUST_KEYWORDS.contains(&word)) {
        return None;
    }

    let name = line.split_whitespace().find(|word| !is_prefix(word))?;
    name.split(is_word_break).next()
}

fn go_name(line: &str) -> Option<&str> {
    let (keyword, rest) = line.split_once(' ')?;
    if !GO_KEYWORDS.contains(&keyword) {
        return None;
    }

    let after_receiver = rest.strip_prefix('(').and_then(|it| it.split_once(") "));
    let name = after_receiver.map_or(rest, |(_, after)| after);
    name.split(is_word_break).next().filter(|it| !it.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    const STUB: &str = "package a\n\nfunc other() {}\n\nfunc reverse(list *Node) *Node {\n}\n";
    const PROVIDED: &str =
        "package a\n\ntype Node struct{}\n\nvar UnderTest func(*Node) *Node = reverse\n";

    /// Relocates an error that the Go driver reported at `place`, for the answer in `name`.
    fn relocated(name: &str, answer: &str, message: &str, place: &str) -> Diagnostic {
        let files = Files {
            dir: "exercises/a",
            own: &[File::new(name, answer)],
            original: &[File::new(name, STUB), File::new("provided.go", PROVIDED)],
        };
        let mut error = Diagnostic {
            level: Level::Error,
            rendered: format!("error: {message}\n  at exercises/a/{place}\n    code"),
            location: Some(format!("exercises/a/{place}").into()),
        };
        files.relocate(&mut error);
        error
    }

    #[test]
    fn a_duplicate_is_the_learners_whichever_file_comes_first() {
        let answer = format!("{STUB}type Node struct{{}}\n");
        for (name, reported, other) in [
            ("a.go", "provided.go:3:6", "a.go:7:6"),
            ("z.go", "z.go:7:6", "provided.go:3:6"),
        ] {
            let message =
                format!("Node redeclared in this block\n    ./{other}: other declaration of Node");
            let error = relocated(name, &answer, &message, reported);
            assert_eq!(error.location, Some(format!("exercises/a/{name}:7").into()));
            assert!(
                error
                    .rendered
                    .contains("provided.go already declares `Node`")
            );
        }
    }

    #[test]
    fn a_changed_signature_is_found_without_help_from_the_compiler() {
        let answer = STUB
            .replace("other()", "other(n int)")
            .replace(") *Node", ") int");
        let error = relocated("a.go", &answer, "cannot use reverse", "provided.go:5:35");
        assert_eq!(error.location.unwrap().to_string(), "exercises/a/a.go:5");
    }

    #[test]
    fn an_error_stays_where_it_is_if_no_line_of_the_learners_explains_it() {
        let renamed = STUB.replace("reverse", "flip");
        let reformatted = STUB.replace("(list *Node)", "(\n\tlist *Node,\n)");
        for answer in [renamed, reformatted] {
            let error = relocated("a.go", &answer, "undefined: reverse", "provided.go:5:35");
            assert_eq!(
                error.location.unwrap().to_string(),
                "exercises/a/provided.go:5:35"
            );
        }
    }
}
