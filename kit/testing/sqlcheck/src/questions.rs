//! The questions of one exercise.

use std::sync::{Once, OnceLock};

use learner_files::{Queries, SCRATCH, Sql};
use rusqlite::Connection;
use seeded::Rng;
use test_events::Kind;

use crate::comparison::Comparison;
use crate::connection::MAX_STEPS;
use crate::data::{Data, Tables};
use crate::statements::{explain, is_runaway, or_fail, prepare, run};
use crate::syntax::{has_clause, starts_with};
use crate::{Rows, open, scratch};

const FILE: &str = "queries.sql";

/// The part of an exercise that the learner doesn't see.
#[derive(Clone, Copy)]
pub struct References {
    /// The reference queries, each below a `-- name:` line.
    pub queries: &'static str,
    /// Generates the rows of every table. A foreign key must refer to its table's first column.
    pub generate: fn(&mut Rng) -> Data,
    /// How many databases to generate.
    pub databases: usize,
}

/// Checks the answers in `queries.sql`, and shows its scratch queries. Every check panics with a
/// message for the learner if the answer is missing or wrong.
pub struct Questions {
    schema: &'static str,
    references: References,
    generated: OnceLock<Vec<Data>>,
    scratch: Once,
}

impl Questions {
    /// `schema` creates the tables and inserts the sample rows.
    pub const fn new(schema: &'static str, references: References) -> Self {
        Self {
            schema,
            references,
            generated: OnceLock::new(),
            scratch: Once::new(),
        }
    }

    /// Checks an answer on the sample rows, on the sample rows as changed by each of the scripts in
    /// `traps`, and on the generated databases.
    #[track_caller]
    pub fn check(&self, name: &str, traps: &[&str]) {
        let statements = self.statements(name);
        or_fail(self.compare(
            name,
            &statements,
            &[&[""], traps].concat(),
            self.generated(),
        ));
    }

    /// Checks an answer on one database: the sample rows, as changed by `script`.
    #[track_caller]
    pub fn check_case(&self, name: &str, script: &str) {
        or_fail(self.compare(name, &self.statements(name), &[script], &[]));
    }

    /// Checks an answer that may create up to `max_indexes` indexes before its query. After `script`
    /// has added many rows, the query may take `max_steps` virtual machine steps.
    #[track_caller]
    pub fn check_plan(&self, name: &str, script: &str, max_indexes: usize, max_steps: i32) {
        let (indexes, queries): (Vec<_>, Vec<_>) = self
            .statements(name)
            .into_iter()
            .partition(|it| starts_with(*it, "CREATE"));
        let db = open(&format!("{}{script}", self.schema));
        for &index in &indexes {
            or_fail(prepare(&db, index));
            assert!(
                has_clause(index, "INDEX") && !has_clause(index, "UNIQUE WHERE"),
                "{name} may only create ordinary indexes, without UNIQUE or WHERE"
            );
            or_fail(run(&db, index));
        }
        assert!(
            indexes.len() <= max_indexes,
            "{name} creates {} indexes, but the limit is {max_indexes}",
            indexes.len()
        );
        let answer = or_fail(self.choose(&db, name, &queries));
        // The query may name its indexes in INDEXED BY.
        let small = open(self.schema);
        for &index in indexes
            .iter()
            .filter(|_| answer.tokens().iter().any(|it| it.is("INDEXED")))
        {
            or_fail(run(&small, index));
        }
        or_fail(self.compare_in(&small, name, answer, &[""], self.generated()));
        let fetch = |sql: &str| Rows::fetch(&mut db.prepare(sql)?);
        let actual = fetch(answer.text);
        let steps = match &actual {
            Ok(rows) => rows.steps.to_string(),
            Err(error) if is_runaway(error) => format!("more than {MAX_STEPS}"),
            Err(error) => panic!("{}", explain(answer, error)),
        };
        let Some(actual) = actual.ok().filter(|it| it.steps <= max_steps) else {
            let plan = fetch(&format!("EXPLAIN QUERY PLAN {}", answer.text)).unwrap_or_default();
            let message = format!(
                "{name} returns the right rows, but takes {steps} steps on the large database. The limit is {max_steps}.\n{}",
                plan.project(|it| it == "detail").labeled("query plan:")
            );
            panic!("{}", Kind::WorkLimit.of(message));
        };
        let reference = self.reference(name);
        let expected = fetch(reference.text).expect("the reference should be valid");
        let [expected, actual] = [expected, actual].map(|it| {
            if has_clause(reference, "ORDER") {
                it
            } else {
                it.sorted()
            }
        });
        assert!(
            expected.matches(&actual),
            "{name} returns the wrong result for the large database:\n{}",
            expected.versus(actual)
        );
    }

