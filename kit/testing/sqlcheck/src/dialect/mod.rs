//! Recognizes the syntax of other databases, and gives SQLite's equivalent.

mod features;

use std::ops::Range;

use learner_files::Token;
use rusqlite::Connection;

use crate::syntax::top_level;
use features::{FUNCTIONS, Feature, MISREAD, SYNTAX};

/// SQLite often takes an unknown keyword for an alias, and fails up to this many tokens later.
const ERROR_DELAY: usize = 2;
/// Some builds of SQLite have these functions.
const PERCENTILES: &str = "median percentile percentile_cont percentile_disc";

/// Returns advice if SQLite's error was caused by a difference between dialects.
pub(crate) fn rejected(tokens: &[Token], offset: Option<usize>, message: &str) -> Option<String> {
    if let [dot, command, ..] = tokens
        && dot.is(".")
    {
        return Some(format!(
            "`.{}` is a command of the sqlite3 shell, not SQL. To list the tables or their columns, run \
             `SELECT name FROM sqlite_schema` or `PRAGMA table_info(t)`.",
            command.text
        ));
    }
    if message.starts_with("no such ") {
        let name = message.rsplit(' ').next()?;
        if tokens
            .windows(2)
            .any(|it| it[0].is(name) && it[0].is(PERCENTILES) && it[1].is("("))
        {
            return Some(format!(
                "This build of SQLite has no `{name}`. Number the rows with `ROW_NUMBER`, and pick them by position."
            ));
        }
        let mut uses = (0..tokens.len()).filter(|at| tokens[*at].is(name));
        return uses.find_map(|at| {
            function(tokens, at)
                .or_else(|| syntax(tokens, |found| found.start == at))
                // The unknown name is an argument in `timestampdiff(DAY, a, b)` and `position('@' IN a)`.
                .or_else(|| {
                    function(
                        tokens,
                        tokens[..at]
                            .iter()
                            .rposition(|it| it.is("timestampdiff position"))?,
                    )
                })
        });
    }
    let is_count = message.eq_ignore_ascii_case("wrong number of arguments to function count()");
    if message.starts_with("DISTINCT aggregates")
        || is_count && occurrences(tokens, "COUNT ( DISTINCT").next().is_some()
    {
        let dialect = if is_count { "MySQL" } else { "PostgreSQL" };
        return Some(format!(
            "{dialect} allows several arguments after `DISTINCT`. In SQLite, use `SELECT DISTINCT` in a subquery."
        ));
    }
    if !message.contains("syntax error") && !message.contains("unrecognized token") {
        return None;
    }
    let at = tokens.iter().rposition(|it| Some(it.offset) <= offset)?;
    if tokens[at].is("DO") && tokens.iter().any(|it| it.is("SELECT")) {
        return Some(
            "PostgreSQL accepts this, but SQLite mistakes the `ON` for a join's. Add `WHERE true` before `ON CONFLICT`.".into(),
        );
    }
    // In `(SELECT ...) UNION ...`, the error is at the opening parenthesis.
    let closing = top_level(&tokens[at..])
        .nth(1)
        .filter(|_| tokens[at].is("("));
    let is_in_call = |start: &usize| {
        let is_keyword = tokens[at].is("FROM FOR IN") || tokens[at - 1].is("BOTH LEADING TRAILING");
        let end = top_level(&tokens[*start..])
            .nth(2)
            .map_or(0, |it| start + it.0);
        if tokens[*start].is("trim substring") {
            is_keyword && at < end
        } else {
            at <= end + ERROR_DELAY
        }
    };
    syntax(tokens, |found| found.contains(&at))
        .or_else(|| {
            syntax(tokens, |found| {
                // Parentheses next to a set operator are valid if they belong to a subquery.
                !tokens[found.clone()]
                    .iter()
                    .any(|it| it.is("UNION EXCEPT INTERSECT"))
                    && (found.start..found.end + ERROR_DELAY).contains(&at)
            })
        })
        .or_else(|| {
            (0..at)
                .rev()
                .filter(is_in_call)
                .find_map(|start| function(tokens, start))
        })
        .or_else(|| {
            syntax(tokens, |found| {
                closing.is_some_and(|it| found.start == at + it.0)
            })
        })
}

