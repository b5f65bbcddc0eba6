//! Generates small databases in which coincidences are common.
//!
//! In each database, a column draws on only a few of its possible values, which produces ties,
//! duplicates and parents without children. IDs have gaps, and say nothing about the other columns.

mod shop;

use rusqlite::types::Value;
use seeded::Rng;

use crate::Data;
use crate::rows::Row;
pub(crate) use shop::shop;

/// Parses values that are separated by `|`.
fn values(list: &str) -> Vec<Value> {
    let parse = |text: &str| match text.parse() {
        Ok(number) => Value::Integer(number),
        Err(_) if text == "NULL" => Value::Null,
        Err(_) => Value::Text(text.into()),
    };
    list.split('|').map(parse).collect()
}

/// Returns a table of up to `max` rows. Its first column has unique IDs, and the others draw on
/// `columns`. It is empty if a column has no values to draw on.
fn table<const N: usize>(rng: &mut Rng, max: usize, mut columns: [Vec<Value>; N]) -> Vec<Row> {
    if columns.iter().any(Vec::is_empty) {
        return Vec::new();
    }
    for pool in &mut columns {
        rng.shuffle(pool);
        pool.truncate(1 + rng.below(pool.len()).max(rng.below(pool.len())));
    }
    let mut ids = Vec::from_iter((0..=max as i64).chain([21, 100]));
    rng.shuffle(&mut ids);
    ids.truncate(if rng.chance(0.15) {
        rng.below(3)
    } else {
        rng.range(max / 2..=max)
    });
    let row = |id| {
        let others = columns.iter().map(|pool| rng.pick(pool).clone());
        [Value::Integer(id)].into_iter().chain(others).collect()
    };
    ids.into_iter().map(row).collect()
}

fn ids(rows: &[Row]) -> Vec<Value> {
    rows.iter().map(|row| row[0].clone()).collect()
}

fn nullable(mut pool: Vec<Value>) -> Vec<Value> {
    pool.push(Value::Null);
    pool
}

/// Drops the rows that repeat the values of an earlier row in `columns`.
fn unique(rows: Vec<Row>, columns: &[usize]) -> Vec<Row> {
    let mut kept: Vec<Row> = Vec::new();
    for row in rows {
        if !kept
            .iter()
            .any(|other| columns.iter().all(|at| other[*at] == row[*at]))
        {
            kept.push(row);
        }
    }
    kept
}

/// The library of `select_join`. Titles and years are unique, and only one reader has a book at a time.
pub(crate) fn library(rng: &mut Rng) -> Data {
    let (mut titles, mut years) = (
        values("Emma|Ulysses|Walden|Dune|Momo|Nana"),
        values("1815|1948|1949|1950|1951|2001"),
    );
    rng.shuffle(&mut titles);
    rng.shuffle(&mut years);
    let mut books = table(rng, 5, []);
    for (book, columns) in books.iter_mut().zip(titles.into_iter().zip(years)) {
        book.extend([columns.0, columns.1]);
    }
    let mut loans = table(rng, 9, [ids(&books), values("Ann|Bob|Cem"), values("0|1")]);
    for at in 0..loans.len() {
        if loans[at + 1..].iter().any(|later| later[1] == loans[at][1]) {
            loans[at][3] = Value::Integer(1);
        }
    }
    Data::from([("books".into(), books), ("loans".into(), loans)])
}

/// The shop of `sql_null_traps`, in which almost every column is nullable.
pub(crate) fn nullable_shop(rng: &mut Rng) -> Data {
    let customers = table(rng, 6, [values("NULL|Ada|Grace|Linus")]);
    let times = values("NULL|2024-03-01 06:00:00|2024-03-01 12:00:00|2024-03-01 22:00:00");
    let orders = table(
        rng,
        15,
        [
            nullable(ids(&customers)),
            values("NULL|paid|paid|open|refunded"),
            times,
        ],
    );
    Data::from([("customers".into(), customers), ("orders".into(), orders)])
}
