//! Explains PostgreSQL's errors about the learner's statements.

use learner_files::Sql;

use crate::SqlError;

const SYNTAX_ERROR: &str = "42601";
const UNDEFINED_COLUMN: &str = "42703";

/// Describes an error in the script `name`, starting with its location.
pub(crate) fn describe(name: &str, sql: Sql, error: &SqlError) -> String {
    let before = sql.text.chars().take(error.position);
    let offset = before.map(char::len_utf8).sum();
    let mut lines = vec![format!(
        "{}: {name} failed: {}",
        sql.location(offset),
        error.message
    )];
    lines.extend((error.code == SYNTAX_ERROR).then(|| sql.quote_line(offset)));
    let advice = dialect(sql, error, offset).map(String::from);
    lines.extend(advice.or_else(|| sql.common_mistake(&error.message, Some(offset))));
    lines.join("\n")
}

/// Adds a note about a string such as `'$2 minutes'`, which PostgreSQL accepts as two minutes.
pub(crate) fn note_quoted_parameter(sql: Sql) {
    let is_parameter = |text: &str| matches!(text.as_bytes(), [b'\'', b'$', b'1'..=b'9', ..]);
    if let Some(token) = sql.tokens().iter().find(|it| is_parameter(it.text)) {
        learner_files::note(&format!(
            "{}: A parameter isn't replaced inside a string, so write it outside the quotes.",
            sql.location(token.offset)
        ));
    }
}

/// Recognizes habits from SQLite, MySQL, psql and database drivers.
fn dialect(sql: Sql, error: &SqlError, offset: usize) -> Option<&'static str> {
    let tokens = sql.tokens();
    let (before, rest) = tokens.split_at(tokens.partition_point(|it| it.offset < offset));
    let follows = |words| before.last().is_some_and(|it| it.is(words));
    let token = rest.first().map_or("", |it| it.text);
    let says = |part| error.message.contains(part);
    Some(match error.code.as_str() {
        SYNTAX_ERROR if limits_a_write(sql.text, offset) => {
            "PostgreSQL's UPDATE and DELETE have no ORDER BY or LIMIT, so choose the rows in a subquery or a CTE."
        }
        SYNTAX_ERROR if token == "\\" => {
            "A backslash starts a command of psql. The tests only run SQL."
        }
        SYNTAX_ERROR if token == "#" => "Start a comment with `--`.",
        SYNTAX_ERROR if follows("INTERVAL") => {
            "Write an interval as `interval '5 seconds'`, and multiply it if the length varies."
        }
        SYNTAX_ERROR if token.eq_ignore_ascii_case("IF") && before.is_empty() => {
            "IF only exists in PL/pgSQL. In plain SQL, put the condition in a WHERE clause."
        }
        SYNTAX_ERROR if ["?", ":", "%"].contains(&token) || follows("?") => {
            "PostgreSQL's parameters are $1, $2 and so on."
        }
        UNDEFINED_COLUMN if token.starts_with('"') => {
            "Double quotes are for names. Write a string in single quotes."
        }
        UNDEFINED_COLUMN if follows("SET") && rest.get(1)?.is(".") => {
            "Leave out the table's name before the column that you set."
        }
        _ if token.starts_with('`') => {
            "PostgreSQL doesn't quote names with backticks, so leave them out."
        }
        _ if says("operator does not exist") && says(" == ") => "Compare with a single `=`.",
        _ if says("function datetime(") || says("function dateadd(") => {
            "In PostgreSQL, add an interval, as in `now() + interval '5 seconds'`."
        }
        _ => return None,
    })
}

/// Returns whether `offset` is at the `ORDER BY` or `LIMIT` of an `UPDATE` or a `DELETE`.
fn limits_a_write(sql: &str, offset: usize) -> bool {
    let sql = sql.to_ascii_uppercase();
    let (before, after) = sql.split_at(offset);
    let mut words = before.rsplit(|it: char| !it.is_alphanumeric() && it != '_');
    // The word UPDATE may also be part of a SELECT's FOR UPDATE.
    let clause = words.find(|it| ["SELECT", "SET", "DELETE"].contains(it));
    clause.is_some_and(|it| it != "SELECT")
        && (after.starts_with("ORDER") || after.starts_with("LIMIT"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_write_is_told_to_use_a_subquery() {
        let at_limit = |sql: &str| limits_a_write(sql, sql.find("limit").unwrap());
        assert!(at_limit("update jobs set attempts = 1 limit 1"));
        assert!(!at_limit(
            "delete from jobs where id in (select id, limit 1)"
        ));
    }

    #[test]
    fn an_error_gets_advice_about_the_token_at_its_position() {
        for (code, before, after, advice) in [
            (SYNTAX_ERROR, "BEGIN\n", "UPDATE t SET a = 1", "semicolon"),
            (SYNTAX_ERROR, "SELECT 'é' FORM ", "t", "`FROM`"),
            (
                SYNTAX_ERROR,
                "SELECT now() + INTERVAL ",
                "60 SECOND",
                "'5 seconds'",
            ),
            (SYNTAX_ERROR, "SELECT 1 WHERE a = ?", "", "$1"),
            (SYNTAX_ERROR, "", "\\d jobs", "psql"),
            (UNDEFINED_COLUMN, "SELECT ", "\"new\"", "single quotes"),
        ] {
            let error = SqlError {
                code: code.into(),
                message: "syntax error".into(),
                position: before.chars().count(),
            };
            let text = describe(
                "q",
                Sql::new("q.sql", format!("{before}{after}").leak()),
                &error,
            );
            assert!(text.contains(advice), "{text}");
        }
    }
}
