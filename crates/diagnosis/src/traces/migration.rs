//! Finds the SQL file behind a failed migration, whose stack trace only has the code that runs it.

use backlings_base::iter::only;

use super::learner_code::{LearnerCode, SourceLine, parse};
use crate::{Trace, TraceKind};

/// How the errors of Python's database drivers start.
const DRIVER_ERRORS: [&str; 2] = ["sqlite3.", "psycopg.errors."];
/// The calls that run a whole file, as opposed to the runner's own statements.
const SCRIPT_CALLS: [&str; 3] = ["executescript(", "read_text(", ".read("];

/// If the error comes from a migration, names its file, and moves the frame there if the line is known.
pub(super) fn name_file(trace: &mut Trace, log: &str, code: &LearnerCode<'_>) {
    if trace.kind != TraceKind::Error {
        return;
    }

    let mut migrations = code.first_lines();
    migrations.retain(|it| it.file.name.ends_with(".sql") && it.file.name.contains("migrat"));

    let named = migrations.iter().filter(|it| is_named(&trace.summary, it));
    let (migration, is_certain) = match only(named) {
        Some(&migration) => (migration, true),
        None if is_from_script(trace) => match guess(migrations, &trace.summary, code) {
            Some(guess) => guess,
            None => return,
        },
        None => return,
    };

    let name = &migration.file.name;
    trace.summary += &if is_certain {
        format!("\nin the migration {name}")
    } else {
        format!("\nin a migration, probably {name}")
    };
    if let Some(line) = rejected_line(migration, &trace.summary, log) {
        trace.frame = code.line(name, line).map(SourceLine::frame);
    }
}

/// Returns whether an error has the file's name, or its number as in `migration 4 failed`.
fn is_named(error: &str, migration: &SourceLine<'_>) -> bool {
    let name = migration.file.name.rsplit('/').next().unwrap_or_default();
    let digits = name.split(|it: char| !it.is_ascii_digit()).next();
    let number = digits.and_then(|it| it.parse::<u64>().ok());

    error.contains(name) || number.is_some_and(|it| error.contains(&format!("migration {it} ")))
}

fn is_from_script(trace: &Trace) -> bool {
    let is_from_driver = DRIVER_ERRORS.iter().any(|it| trace.summary.starts_with(it));
    let runs_script = trace.frame.as_ref().is_some_and(|frame| {
        let file = frame.path.rsplit('/').next().unwrap_or_default();
        file.contains("migrat") && SCRIPT_CALLS.iter().any(|it| frame.code.contains(it))
    });
    is_from_driver && runs_script
}

/// Returns the newest of the learner's own migrations that fit the error, and whether it is the only one.
fn guess<'a>(
    mut migrations: Vec<SourceLine<'a>>,
    error: &str,
    code: &LearnerCode<'_>,
) -> Option<(SourceLine<'a>, bool)> {
    migrations.retain(|it| !code.is_unedited(it.file));
    if let Some(token) = rejected_token(error) {
        migrations.retain(|it| it.file.text().contains(token));
    }
    Some((*migrations.last()?, migrations.len() == 1))
}

/// Returns the token that an error quotes, or the name that it ends with.
fn rejected_token(error: &str) -> Option<&str> {
    let error = error.lines().next()?;
    let quoted = error.split('"').nth(1);
    quoted.or_else(|| {
        let (_, kind_and_name) = error.split_once("no such ")?;
        kind_and_name.rsplit([' ', '.']).next()
    })
}

/// PostgreSQL gives the line's number, but SQLite only has the token.
fn rejected_line(migration: SourceLine<'_>, error: &str, log: &str) -> Option<usize> {
    let reported = log.lines().rev().find_map(|line| {
        let (number, _) = line.strip_prefix("LINE ")?.split_once(':')?;
        number.parse().ok()
    });
    if reported.is_some() {
        return reported;
    }

    let token = rejected_token(error)?;
    let lines = Vec::from_iter(
        parse(migration.file)
            .lines()
            .map(|it| it.text().to_string()),
    );
    let has_mistake = |&index: &usize| {
        if token != ")" {
            return lines[index].contains(token);
        }

        // Most lines have a parenthesis, but only a trailing comma makes it an error.
        let next = lines[index + 1..].iter().find(|line| !line.is_empty());
        lines[index].ends_with(',') && next.is_some_and(|line| line.starts_with(')'))
    };
    only((0..lines.len()).filter(has_mistake)).map(|index| index + 1)
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use backlings_course::File;

    use super::*;
    use crate::starting_code::StartingCode;

    const TRAILING_COMMA: &str = "sqlite3.OperationalError: near \")\": syntax error";

    /// Returns the summary's last line and the location, for an error on this line of the runner.
    fn explain(error: &str, log: &str, line: usize, provided: usize) -> (String, String) {
        let files = [
            File::new(
                "migrations.py",
                "db.execute(\"PRAGMA\")\ndb.executescript(sql)\n",
            ),
            File::new("migrations/001_a.sql", "CREATE TABLE a (\n  id INT\n);\n"),
            File::new("migrations/002_b.sql", "CREATE TABLE b (\n  id INT,\n);\n"),
        ];
        let starting_code = StartingCode::with_files(&files[..provided]);
        let code = LearnerCode::new(Path::new("/app"), "app", &files).continuing(&starting_code);
        let mut trace = Trace {
            kind: TraceKind::Error,
            summary: error.into(),
            frame: code.line("migrations.py", line).map(SourceLine::frame),
        };

        name_file(&mut trace, log, &code);

        let frame = trace.frame.unwrap();
        let last_line = trace.summary.lines().last().unwrap().into();
        (last_line, format!("{}:{}", frame.path, frame.line))
    }

    #[test]
    fn the_only_migration_that_the_learner_wrote_is_named_with_its_line() {
        let (summary, location) = explain(TRAILING_COMMA, "", 2, 2);
        assert_eq!(summary, "in the migration migrations/002_b.sql");
        assert_eq!(location, "app/migrations/002_b.sql:2");
    }

    #[test]
    fn among_several_the_newest_is_only_a_guess() {
        let (summary, _) = explain(TRAILING_COMMA, "", 2, 0);
        assert_eq!(summary, "in a migration, probably migrations/002_b.sql");
    }

    #[test]
    fn an_error_may_name_the_file_or_its_number() {
        for error in ["run 001_a.sql: oops", "Error: migration 1 failed: oops"] {
            let (summary, _) = explain(error, "", 1, 0);
            assert_eq!(summary, "in the migration migrations/001_a.sql");
        }
    }

    #[test]
    fn postgresql_reports_the_line() {
        let error = "psycopg.errors.SyntaxError: syntax error at or near \")\"";
        let (_, location) = explain(error, "LINE 3: );", 2, 2);
        assert_eq!(location, "app/migrations/002_b.sql:3");
    }

    #[test]
    fn the_runners_own_mistakes_stay_on_its_lines() {
        for (error, line) in [(TRAILING_COMMA, 1), ("NameError: name 'sql'", 2)] {
            let expected = (error.into(), format!("app/migrations.py:{line}"));
            assert_eq!(explain(error, "", line, 0), expected);
        }
    }
}