/// Finds what SQLite accepts with another meaning. Returns each offset and its note.
pub(crate) fn misread(tokens: &[Token]) -> impl Iterator<Item = (usize, String)> {
    let features = MISREAD.iter().filter_map(|feature| {
        let found = &tokens[occurrences(tokens, feature.0).next()?];
        Some((found[0].offset, advice(&quote(found), feature)))
    });
    let nullable_key = occurrences(tokens, "INT PRIMARY KEY ,|BIGINT PRIMARY KEY ,").next();
    features.chain(nullable_key.map(|found| {
        let what = "Unlike PostgreSQL and MySQL, SQLite allows NULL in this primary key. Write `INTEGER PRIMARY KEY`.";
        (tokens[found.start].offset, what.into())
    }))
}

/// Finds a `TEXT` column before `+` or `-`, which is how PostgreSQL calculates with dates.
pub(crate) fn string_arithmetic(db: &Connection, tokens: &[Token]) -> Option<(usize, String)> {
    let is_string = |name: &str| {
        let is_alias = tokens
            .windows(2)
            .any(|it| it[0].is("AS )") && it[1].is(name));
        let sql =
            "SELECT min(c.type = 'TEXT') FROM sqlite_schema AS t, pragma_table_info(t.name) AS c
            WHERE lower(c.name) = ?";
        !is_alias && db.query_row(sql, [name], |row| row.get(0)).unwrap_or(false)
    };
    let column = &tokens
        .windows(3)
        .find(|it| it[1].is("+ -") && !it[2].is(">") && is_string(&it[0].name()))?[0];
    let what = format!(
        "`{}` is a string, so `+` and `-` use only the number that it starts with. Instead of \
         PostgreSQL's date arithmetic, use `unixepoch(x)`, `julianday(x)` or `date(x, '+1 day')`. \
         To concatenate strings, use `||`.",
        column.text
    );
    Some((column.offset, what))
}

fn syntax(tokens: &[Token], is_cause: impl Fn(&Range<usize>) -> bool) -> Option<String> {
    SYNTAX.iter().find_map(|feature| {
        let found = occurrences(tokens, feature.0).find(&is_cause)?;
        Some(advice(&quote(&tokens[found]), feature))
    })
}

fn function(tokens: &[Token], at: usize) -> Option<String> {
    tokens.get(at + 1).filter(|it| it.is("("))?;
    let feature = FUNCTIONS.iter().find(|it| tokens[at].is(it.0))?;
    Some(advice(
        &format!("This call of `{}`", tokens[at].text),
        feature,
    ))
}

fn occurrences(tokens: &[Token], patterns: &str) -> impl Iterator<Item = Range<usize>> {
    let fits = |(word, token): (&&str, &Token)| match *word {
        "_" => true,
        "'" => token.text.starts_with('\''),
        word => token.text.eq_ignore_ascii_case(word),
    };
    patterns.split('|').flat_map(move |pattern| {
        let words = Vec::from_iter(pattern.split(' '));
        tokens
            .windows(words.len())
            .enumerate()
            .filter_map(move |(start, window)| {
                words
                    .iter()
                    .zip(window)
                    .all(fits)
                    .then_some(start..start + words.len())
            })
    })
}

fn quote(tokens: &[Token]) -> String {
    let mut text = String::from(tokens[0].text);
    for (before, token) in tokens.iter().zip(&tokens[1..]) {
        if before.offset + before.text.len() < token.offset {
            text.push(' ');
        }
        text += token.text;
    }
    let rest = if text.ends_with('(') { "...)" } else { "" };
    format!("`{text}{rest}`")
}

fn advice(subject: &str, (_, dialect, equivalent): &Feature) -> String {
    format!("{subject} is {dialect} syntax. In SQLite, {equivalent}.")
}

#[cfg(test)]
mod tests {
    use learner_files::Sql;

    fn error(text: &'static str) -> String {
        let db = crate::open("CREATE TABLE t (a PRIMARY KEY, b)");
        crate::prepare(&db, Sql::new("q.sql", text)).expect_err(text)
    }

