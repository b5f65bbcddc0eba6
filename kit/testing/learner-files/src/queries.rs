//! SQL files in which each query follows a `-- name: NAME` line.

use crate::{Sql, note, read};

/// The name of the queries that are only run to show their rows.
pub const SCRATCH: &str = "scratch";

/// Like [`read`], but adds a [`note`] about any SQL other than the first query with each of `names`.
#[track_caller]
pub fn read_queries(file: &str, names: &[&str]) -> &'static str {
    let text = read(file);
    for (line, what) in Queries::parse(Sql::new("", text)).unused(names) {
        note(&format!("{file}:{line}: {what}."));
    }
    text
}

/// A SQL file, divided at its `-- name:` lines.
#[derive(Clone, Debug)]
pub struct Queries {
    /// The text above the first name.
    pub preamble: Sql,
    /// Each name, with the text from its line to the next name.
    pub named: Vec<(&'static str, Sql)>,
}

impl Queries {
    /// Parses the result of [`read_queries`]. If `names` includes [`SCRATCH`], that name may be
    /// repeated.
    #[track_caller]
    pub fn read(file: &'static str, names: &[&str]) -> Self {
        Self::parse(Sql::new(file, read_queries(file, names)))
    }

    /// Divides a file.
    pub fn parse(file: Sql) -> Self {
        let mut named = Vec::new();
        let mut start = file.text.len();
        let mut end = file.text.len();
        for line in file.text.split_inclusive('\n').rev() {
            start -= line.len();
            let comment = line.trim().strip_prefix("--").unwrap_or_default();
            if let Some((key, name)) = comment.split_once(':')
                && (key.trim_start() == "name" || is_scratch_header(key, name))
            {
                named.insert(0, (name.trim(), file.slice(start, end)));
                end = start;
            }
        }
        Self {
            preamble: file.slice(0, end),
            named,
        }
    }

    /// Returns every part with this name, ignoring case.
    pub fn all(&self, name: &str) -> impl Iterator<Item = Sql> {
        self.named
            .iter()
            .filter(move |(known, _)| known.eq_ignore_ascii_case(name))
            .map(|(_, sql)| *sql)
    }

    /// Returns the learner's answer for a name. A leftover TODO comment only causes a note.
    ///
    /// # Panics
    /// Panics if the name is missing. Reports an unfinished step if there is no SQL below it, or
    /// only a TODO comment and a placeholder, which is a `SELECT` without `FROM` or a function call.
    #[track_caller]
    pub fn answer(&self, name: &str) -> Sql {
        let file = self.preamble.file;
        let Some(sql) = self.all(name).next() else {
            panic!("{file} has no `-- name: {name}` line, which the tests need to find the query");
        };

        let tokens = sql.tokens();
        if let Some(todo) = sql.todo("") {
            let is_placeholder = tokens.first().is_none_or(|it| it.is("SELECT"))
                && !tokens.iter().any(|it| it.is("FROM ("));
            assert!(!is_placeholder, "not yet implemented: {}", todo.text);
            note(&format!(
                "{}: Delete the TODO comment when `{name}` is done.",
                todo.location(0)
            ));
        }

        assert!(
            tokens.iter().any(|it| !it.is(";")),
            "not yet implemented: write a statement below `-- name: {name}` in {file}"
        );
        sql
    }

    fn unused(&self, names: &[&str]) -> Vec<(usize, String)> {
        let mut found = Vec::new();
        if !self.named.is_empty()
            && let Some(code) = self.preamble.statements().first()
        {
            let what = "The tests ignore the SQL above the first `-- name:` line";
            found.push((code.line, what.into()));
        }

        for &(name, sql) in &self.named {
            let is = |other: &str| name.eq_ignore_ascii_case(other);
            if !names.iter().any(|it| is(it)) {
                let names = names.join(", ");
                found.push((
                    sql.line,
                    format!("The tests ignore `{name}`. They only run {names}"),
                ));
            } else if !is(SCRATCH) && self.all(name).next() != Some(sql) {
                let what =
                    format!("`{name}` is defined twice, and the tests only run the first one");
                found.push((sql.line, what));
            }
        }
        found
    }
}

/// Learners type this header themselves, so its case doesn't matter. Any other `-- Name:` line is an
/// ordinary comment, such as a student's name.
fn is_scratch_header(key: &str, name: &str) -> bool {
    key.trim().eq_ignore_ascii_case("name") && name.trim().eq_ignore_ascii_case(SCRATCH)
}

#[cfg(test)]
mod tests {
    use super::{Queries, SCRATCH, Sql};

    #[test]
    fn only_sql_that_never_runs_is_reported() {
        for (text, lines) in [
            ("-- Title\n/* b\nc */\n-- name: a\nSELECT 1;", &[][..]),
            ("-- Title\nSELECT 2;\n-- name: a\nSELECT 1;", &[2]),
            ("-- name: a\nSELECT 1;\n--name:a\n-- name: b", &[3, 4]),
            (
                "-- Name: Ann\r\n-- NAME: Scratch\r\nSELECT 1;\r\n-- name: scratch",
                &[],
            ),
        ] {
            let found = Queries::parse(Sql::new("", text)).unused(&["a", SCRATCH]);
            assert_eq!(Vec::from_iter(found.iter().map(|it| it.0)), lines, "{text}");
        }
    }
}
