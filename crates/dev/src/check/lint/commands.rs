//! Checks that the commands in a text can be pasted into a stock zsh, the default shell of macOS. In
//! it, `#` doesn't start a comment, and a pattern that matches no file is an error. They must
//! also be free of [side effects](super::side_effects).

use backlings_base::text::shell::{Script, is_command};
use backlings_course::{Course, RECORD_FILE, Topic, problem_text};
use pulldown_cmark::{CodeBlockKind, Event, Parser, Tag};

use super::side_effects::SideEffects;
use crate::check::finding::{Finding, Rule};

const PROMPT: &str = "$ ";
const COMMENT: &str = "zsh passes a comment to the command: move it into the prose, or label a \
    script's listing `bash`";
const PATTERN: &str = "zsh rejects a pattern that matches no file: quote it or, if it is meant to \
    match files, write it like `./*.log`";

/// Checks a topic's chapters, statements, hints and afterwords.
pub fn topic(course: &Course, topic: &Topic) -> Vec<Finding> {
    let bundle = course.bundle();
    let mut findings = Vec::new();
    for root in ["exercises", "solutions"] {
        // Other rules report files that are missing or unreadable.
        let paths = bundle.list(&format!("{root}/{}", topic.dir()));
        for path in paths.unwrap_or_default() {
            if !path.ends_with(RECORD_FILE)
                && let Ok(text) = bundle.text(&path)
            {
                findings.extend(check_commands(&path, &text));
            }
        }
    }
    findings
}

/// Checks the commands in the file at `path`: its `sh` blocks, the prompts of its `console` blocks,
/// and its inline code that runs a well-known program.
pub fn check_commands(path: &str, text: &str) -> Vec<Finding> {
    let mut findings = Vec::new();
    for markdown in passages(path, text) {
        for (line, problem) in check_markdown(&markdown) {
            let what = format!("`{}`: {problem}", line.trim());
            findings.push(Finding::new(Rule::Commands, path, what));
        }
    }
    findings
}

/// Returns the Markdown in a file.
fn passages(path: &str, text: &str) -> Vec<String> {
    if path.ends_with(".md") || path.ends_with(".md.txt") {
        return vec![text.into()];
    }
    if path.ends_with(".toml") {
        let table: toml::Table = text.parse().unwrap_or_default();
        return strings(toml::Value::Table(table));
    }
    if path.ends_with(".diff") {
        let hint = text.lines().find_map(|line| line.strip_prefix("hint:"));
        return hint.into_iter().map(String::from).collect();
    }
    if let Some(docstring) = problem_text::docstring(path, text) {
        return vec![docstring.into()];
    }

    // Each line of a problem statement starts with a comment marker and a space.
    let lines = problem_text::header(path, text).split_inclusive('\n');
    let lines = lines.map(|line| line.split_once(' ').map_or("\n", |(_, rest)| rest));
    vec![lines.collect()]
}

fn strings(value: toml::Value) -> Vec<String> {
    match value {
        toml::Value::String(text) => vec![text],
        toml::Value::Array(values) => values.into_iter().flat_map(strings).collect(),
        toml::Value::Table(table) => table.into_iter().flat_map(|(_, it)| strings(it)).collect(),
        _ => Vec::new(),
    }
}

/// Returns the lines that zsh would misread or that have side effects, each with its problem.
fn check_markdown(markdown: &str) -> Vec<(String, &'static str)> {
    let mut problems = Vec::new();
    let mut events = Parser::new(markdown);
    while let Some(event) = events.next() {
        match event {
            Event::Code(code) if is_command(&code) => problems.extend(check_lines(&code, "")),
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(language))) => {
                let mut code = String::new();
                while let Some(Event::Text(text)) = events.next() {
                    code += &text;
                }
                match &*language {
                    "sh" if !code.starts_with("#!") => problems.extend(check_lines(&code, "")),
                    "console" => problems.extend(check_lines(&code, PROMPT)),
                    _ => {}
                }
            }
            _ => {}
        }
    }
    problems
}

