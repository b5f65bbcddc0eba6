//! Fits the text of a failure report into a narrow terminal.

const LABEL_WIDTH: usize = 10;
const TEXT_WIDTH: usize = 76 - LABEL_WIDTH;

/// Returns as many of the last `lines` as fit in `max_rows`, but at least one. A very long line loses
/// its middle, because the message is usually at its start, and the cause of an error at its end.
pub(crate) fn log_rows(lines: &[String], max_rows: usize) -> Vec<String> {
    let mut rows = Vec::new();
    for line in lines.iter().rev() {
        let mut wrapped = wrap(line.trim_end(), (max_rows / 2).max(4));
        if let [_, _, _, .., last] = &mut wrapped[..]
            && last.ends_with('…')
        {
            let skipped = line.chars().count() - (TEXT_WIDTH - 1);
            *last = "…".chars().chain(printable(line).skip(skipped)).collect();
        }
        if !rows.is_empty() && rows.len() + wrapped.len() > max_rows {
            break;
        }
        rows.splice(0..0, wrapped);
    }
    rows
}

fn printable(text: &str) -> impl Iterator<Item = char> {
    text.chars().map(|c| if c.is_control() { ' ' } else { c })
}

/// Splits `text` into at most `max_rows` rows, after a comma or a space where possible. An ellipsis
/// marks where it was cut off.
pub(crate) fn wrap(text: &str, max_rows: usize) -> Vec<String> {
    let characters: Vec<char> = printable(text).take(max_rows * TEXT_WIDTH + 1).collect();
    let (mut rest, mut rows) = (&characters[..], Vec::new());
    while rest.len() > TEXT_WIDTH {
        if rows.len() + 1 == max_rows {
            rows.push(rest[..TEXT_WIDTH - 1].iter().chain(&['…']).collect());
            return rows;
        }
        let is_break = |end: &usize| matches!(rest[end - 1], ',' | ' ');
        let end = (TEXT_WIDTH - 20..=TEXT_WIDTH).rfind(is_break);
        let (row, remainder) = rest.split_at(end.unwrap_or(TEXT_WIDTH));
        rows.push(row.iter().collect());
        rest = remainder;
    }
    rows.extend((!rest.is_empty()).then(|| rest.iter().collect()));
    rows
}

pub(crate) fn labeled(label: &str, rows: &[String]) -> String {
    let labels = [label].into_iter().chain(std::iter::repeat(""));
    let line = |(label, row)| format!("{label:LABEL_WIDTH$}{row}\n");
    labels.zip(rows).map(line).collect()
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_log_line_keeps_both_ends() {
        let line = format!("ERROR query failed {} no such table", "é ".repeat(400));
        let text = log_rows(&["earlier".into(), line], 1).concat();
        assert!(text.starts_with("ERROR query failed"), "{text}");
        assert!(text.ends_with("no such table"), "{text}");
    }
}
