//! Classifies SQL by its words, without parsing it.

/// Commands that only manage a connection, or begin or abandon a transaction.
const SESSION_COMMANDS: [&str; 12] = [
    "begin",
    "close",
    "deallocate",
    "discard",
    "listen",
    "prepare",
    "reset",
    "rollback",
    "set",
    "show",
    "start",
    "unlisten",
];

/// Names in the queries with which drivers set up a connection, reset it or look up a type.
const DRIVER_NAMES: [&str; 6] = [
    "current_schema",
    "pg_advisory_unlock_all",
    "pg_catalog",
    "pg_type",
    "regtype",
    "set_config",
];

/// Returns whether `sql` is something that a driver or a pool sends on its own, such as a ping,
/// `BEGIN`, `SET` or a catalog query. `COMMIT` isn't housekeeping.
pub fn is_housekeeping(sql: &str) -> bool {
    without_literals(sql).split(';').all(|statement| {
        let words = words(statement);
        match words[..] {
            [] | ["select", "1" | "version"] => true,
            [command, ..] if SESSION_COMMANDS.contains(&command) => true,
            _ => words.iter().any(|word| DRIVER_NAMES.contains(word)) && !is_write(statement),
        }
    })
}

/// Returns whether `sql` inserts, updates or deletes rows, or calls a procedure. The SQL alone
/// doesn't say whether a function writes, so `SELECT f()` doesn't count.
pub fn is_write(sql: &str) -> bool {
    without_literals(sql).split(';').any(|statement| {
        let words = words(statement);
        match words[..] {
            ["prepare", ..] => false,
            ["call" | "truncate", ..] => true,
            ["copy", ..] if !words.contains(&"stdout") => true,
            _ => has_write_keyword(&words),
        }
    })
}

/// The names of the database's own functions that write, directly or through each other.
#[derive(Default)]
pub(super) struct WritingFunctions(Vec<String>);

impl WritingFunctions {
    /// Selects the name and the definition of each volatile function that isn't built in.
    pub(super) const QUERY: &str =
        "SELECT lower(proname), lower(pg_get_functiondef(oid)) FROM pg_proc
        WHERE oid >= 16384 AND provolatile = 'v' AND prokind IN ('f', 'p')";

    pub(super) fn from_rows(mut rows: Vec<Vec<String>>) -> Self {
        let mut functions = Self::default();
        // Literals count here, because PL/pgSQL can execute them.
        while let Some(index) = rows
            .iter()
            .position(|row| has_write_keyword(&words(&row[1])) || functions.are_called_by(&row[1]))
        {
            functions.0.push(rows.swap_remove(index).swap_remove(0));
        }
        functions
    }

    pub(super) fn are_called_by(&self, sql: &str) -> bool {
        let sql = without_literals(sql);
        let mut called = sql
            .rsplit('(')
            .skip(1)
            .filter_map(|before| words(before).pop());
        called.any(|name| self.0.iter().any(|function| function == name))
    }
}

/// Puts `sql` on one line. Comments are removed, because `--` would then hide the rest.
pub(super) fn one_line(sql: &str) -> String {
    without_comments(sql)
        .split_whitespace()
        .collect::<Vec<_>>()
        .join(" ")
}

fn has_write_keyword(words: &[&str]) -> bool {
    words.iter().enumerate().any(|(index, word)| {
        // `FOR UPDATE` and `FOR NO KEY UPDATE` only lock rows.
        ["insert", "update", "delete", "merge"].contains(word)
            && !matches!(words[..index], [.., "for" | "key"])
    })
}

fn words(sql: &str) -> Vec<&str> {
    let words = sql.split(|c: char| !c.is_alphanumeric() && c != '_');
    words.filter(|word| !word.is_empty()).collect()
}

/// Returns `sql` in lowercase, without comments and string literals.
fn without_literals(sql: &str) -> String {
    let sql = without_comments(sql).to_lowercase();
    sql.split('\'').step_by(2).collect::<Vec<_>>().join(" ")
}

fn without_comments(mut sql: &str) -> String {
    let (mut kept, mut is_quoted) = (String::new(), false);
    while let Some(c) = sql.chars().next() {
        let end = match sql.as_bytes() {
            [b'-', b'-', ..] if !is_quoted => "\n",
            [b'/', b'*', ..] if !is_quoted => "*/",
            _ => {
                is_quoted ^= c == '\'';
                kept.push(c);
                sql = &sql[c.len_utf8()..];
                continue;
            }
        };
        kept.push(' ');
        sql = sql.split_once(end).map_or("", |(_, rest)| rest);
    }
    kept
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn writes_are_told_from_reads() {
        for sql in [
            "with a as (insert into t values (1)) select 1",
            "BEGIN; CALL settle($1)",
            "COPY t (a) FROM STDIN BINARY",
            "-- it's generated\nDELETE FROM t",
        ] {
            assert!(is_write(&one_line(sql)), "{sql}");
        }
        for sql in [
            "SELECT updated_at FROM t FOR NO KEY UPDATE",
            "SELECT * FROM t WHERE title = 'an -- update' /* before the delete */",
            "COPY (SELECT * FROM t) TO STDOUT",
            "PREPARE p AS DELETE FROM t",
        ] {
            assert!(!is_write(sql), "{sql}");
        }
    }

    #[test]
    fn only_what_drivers_send_is_housekeeping() {
        for sql in [
            ";",
            "-- ping",
            "SELECT 1",
            "BEGIN READ ONLY",
            "SELECT pg_advisory_unlock_all(); CLOSE ALL; UNLISTEN *; RESET ALL;",
        ] {
            assert!(is_housekeeping(sql), "{sql}");
        }
        for sql in ["COMMIT", "SELECT 1 FROM users", "BEGIN; SELECT f()"] {
            assert!(!is_housekeeping(sql), "{sql}");
        }
    }

    #[test]
    fn a_function_writes_if_one_that_it_calls_does() {
        let rows = [
            ["settle", "perform store(1)"],
            ["store", "update t set a = 1"],
            ["total", "select count(*) from store"],
        ];
        let functions =
            WritingFunctions::from_rows(rows.map(|row| row.map(String::from).into()).into());
        assert!(functions.are_called_by("SELECT * FROM public.Settle ($1)"));
        assert!(!functions.are_called_by("SELECT total()"));
    }
}