/// Checks the commands that start with `prompt`. Any other line is output.
fn check_lines(code: &str, prompt: &str) -> Vec<(String, &'static str)> {
    let mut problems = Vec::new();
    let mut script = Script::default();
    let mut side_effects = SideEffects::default();
    let mut lines = code.lines();
    while let Some(line) = lines.next() {
        let command = match line.strip_prefix(prompt) {
            Some(command) => command,
            None if script.continues() => line,
            None => continue,
        };

        let is_continuation = script.continues();
        let (unquoted, comment) = script.mask_quotes(command);
        if let Some(problem) = side_effects.check(command, &unquoted, is_continuation) {
            problems.push((line.into(), problem));
        }
        if !comment.is_empty() {
            problems.push((line.into(), COMMENT));
        } else if has_pattern(&unquoted) {
            problems.push((line.into(), PATTERN));
        }

        if let Some(end) = here_document_end(command, &unquoted) {
            lines.find(|line| line.trim() == end);
        }
    }
    problems
}

/// Returns the line that ends a here-document, if `command` starts one.
fn here_document_end<'c>(command: &'c str, unquoted: &str) -> Option<&'c str> {
    let after = &command[unquoted.find("<<")? + 2..];
    let word = after.trim_start_matches([' ', '-', '\'', '"']);
    let end = word.split(|it: char| !it.is_alphanumeric()).next()?;
    end.starts_with(char::is_alphabetic).then_some(end)
}

/// Returns whether a command has a filename pattern that may not be meant as one.
fn has_pattern(unquoted: &str) -> bool {
    let mut code = unquoted.replace("$?", "").replace("$*", "");
    for (open, close) in [("((", "))"), ("[[", "]]"), ("${", "}")] {
        while let Some((before, rest)) = code.split_once(open) {
            let (_, after) = rest.split_once(close).unwrap_or_default();
            code = format!("{before}{after}");
        }
    }

    code.split_whitespace().any(|word| {
        // This is the `test` command, or an optional argument such as `[NAME]`.
        let is_syntax = word
            .strip_prefix('[')
            .is_some_and(|rest| !rest.contains(char::is_lowercase));
        let is_file_pattern = word.contains('/') && !word.contains([':', '=']);
        word.contains('?')
            || (word.contains('[') && !is_syntax)
            || (word.contains('*') && !is_file_pattern)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn problems(language: &str, code: &str) -> Vec<&'static str> {
        let problems = check_markdown(&format!("```{language}\n{code}\n```\n"));
        problems.into_iter().map(|(_, problem)| problem).collect()
    }

    #[test]
    fn comments_and_unquoted_patterns_are_reported() {
        for (code, problem) in [
            ("cargo run  # start", COMMENT),
            ("ls\n# 200", COMMENT),
            ("cat <<'EOF'\n# text\nEOF\nls # list", COMMENT),
            ("curl $API/articles?limit=1", PATTERN),
            ("curl http://a/*", PATTERN),
            ("redis-cli -s r.sock keys *", PATTERN),
            ("pip install psycopg[binary]", PATTERN),
            ("echo $((1 << 2)) \"$(find . -name *.go)\"", PATTERN),
        ] {
            assert_eq!(problems("sh", code), [problem], "{code}");
        }
    }

    #[test]
    fn what_zsh_accepts_is_not_reported() {
        for code in [
            "curl 'a?b' \"[é]\" \\* a#b; echo $? $# ${A:?} $((2 * 3))",
            "python3 -c '\n# a[0]\n'",
            "[ -f a ] && [[ $a == b* ]] && du ./*.log",
            "#!/bin/sh\n# A script.",
        ] {
            assert_eq!(problems("sh", code), [""; 0], "{code}");
        }
        assert_eq!(problems("bash", "ls # A script."), [""; 0]);
    }

    #[test]
    fn only_the_commands_of_a_transcript_are_checked() {
        assert_eq!(problems("console", "$ ls\n# It's [a]"), [""; 0]);
        assert_eq!(problems("console", "$ curl \\\n  a?b"), [PATTERN]);
    }

    #[test]
    fn statements_and_hints_are_checked() {
        for (path, text) in [
            ("a.rs", "//! Run:\n//!\n//! ```sh\n//! ls # a\n//! ```\n"),
            ("a.py", "\"\"\"Run `curl a?b`.\"\"\"\n"),
            ("exercise.toml", "[[part]]\ntry_it = \"`curl a?b`\""),
            ("a.diff", "why: a\nhint: Try `curl a?b`.\n"),
        ] {
            assert_eq!(check_commands(path, text).len(), 1, "{path}");
        }
    }
}