    pub(crate) fn compare(
        &self,
        name: &str,
        statements: &[Sql],
        scripts: &[&str],
        generated: &[Data],
    ) -> Result<(), String> {
        let db = open(self.schema);
        self.compare_in(
            &db,
            name,
            self.choose(&db, name, statements)?,
            scripts,
            generated,
        )
    }

    fn compare_in(
        &self,
        db: &Connection,
        name: &str,
        answer: Sql,
        scripts: &[&str],
        generated: &[Data],
    ) -> Result<(), String> {
        let cases = rows_after(db, scripts).expect("the trap rows should match the schema");
        let comparison = Comparison::new(db, name, answer, self.reference(name))?;
        // Traps are often extreme, so any other database explains a mistake better.
        let (sample, traps) = cases.split_at(1);
        comparison.check_all(&Vec::from_iter(sample.iter().chain(generated).chain(traps)))
    }

    /// Returns the statements below a name.
    #[track_caller]
    fn statements(&self, name: &str) -> Vec<Sql> {
        let names = Vec::from_iter(self.queries().named.iter().map(|it| it.0).chain([SCRATCH]));
        let file = Queries::read(FILE, &names);
        self.scratch.call_once(|| {
            let statements = scratch::statements(&file);
            if !statements.is_empty() {
                scratch::show(&open(self.schema), &statements);
            }
        });
        file.answer(name).statements()
    }

    /// Picks the answer, which is the last statement that has the reference's shape. Any other
    /// queries are shown as scratch queries.
    fn choose(&self, db: &Connection, name: &str, statements: &[Sql]) -> Result<Sql, String> {
        if let [only] = statements {
            return Ok(*only);
        }
        // A write has no width.
        let width = |it: rusqlite::Statement<'_>| it.readonly().then(|| it.column_count());
        let expected = db.prepare(self.reference(name).text).ok().and_then(width);
        let widths = statements.iter().map(|sql| prepare(db, *sql).map(width));
        let mut widths = widths.collect::<Result<Vec<_>, _>>()?;
        let at = widths
            .iter()
            .rposition(|it| *it == expected)
            .or(widths.len().checked_sub(1));
        let at = at.ok_or_else(|| format!("{name} has no query yet"))?;
        widths.remove(at);
        if widths.iter().any(|it| matches!(it, None | Some(0))) {
            return Err(format!(
                "{name} must be a single statement. Move any others below a `-- name: {SCRATCH}` line."
            ));
        }
        let copy = open(self.schema);
        scratch::show(&copy, &statements[..at]);
        // A query below a write shows its effect. If the write fails, the comparison reports that.
        if expected.is_some() || run(&copy, statements[at]).is_ok() {
            scratch::show(&copy, &statements[at + 1..]);
        }
        Ok(statements[at])
    }

    pub(crate) fn queries(&self) -> Queries {
        Queries::parse(Sql::new("the reference", self.references.queries))
    }

    fn reference(&self, name: &str) -> Sql {
        self.queries().answer(name)
    }

    pub(crate) fn generated(&self) -> &[Data] {
        self.generated.get_or_init(|| {
            let mut all = Vec::new();
            seeded::cases(self.references.databases, |rng| {
                all.push((self.references.generate)(rng))
            });
            all
        })
    }
}

/// Returns the rows that the database would have after each script.
fn rows_after(db: &Connection, scripts: &[&str]) -> rusqlite::Result<Vec<Data>> {
    let tables = Tables::of(db, |_| true)?;
    let after = |script: &&str| {
        let transaction = db.unchecked_transaction()?;
        transaction.execute_batch(script)?;
        tables.read(&transaction)
    };
    scripts.iter().map(after).collect()
}
