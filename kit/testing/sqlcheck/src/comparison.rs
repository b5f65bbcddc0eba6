//! Compares one answer with its reference on any number of databases.

use std::collections::BTreeSet;

use learner_files::{Sql, Token};
use rusqlite::{Connection, Statement};

use crate::data::{Data, Tables};
use crate::statements::{explain, is_runaway, prepare};
use crate::syntax::has_clause;
use crate::{Rows, order};

const VALID: &str = "the test's own SQL should be valid";

pub(crate) struct Comparison<'db> {
    db: &'db Connection,
    name: &'db str,
    sql: Sql,
    answer: Statement<'db>,
    reference: Statement<'db>,
    is_ordered: bool,
    /// The words in either statement. Other tables aren't loaded, and other columns aren't shown.
    words: BTreeSet<String>,
    tables: Tables,
}

enum Difference {
    Error(rusqlite::Error),
    /// Which result differs, and its expected and actual rows. See [`results`].
    Rows(usize, Rows, Rows),
}

impl<'db> Comparison<'db> {
    /// Checks the answer's syntax and columns. `db` has the sample rows.
    pub fn new(
        db: &'db Connection,
        name: &'db str,
        sql: Sql,
        reference: Sql,
    ) -> Result<Self, String> {
        db.execute_batch("PRAGMA foreign_keys = OFF; BEGIN")
            .expect(VALID);
        db.set_prepared_statement_cache_capacity(64);
        let words = BTreeSet::from_iter(
            sql.tokens()
                .iter()
                .chain(&reference.tokens())
                .map(Token::name),
        );
        let mut comparison = Self {
            db,
            name,
            sql,
            answer: prepare(db, sql)?,
            reference: db.prepare(reference.text).expect(VALID),
            is_ordered: has_clause(reference, "ORDER"),
            tables: Tables::of(db, |it| words.contains(it)).expect(VALID),
            words,
        };
        comparison.check_shape()?;
        Ok(comparison)
    }

    fn check_shape(&mut self) -> Result<(), String> {
        let (name, place) = (self.name, self.sql.location(0));
        let columns = Vec::from_iter(self.reference.column_names());
        let is_write =
            !self.answer.readonly() && has_clause(self.sql, "INSERT UPDATE DELETE REPLACE");
        let is_query = self.answer.readonly() && self.answer.column_count() > 0;
        let problem = if self.answer.parameter_count() > 0 {
            return Err(format!(
                "{place}: {name} has no parameters, so write the values into the statement"
            ));
        } else if self.reference.readonly() && !is_query {
            return Err(format!("{place}: {name} must be a SELECT"));
        } else if !self.reference.readonly() && !is_write {
            format!("{name} must be an INSERT, UPDATE or DELETE")
        } else if !columns.is_empty() && columns.len() != self.answer.column_count() {
            let actual = Vec::from_iter(self.answer.column_names()).join(", ");
            let actual = if actual.is_empty() {
                "none".into()
            } else {
                format!("({actual})")
            };
            format!(
                "{name} must return the columns ({}), but yours returns {actual}",
                columns.join(", ")
            )
        } else {
            return Ok(());
        };
        let rows = Rows::fetch(&mut self.answer).map_err(|error| explain(self.sql, &error))?;
        Err(format!(
            "{problem}.\nOn the sample rows:\n{}",
            rows.labeled("got:")
        ))
    }

    /// Checks the answer's results, and then that they don't depend on an order that it leaves open.
    pub fn check_all(mut self, cases: &[&Data]) -> Result<(), String> {
        if let Err(message) = cases.iter().try_for_each(|data| self.check(data)) {
            return Err(self.swapped_columns(cases).unwrap_or(message));
        }
        if self.is_ordered {
            order::require_clause(self.name, self.sql)?;
        }
        let reversed = order::with_ties_reversed(self.sql);
        let Some(reversed) = reversed.and_then(|it| self.db.prepare(&it).ok()) else {
            return Ok(());
        };
        self.answer = reversed;
        let result = cases.iter().try_for_each(|data| self.check(data));
        result.map_err(|message| {
            format!(
                "With its ties reversed, {message}\n{}",
                order::explain_ties(self.sql)
            )
        })
    }