    #[test]
    fn an_error_gives_the_equivalent_of_another_dialects_syntax() {
        let cases = [
            ("SELECT a::int FROM t", "CAST"),
            ("SELECT DISTINCT ON (a) a FROM t", "ROW_NUMBER"),
            ("SELECT 1 FROM t, LATERAL (SELECT 1) x", "correlated"),
            ("SELECT a + INTERVAL '1 day' FROM t", "+1 day"),
            ("SELECT DATE_ADD(a, INTERVAL 1 DAY) FROM t", "+1 day"),
            ("SELECT EXTRACT(YEAR FROM a) FROM t", "strftime"),
            ("SELECT TIMESTAMPDIFF(DAY, a, b) FROM t", "julianday"),
            ("SELECT LEFT(a, 1) FROM t", "substr"),
            ("SELECT substring(a FROM 2) FROM t", "substr"),
            ("SELECT position('@' IN a) FROM t", "instr"),
            ("SELECT * FROM generate_series(1, 3)", "RECURSIVE"),
            (
                "SELECT percentile_cont(0.5) WITHIN GROUP (ORDER BY a) FROM t",
                "ROW_NUMBER",
            ),
            ("SELECT a FROM t WHERE a > ALL (SELECT 1)", "MAX"),
            ("SELECT a FROM t WHERE a REGEXP 'x'", "GLOB"),
            ("(SELECT 1) UNION (SELECT 2)", "parentheses"),
            ("# it's a comment\nSELECT 1", "`--`"),
            ("SELECT a FROM t ORDER BY a OFFSET 3 LIMIT 3", "that order"),
            ("SELECT x FROM (VALUES (1)) AS v (x)", "CTE"),
            ("SELECT COUNT(DISTINCT a, b) FROM t", "MySQL"),
            ("SELECT string_agg(DISTINCT a, ',') FROM t", "PostgreSQL"),
            ("UPDATE t SET t.a = 1", "table's name"),
            ("UPDATE t x LEFT JOIN t y ON 1 SET a = 1", "EXISTS"),
            ("UPDATE t x SET a = 1", "`AS`"),
            ("DELETE FROM t x USING t y WHERE x.a > y.a", "EXISTS"),
            (
                "INSERT INTO t VALUES (1, 2) ON DUPLICATE KEY UPDATE b = 2",
                "excluded",
            ),
            (
                "INSERT INTO t SELECT * FROM t ON CONFLICT (a) DO NOTHING",
                "WHERE true",
            ),
            ("CREATE TABLE u (a TEXT DEFAULT now())", "CURRENT_TIMESTAMP"),
            ("CREATE INDEX i ON t (a) INCLUDE (b)", "end of the index"),
            ("ALTER TABLE t ADD CONSTRAINT u UNIQUE (b)", "UNIQUE INDEX"),
        ];
        let errors = cases.map(|(sql, advice)| (sql, advice, error(sql)));
        let missed = Vec::from_iter(errors.iter().filter(|it| !it.2.contains(it.1)));
        assert!(missed.is_empty(), "{missed:#?}");
    }

    #[test]
    fn arithmetic_gets_a_note_only_on_a_string() {
        let db = crate::open("CREATE TABLE t (day TEXT, n INT)");
        for (sql, has_note) in [
            ("SELECT t.day + 1 FROM t", true),
            ("SELECT day - lag(day) OVER () FROM t", true),
            ("SELECT n - 1, julianday(day) - 1, day ->> 0 FROM t", false),
            ("SELECT day - 1 FROM (SELECT n AS day FROM t)", false),
        ] {
            let note = super::string_arithmetic(&db, &Sql::new("", sql).tokens());
            assert_eq!(note.is_some(), has_note, "{sql}");
        }
    }

    #[test]
    fn a_typo_is_not_blamed_on_a_dialect() {
        for sql in [
            "SELECT trim(a), FROM t",
            "SELECT year FROM t",
            "SELECT count(*) sum(a) FROM t",
            "SELECT '::' FORM t -- ILIKE",
            "SELECT max(1) UNION SELEC 2",
        ] {
            assert!(!error(sql).contains("In SQLite"), "{sql}");
        }
    }
}
