use lab::Outcome;
use redis::ConnectionLike;
use rusqlite::Connection;
use serde_json::json;
use std::io::{BufWriter, Write};

pub mod fake_redis;
pub mod lab;
pub mod slow;

/// Limits how long a dashboard stays stale if its invalidation is lost.
const CACHE_TTL_SECONDS: u64 = 300;

/// Returns the `CREATE INDEX` statements, which run once at startup.
pub fn indexes() -> &'static str {
    // `by_customer` is a covering index: it has every column that the queries need from `orders`.
    "CREATE INDEX by_shop ON customers (shop);
     CREATE INDEX by_customer ON orders (customer, id, cents);"
}

fn cache_key(shop: i64) -> String {
    format!("dashboard:{shop}")
}

pub fn dashboard(db: &Connection, redis: &mut dyn ConnectionLike, shop: i64) -> Outcome<String> {
    // Caching the whole response makes a hit one round trip. A Redis error counts as a miss.
    if let Ok(Some(text)) = redis::cmd("GET").arg(cache_key(shop)).query(redis) {
        return Ok(text);
    }

    // One join replaces a query per customer (N+1). LEFT JOIN keeps the customers without orders,
    // and `c.id` breaks ties in the same way as the slow version.
    let mut query = db.prepare_cached(
        "SELECT name, count(o.id), coalesce(sum(cents), 0) AS total
         FROM customers c LEFT JOIN orders o ON customer = c.id
         WHERE shop = ? GROUP BY c.id ORDER BY total DESC, c.id LIMIT 5",
    )?;
    let mut top_customers = Vec::new();
    for row in query.query_map([shop], |row| row.try_into())? {
        let (name, count, cents): (String, i64, i64) = row?;
        top_customers.push(json!({ "cents": cents, "name": name, "orders": count }));
    }
    let text = serde_json::to_string(&top_customers)?;

    // The response is correct even if caching it fails.
    _ = redis::cmd("SETEX")
        .arg(cache_key(shop))
        .arg(CACHE_TTL_SECONDS)
        .arg(&text)
        .exec(redis);
    Ok(text)
}

pub fn place_order(
    db: &Connection,
    redis: &mut dyn ConnectionLike,
    customer: i64,
    cents: Option<i64>,
) -> Outcome<i64> {
    let shop: i64 = db.query_row(
        "SELECT shop FROM customers WHERE id = ?",
        [customer],
        |row| row.get(0),
    )?;
    db.execute(
        "INSERT INTO orders (customer, cents) VALUES (?, ?)",
        (customer, cents),
    )?;

    // Invalidate after the insert, or a request in between would cache the old dashboard again.
    _ = redis::cmd("DEL").arg(cache_key(shop)).exec(redis);
    Ok(db.last_insert_rowid())
}

/// `row.get_ref(i)?.as_str()?` borrows a string from SQLite. `BufWriter::new(out)` buffers small
/// writes, and its `flush` writes whatever is left.
pub fn export_csv(db: &Connection, shop: i64, out: &mut dyn Write) -> Outcome<()> {
    let mut csv = BufWriter::new(out);
    writeln!(csv, "order,name,cents")?;

    // CSV escapes a quote by doubling it. Doing that in SQL saves a `String` per row.
    let mut query = db.prepare_cached(
        "SELECT o.id, replace(name, '\"', '\"\"'), cents
         FROM customers c JOIN orders o ON customer = c.id WHERE shop = ? ORDER BY c.id, o.id",
    )?;

    // Stream the rows, so that memory use doesn't grow with the number of orders.
    let mut rows = query.query([shop])?;
    while let Some(row) = rows.next()? {
        let id: i64 = row.get(0)?;
        let name = row.get_ref(1)?.as_str()?;
        write!(csv, "{id},\"{name}\",")?;
        if let Some(cents) = row.get::<_, Option<i64>>(2)? {
            write!(csv, "{cents}")?;
        }
        writeln!(csv)?;
    }

    // Dropping a `BufWriter` also flushes it, but ignores any error.
    Ok(csv.flush()?)
}

#[test]
#[ignore = "prints the cost of both versions"]
fn report() {
    lab::report();
}

#[cfg(test)]
mod tests;
