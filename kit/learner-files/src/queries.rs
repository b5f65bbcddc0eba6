//! SQL files in which each query follows a `-- name: NAME` line.

use crate::{note, read};

/// Like [`read`], but adds a [`note`] about any SQL other than the first query with each of `names`.
#[track_caller]
pub fn read_queries(file: &str, names: &[&str]) -> &'static str {
    let text = read(file);
    for (line, what) in unused(text, names) {
        note(&format!("{file}:{line}: {what}."));
    }
    text
}

fn unused(text: &str, names: &[&str]) -> Vec<(usize, String)> {
    let (mut seen, mut found) = (Vec::new(), Vec::new());
    for (line, number) in text.lines().zip(1..) {
        let comment = line.trim().strip_prefix("--").unwrap_or_default();
        let Some(name) = comment.trim().strip_prefix("name:").map(str::trim) else {
            continue;
        };
        if seen.is_empty()
            && let Some(code) = first_code_line(text).filter(|it| *it < number)
        {
            found.push((
                code,
                "The tests ignore the SQL above the first `-- name:` line".into(),
            ));
        }
        if !names.contains(&name) {
            let names = names.join(", ");
            found.push((
                number,
                format!("The tests ignore `{name}`. They only run {names}"),
            ));
        } else if seen.contains(&name) {
            found.push((
                number,
                format!("`{name}` is defined twice, and the tests only run the first one"),
            ));
        }
        seen.push(name);
    }
    found
}

/// Returns the number of the first line that isn't blank or a comment.
fn first_code_line(text: &str) -> Option<usize> {
    let mut rest = text.trim_start();
    loop {
        let end = match rest.as_bytes() {
            [] => return None,
            [b'-', b'-', ..] => "\n",
            [b'/', b'*', ..] => "*/",
            _ => return Some(text[..text.len() - rest.len()].split('\n').count()),
        };
        rest = rest.split_once(end)?.1.trim_start();
    }
}

#[cfg(test)]
mod tests {
    use super::unused;

    #[test]
    fn only_sql_that_never_runs_is_reported() {
        for (text, lines) in [
            ("-- Title\n/* b\nc */\n-- name: a\nSELECT 1;", &[][..]),
            ("-- Title\nSELECT 2;\n-- name: a\nSELECT 1;", &[2]),
            ("-- name: a\nSELECT 1;\n--name:a\n-- name: b", &[3, 4]),
        ] {
            let found = unused(text, &["a"]);
            assert_eq!(Vec::from_iter(found.iter().map(|it| it.0)), lines, "{text}");
        }
    }
}
