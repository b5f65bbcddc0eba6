//! Reads and rewrites the lines of an answer to a code exercise.

use backlings_course::{File, Runner};

use crate::trace::LearnerCode;
use crate::{Frame, Request, Sources, Trace, TraceKind};

pub(crate) const STOPPED_IN_LOOP: &str = "Your code was stopped in this loop:";

/// Returns a file's text, if it is code in the runner's language.
pub(crate) fn code(file: &File, runner: Runner) -> Option<&str> {
    let (_, extension) = file.name.rsplit_once('.')?;
    if extension != runner.extension() {
        return None;
    }

    let text = str::from_utf8(&file.bytes).ok()?;
    Some(text.trim_start_matches('\u{feff}'))
}

/// Returns each line, and whether it is part of `main`. In Python, that means a `__main__` block or a
/// `print` at the top level.
pub(crate) fn marking_main(code: &str, runner: Runner) -> impl Iterator<Item = (&str, bool)> {
    let mut is_in_main = false;
    code.lines().map(move |line| {
        let starts_item = line.starts_with(char::is_alphabetic);
        if starts_item {
            let compact = line.replace(' ', "");
            is_in_main = match runner {
                Runner::Rust => {
                    let function = compact
                        .trim_start_matches("pub")
                        .trim_start_matches("async");
                    function.starts_with("fnmain(")
                }
                Runner::Go => compact.starts_with("funcmain("),
                Runner::Python => {
                    let is_guard = compact.starts_with("if") && compact.contains("__main__");
                    is_guard || compact.starts_with("print(")
                }
            };
        }
        (line, is_in_main)
    })
}

/// Returns a copy of the sources in which `replace` has changed some lines. It gets each line without
/// its indentation. The line numbers stay the same.
pub(crate) fn rewrite(
    sources: &Sources,
    runner: Runner,
    replace: impl Fn(&str) -> Option<String>,
) -> Sources {
    let mut files = sources.files.clone();
    for file in &mut files {
        let Some(text) = code(file, runner) else {
            continue;
        };

        let mut rewritten = String::new();
        for line in text.lines() {
            let (indent, statement) = line.split_at(indentation(line));
            rewritten += indent;
            rewritten += replace(statement).as_deref().unwrap_or(statement);
            rewritten.push('\n');
        }
        file.bytes = rewritten.into_bytes();
    }
    Sources::from_files(files)
}

/// Returns the frame at `FILE:LINE`, relative to the exercise's directory, if that file is the
/// learner's.
pub(crate) fn frame(request: &Request<'_>, location: &str) -> Option<Frame> {
    let dir = request.exercise.dir();
    let code = LearnerCode::new(&request.judge.dir.join(&dir), &dir, &request.sources.files);
    Some(code.locate(location)?.frame())
}

/// Describes code that was stopped at these locations, which start with the innermost. A loop may be
/// stopped on any of its lines, so this names its first line too.
pub(crate) fn hang(request: &Request<'_>, locations: &[String]) -> Option<Trace> {
    let frame = locations.iter().find_map(|it| frame(request, it))?;
    let enclosing_loop = locations.iter().find_map(|location| {
        let lines = lines_up_to(request, location)?;
        enclosing_loop(&lines)
    });

    let summary = match enclosing_loop {
        Some(line) if line == frame.line => STOPPED_IN_LOOP.into(),
        Some(line) => format!("Your code was stopped here, inside the loop on line {line}:"),
        None => "Your code was stopped here:".into(),
    };
    Some(Trace {
        kind: TraceKind::Hang,
        summary,
        frame: Some(frame),
    })
}

/// Returns the lines of the learner's file up to `FILE:LINE`.
fn lines_up_to<'a>(request: &Request<'a>, location: &str) -> Option<Vec<&'a str>> {
    let mut parts = location.split(':');
    let name = parts.next()?;
    let number = parts.next()?.parse().ok()?;

    let file = request.sources.files.iter().find(|it| it.name == name)?;
    let text = code(file, request.exercise.runner())?;
    Some(text.lines().take(number).collect())
}

/// Returns the number of the line that starts the loop around the last of `lines`. A loop over a
/// collection usually ends, so it only counts if there is no other.
fn enclosing_loop(lines: &[&str]) -> Option<usize> {
    let mut depth = usize::MAX;
    let mut over_collection = None;

    for (index, line) in lines.iter().enumerate().rev() {
        let statement = line.trim();
        let is_code = !statement.is_empty() && !statement.starts_with(['#', '/']);
        if !is_code || indentation(line) >= depth {
            continue;
        }
        depth = indentation(line);

        match loop_keyword(statement) {
            Some("for") if statement.contains(" in ") || statement.contains(" range ") => {
                over_collection.get_or_insert(index + 1);
            }
            Some(_) => return Some(index + 1),
            None => {}
        }
    }
    over_collection
}

/// Returns `for`, `while` or `loop`, if a statement starts such a loop.
pub(crate) fn loop_keyword(statement: &str) -> Option<&str> {
    let unlabeled = match statement.split_once(": ") {
        Some((label, rest)) if label.starts_with('\'') => rest,
        _ => statement,
    };
    match unlabeled.split([' ', '(', '{']).next()? {
        keyword @ ("for" | "while") => Some(keyword),
        // In Python and Go, this is a common name for a variable.
        "loop" if unlabeled["loop".len()..].trim_start().starts_with('{') => Some("loop"),
        _ => None,
    }
}

fn indentation(line: &str) -> usize {
    line.len() - line.trim_start().len()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn main_extends_to_the_next_item_at_the_top_level() {
        for (runner, code, expected) in [
            (Runner::Rust, "pub fn main() {\n  a();\n}\nfn b() {}", 3),
            (Runner::Rust, "// fn main() {}\nfn main_loop() {}", 0),
            (Runner::Go, "func main() { a() }\nfunc b() {}", 1),
            (Runner::Python, "if __name__=='__main__':\n  a()\nb = 1", 2),
            (Runner::Python, "def a():\n  print(1)\nprint(a())", 1),
        ] {
            let in_main = marking_main(code, runner).filter(|(_, is_in_main)| *is_in_main);
            assert_eq!(in_main.count(), expected, "{code}");
        }
    }

    #[test]
    fn finds_the_loop_that_may_never_end() {
        for (code, expected) in [
            ("while a:\n  if b:\n\n# note\n    c()", Some(1)),
            ("while a:\n  for b in c:\n    d()", Some(1)),
            ("for i < n {\n\tfor j < n {\n\t\tj--", Some(2)),
            ("def f():\n  for a in b:\n    b.append(a)", Some(2)),
            ("'outer: loop {", Some(1)),
            ("while a:\n  b()\nloop = c()", None),
        ] {
            let lines: Vec<&str> = code.lines().collect();
            assert_eq!(enclosing_loop(&lines), expected, "{code}");
        }
    }
}
