//! Reads and rewrites the lines of an answer to a code exercise.

use std::borrow::Cow;

use backlings_base::encoding::decode;
use backlings_base::text::indentation;
use backlings_course::{File, Runner};

use crate::Sources;

/// Returns a file's text, if it is code in the runner's language.
pub fn code(file: &File, runner: Runner) -> Option<Cow<'_, str>> {
    let (_, extension) = file.name.rsplit_once('.')?;
    if extension != runner.extension() {
        return None;
    }

    decode(&file.bytes).ok()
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

/// Returns `for`, `while` or `loop`, if a statement starts such a loop.
pub fn loop_keyword(statement: &str) -> Option<&str> {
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
}
