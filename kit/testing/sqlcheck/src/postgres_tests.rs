//! Compares every reference with a real PostgreSQL. `deep_sql_matches_postgres` provides the server.
//!
//! If an exercise's afterword has a named query, PostgreSQL runs that instead of the reference.

use std::process::Command;
use std::{env, fs, process};

use learner_files::{Queries, Sql};
use rusqlite::types::Value;

use crate::comparison::results;
use crate::data::{Data, Tables};
use crate::rows::literal;
use crate::syntax::has_clause;
use crate::{Questions, Rows, open, references};

/// Each database takes several round trips, so PostgreSQL gets only the first ones.
const DATABASES: usize = 50;
const END: &str = "(end)";

fn read(tree: &str, path: &str) -> &'static str {
    let path = format!(
        "{}/../../../{tree}/04_database_internals/{path}",
        env!("CARGO_MANIFEST_DIR")
    );
    fs::read_to_string(&path).expect(&path).leak()
}

#[test]
#[ignore = "needs PostgreSQL"]
fn references_match_postgres() {
    for (exercise, references) in references::ALL {
        let schema = read(
            "exercises",
            match *exercise {
                "select_join" => "select_join/library.sql",
                "sql_null_traps" => "sql_null_traps/schema.sql",
                _ => "sql_first_select/shop.sql",
            },
        );
        let questions = Questions::new(schema, *references);
        let afterword = read("solutions", &format!("{exercise}/after.md"));
        let forms = Queries::parse(Sql::new("after.md", afterword));
        for (name, reference) in questions.queries().named {
            let form = forms.all(name).next().unwrap_or(reference).statements()[0];
            compare(name, schema, reference, form, questions.generated());
        }
    }
}

fn compare(name: &str, schema: &str, reference: Sql, form: Sql, generated: &[Data]) {
    let db = open(&format!("{schema} PRAGMA foreign_keys = OFF;"));
    let tables = Tables::of(&db, |it| {
        reference.text.contains(it) || form.text.contains(it)
    })
    .unwrap();
    let (mut statement, is_ordered) = (
        db.prepare(reference.text).unwrap(),
        has_clause(reference, "ORDER"),
    );
    // A replica doesn't enforce foreign keys, so the other tables can stay as they are.
    let mut script = format!(
        "BEGIN; SET jit = off; SET session_replication_role = replica;\n{}",
        with_postgres_types(schema)
    );
    let (sample, mut expected) = (tables.read(&db).unwrap(), Vec::new());
    for data in [&sample]
        .into_iter()
        .chain(generated.iter().take(DATABASES))
    {
        tables.load(&db, data).unwrap();
        expected.extend(results(&db, &tables, &mut statement, is_ordered).unwrap());
        for table in &tables.0 {
            script += &format!("DELETE FROM {};\n", table.name);
            let rows = data[&table.name]
                .iter()
                .map(|row| Vec::from_iter(row.iter().map(literal)).join(", "));
            if let Some(rows) = rows.reduce(|a, b| format!("{a}), ({b}")) {
                script += &format!("INSERT INTO {} VALUES ({rows});\n", table.name);
            }
        }
        script += &format!("{};\n\\echo {END}\n", form.text);
        for table in tables.0.iter().filter(|_| !statement.readonly()) {
            script += &format!("TABLE {};\n\\echo {END}\n", table.name);
        }
    }
    let output = psql(name, &script);
    assert_eq!(output.matches(END).count(), expected.len(), "{name}");
    assert!(expected.iter().any(|it| !it.values.is_empty()), "{name}");
    for (mut expected, text) in expected.into_iter().zip(output.split(&format!("{END}\n"))) {
        for value in expected.values.iter_mut().flatten() {
            if let Value::Text(text) = value {
                *value = parse(text);
            }
        }
        let values = text
            .lines()
            .map(|line| line.split('|').map(parse).collect())
            .collect();
        let actual = Rows {
            values,
            ..expected.clone()
        };
        let actual = if is_ordered { actual } else { actual.sorted() };
        assert!(
            expected.matches(&actual),
            "{name}\n{}",
            expected.versus(actual)
        );
    }
}

/// SQLite stores timestamps, dates and JSON as text.
fn with_postgres_types(schema: &str) -> String {
    let convert = |line: &str| {
        let kind = match line.split_whitespace().next().unwrap_or_default() {
            "attributes" => "jsonb",
            column if column.ends_with("_at") => "timestamp",
            column if column.ends_with("_day") => "date",
            _ => "text",
        };
        line.replace("TEXT", kind)
    };
    schema.split_inclusive('\n').map(convert).collect()
}

fn parse(text: &str) -> Value {
    match text.parse() {
        Ok(number) => Value::Real(number),
        Err(_) if text == "NULL" => Value::Null,
        // jsonb reorders keys and adds spaces, so only a document's other characters are compared.
        Err(_) if text.starts_with('{') => {
            let mut bytes = text.replace(' ', "").into_bytes();
            bytes.sort_unstable();
            Value::Blob(bytes)
        }
        Err(_) => Value::Text(text.into()),
    }
}

fn psql(name: &str, script: &str) -> String {
    let path = env::temp_dir().join(format!("sqlcheck-{}.sql", process::id()));
    fs::write(&path, script).unwrap();
    // `PSQL` is a shell command that connects to the server.
    let output = Command::new("sh")
        .args(["-c", r#"eval "$PSQL" '"$@"'"#, "psql"])
        .args([
            "-XAtq",
            "--set=ON_ERROR_STOP=1",
            "--pset=null=NULL",
            "--file",
        ])
        .arg(&path)
        .output()
        .unwrap();
    fs::remove_file(path).unwrap();
    assert!(
        output.status.success(),
        "{name}: {}",
        String::from_utf8_lossy(&output.stderr)
    );
    String::from_utf8(output.stdout).unwrap()
}