    /// Recognizes columns in the wrong order by their names or, without those, by their values.
    fn swapped_columns(&mut self, cases: &[&Data]) -> Option<String> {
        let [expected, actual] = [&self.reference, &self.answer]
            .map(|it| Vec::from_iter(it.column_names().map(str::to_lowercase)));
        let is_moved = |(own, name): (&String, &String)| own != name && expected.contains(name);
        let mut pairs = (0..expected.len()).flat_map(|a| (0..a).map(move |b| (a, b)));
        let is_swapped = BTreeSet::from_iter(&actual).len() == actual.len()
            && expected.iter().zip(&actual).any(is_moved)
            || expected != actual
                && pairs.any(|pair| cases.iter().all(|data| self.matches_after_swap(data, pair)));
        is_swapped.then(|| {
            format!(
                "{} returns its columns in another order. They are matched by position.\nexpected: ({})\ngot:      ({})",
                self.name,
                expected.join(", "),
                actual.join(", ")
            )
        })
    }

    fn matches_after_swap(&mut self, data: &Data, (a, b): (usize, usize)) -> bool {
        self.tables.load(self.db, data).expect(VALID);
        let expected = Rows::fetch(&mut self.reference).expect(VALID);
        Rows::fetch(&mut self.answer).is_ok_and(|mut actual| {
            actual.values.iter_mut().for_each(|row| row.swap(a, b));
            expected.sorted().matches(&actual.sorted())
        })
    }

    /// Describes how the answer is wrong for the smallest part of `data` that shows it.
    fn check(&mut self, data: &Data) -> Result<(), String> {
        let difference = match self.difference(data) {
            None => return Ok(()),
            // Each attempt to shrink the data would run into the limit again.
            Some(Difference::Error(error)) if is_runaway(&error) => {
                return Err(explain(self.sql, &error));
            }
            Some(difference) => difference,
        };
        let tables = Tables::of(self.db, |it| self.words.contains(it)).expect(VALID);
        let (mut last, mut has_run_away) = (difference, false);
        let data = tables.shrink(data, |smaller| {
            // Some rows explain a mistake better than none.
            if has_run_away || smaller.values().all(Vec::is_empty) {
                return false;
            }
            match self.difference(smaller) {
                Some(Difference::Error(error)) if is_runaway(&error) => has_run_away = true,
                Some(difference) => last = difference,
                None => return false,
            }
            !has_run_away
        });
        Err(self.describe(&data, last))
    }

    fn difference(&mut self, data: &Data) -> Option<Difference> {
        self.tables.load(self.db, data).expect(VALID);
        let expected =
            results(self.db, &self.tables, &mut self.reference, self.is_ordered).expect(VALID);
        if !self.reference.readonly() {
            self.tables.load(self.db, data).expect(VALID);
        }
        let actual = match results(self.db, &self.tables, &mut self.answer, self.is_ordered) {
            Ok(actual) => actual,
            Err(error) => return Some(Difference::Error(error)),
        };
        let mut pairs = expected.into_iter().zip(actual).enumerate();
        // A RETURNING clause that wasn't asked for is harmless.
        let (index, (expected, actual)) =
            pairs.rfind(|(_, (a, b))| !a.columns.is_empty() && !a.matches(b))?;
        Some(Difference::Rows(index, expected, actual))
    }

    fn describe(&self, data: &Data, difference: Difference) -> String {
        let (problem, outcome) = match difference {
            Difference::Error(error) => ("fails".into(), explain(self.sql, &error)),
            Difference::Rows(index, expected, actual) => {
                let problem = if index > 0 {
                    format!("leaves the wrong rows in {}", self.tables.0[index - 1].name)
                } else if expected.clone().sorted().matches(&actual.clone().sorted()) {
                    "returns its rows in the wrong order".into()
                } else {
                    "returns the wrong result".into()
                };
                (problem, expected.versus(actual))
            }
        };
        let mut lines = vec![format!("{} {problem} for this database:", self.name)];
        let is_shown =
            |it: &str| !self.reference.readonly() || it == "id" || self.words.contains(it);
        for table in &self.tables.0 {
            let rows = Rows {
                columns: table.columns.clone(),
                values: data[&table.name].clone(),
                steps: 0,
            };
            lines.push(rows.project(is_shown).labeled(&table.name));
        }
        lines.push(outcome);
        lines.join("\n")
    }
}

/// Runs a statement. Returns its rows and then, if it writes, the rows of each table.
pub(crate) fn results(
    db: &Connection,
    tables: &Tables,
    statement: &mut Statement<'_>,
    is_ordered: bool,
) -> rusqlite::Result<Vec<Rows>> {
    let rows = Rows::fetch(statement)?;
    let mut results = vec![if is_ordered { rows } else { rows.sorted() }];
    if !statement.readonly() {
        for table in &tables.0 {
            results.push(table.read(db)?.sorted());
        }
    }
    Ok(results)
}
