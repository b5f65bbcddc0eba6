//! Formats the values and the instructions in a failure report.

use subprocess::report::abbreviate;

const MAX_VALUE_BYTES: usize = 1000;

/// Returns a body or a field on one line. A long one loses its middle.
pub(crate) fn value_line(text: &str) -> String {
    let text = abbreviate(text, MAX_VALUE_BYTES);
    Vec::from_iter(text.lines().map(str::trim)).join(" ")
}

/// Fills lines with `phrases`, without breaking any of them.
pub(crate) fn prose(phrases: &[&str]) -> String {
    let mut lines: Vec<String> = Vec::new();
    for phrase in phrases.iter().filter(|phrase| !phrase.is_empty()) {
        match lines.last_mut() {
            Some(line) if line.len() + phrase.len() < 76 => *line += &format!(" {phrase}"),
            _ => lines.push((*phrase).into()),
        }
    }
    lines.into_iter().map(|line| line + "\n").collect()
}

/// Turns `/tags/0/name` into `tags[0].name`.
pub(crate) fn field(pointer: &str) -> String {
    let step = |step: &str| match step.parse::<usize>() {
        Ok(index) => format!("[{index}]"),
        Err(_) => format!(".{step}"),
    };
    let path: String = pointer.split('/').skip(1).map(step).collect();
    match path.strip_prefix('.') {
        Some(path) => path.into(),
        None => format!("the body{path}"),
    }
}

/// Fills lines with the words of `text`.
pub(crate) fn paragraph(text: &str) -> String {
    prose(&text.split(' ').collect::<Vec<_>>())
}
