//! Generates the rows for `shop.sql`, within the guarantees that its comments give.

use rusqlite::types::Value;
use seeded::Rng;

use super::{ids, nullable, table, unique, values};
use crate::Data;
use crate::rows::Row;

const PEOPLE: &str = "Ann|Bob|Cem|Dana|Eve";
const EMAILS: &str =
    "ann@a.example|Ann@A.example|ann@b.example|bo@a.example|c.d@mail.a.example|x@B.EXAMPLE";
const ATTRIBUTES: &str = concat!(
    r#"NULL|{}|{"color":"red"}|{"color":null,"tags":[]}|{"color":"","tags":["red"]}|"#,
    r#"{"tags":["gift","eco","gift"]}|{"color": "blue", "tags": ["eco"]}|"#,
    r#"{"box":{"color":"red","tags":["eco"]}}|{"tags":["a","b","c","gift set","Eco"]}"#
);
/// Consecutive days around the end of a year, and around a leap day.
const NEW_YEAR: &str = "2023-12-28|2023-12-29|2023-12-30|2023-12-31|2024-01-01|2024-01-02|2024-01-03|2024-01-04|2024-01-05";
const LEAP_DAY: &str = "2024-02-25|2024-02-26|2024-02-27|2024-02-28|2024-02-29|2024-03-01|2024-03-02|2024-03-03|2024-03-04";
/// The ends of months, a missing month, and the same day in different years.
const MONTHS: &str = "2022-12-31|2023-01-01|2023-02-01|2023-12-31|2024-01-01|2024-01-31|2024-02-01|2024-02-29|2024-03-01|2024-05-01|2024-12-31|2025-01-01";
const TIMES: &str = "00:00:00|00:00:01|12:00:00|23:59:59";
/// Half an hour apart, give or take a second.
const AROUND_MIDNIGHT: &str = "00:00:00|00:30:00|00:30:01|01:00:00|01:30:59|23:30:00|23:59:59";

pub(crate) fn shop(rng: &mut Rng) -> Data {
    let customers = table(
        rng,
        5,
        [values(PEOPLE), values(EMAILS), values("NULL|US|DE|JP|ZA")],
    );
    let categories = table(rng, 6, [values("Home|Office|Sale|Toys")]);
    let categories = with_parents(rng, categories);
    let salaries = values("0|900|4000|4001|5000|7000|12000");
    let employees = table(
        rng,
        10,
        [values(PEOPLE), values("IT|Sales|Support"), salaries],
    );
    let prices = values("0|499|500|999|1000|1001|2000|2001|4999|5000|12000");
    let shelves = nullable(few(rng, &categories));
    let products = table(
        rng,
        8,
        [
            values("Desk|Lamp|Mug|Pen|Rug"),
            shelves,
            prices.clone(),
            values(ATTRIBUTES),
        ],
    );
    let orders = orders(rng, &customers);
    let items = [
        few(rng, &orders),
        few(rng, &products),
        values("1|1|2|3|12"),
        prices,
    ];
    let stock = table(
        rng,
        8,
        [ids(&products), values("0|1|2|3|4|10"), values("NULL|A1|B2")],
    );
    let tables = [
        ("order_items", keyed(table(rng, 16, items), &[0, 1])),
        ("stock", keyed(stock, &[0])),
        (
            "deliveries",
            table(rng, 6, [ids(&products), values("1|2|5|120")]),
        ),
        (
            "suggestions",
            keyed(table(rng, 12, [ids(&products), ids(&products)]), &[0, 1]),
        ),
        ("subscribers", table(rng, 6, [values(EMAILS)])),
        ("promotions", promotions(rng, &products)),
        ("visits", visits(rng, &customers)),
        ("employees", with_parents(rng, employees)),
        ("customers", customers),
        ("categories", categories),
        ("products", products),
        ("orders", orders),
    ];
    Data::from(tables.map(|(name, rows)| (name.into(), rows)))
}

fn orders(rng: &mut Rng, customers: &[Row]) -> Vec<Row> {
    let days = *rng.pick(&[NEW_YEAR, LEAP_DAY, MONTHS, MONTHS]);
    let times = timestamps(rng, days, TIMES);
    let columns = [
        nullable(few(rng, customers)),
        values("paid|paid|paid|paid|open|refunded"),
        values("0|1|999|2500|5000|5001|10000"),
        times.clone(),
        times,
    ];
    let mut orders = table(rng, 14, columns);
    for order in &mut orders {
        if rng.chance(0.2) || is_before(&order[5], &order[4]) {
            order[5] = Value::Null;
        }
    }
    orders
}

fn visits(rng: &mut Rng, customers: &[Row]) -> Vec<Row> {
    let (days, times) = *rng.pick(&[
        (NEW_YEAR, TIMES),
        (LEAP_DAY, TIMES),
        (MONTHS, TIMES),
        ("2023-12-31|2024-01-01", AROUND_MIDNIGHT),
    ]);
    let columns = [few(rng, customers), timestamps(rng, days, times)];
    table(rng, 16, columns)
}

fn promotions(rng: &mut Rng, products: &[Row]) -> Vec<Row> {
    let days = values(if rng.chance(0.5) { NEW_YEAR } else { LEAP_DAY });
    let promoted = few(rng, products);
    let mut promotions = table(rng, 8, [promoted]);
    for promotion in &mut promotions {
        let first = rng.below(days.len());
        let last = (first + rng.pick(&[0, 0, 1, 2, 6])).min(days.len() - 1);
        promotion.extend([days[first].clone(), days[last].clone()]);
    }
    promotions
}

/// Returns the IDs of a few rows, so that each of them gets many children.
fn few(rng: &mut Rng, rows: &[Row]) -> Vec<Value> {
    ids(&rows[..rows.len().min(rng.range(2..=6))])
}

fn timestamps(rng: &mut Rng, days: &str, times: &str) -> Vec<Value> {
    let (days, times) = (
        Vec::from_iter(days.split('|')),
        Vec::from_iter(times.split('|')),
    );
    let count = *rng.pick(&[6, 20, 30]);
    rng.vec(count, |rng| {
        format!("{} {}", rng.pick(&days), rng.pick(&times)).into()
    })
}

fn is_before(a: &Value, b: &Value) -> bool {
    matches!((a, b), (Value::Text(a), Value::Text(b)) if a < b)
}

/// Adds a column that arranges the rows in trees, some of them deep.
fn with_parents(rng: &mut Rng, mut rows: Vec<Row>) -> Vec<Row> {
    let reach = *rng.pick(&[1, 3, 9]);
    for at in 0..rows.len() {
        let is_root = at == 0 || rng.chance(0.15);
        let parent = if is_root {
            Value::Null
        } else {
            rows[at - 1 - rng.below(at.min(reach))][0].clone()
        };
        rows[at].push(parent);
    }
    rng.shuffle(&mut rows);
    rows
}

/// Replaces the IDs with a primary key that consists of some of the remaining columns.
fn keyed(rows: Vec<Row>, key: &[usize]) -> Vec<Row> {
    unique(
        rows.into_iter().map(|mut row| row.split_off(1)).collect(),
        key,
    )
}
