//! Measures a query's work with `EXPLAIN ANALYZE`.

use serde_json::Value;

use crate::{Database, Script};

/// The most work that a query may do.
#[derive(Clone, Copy)]
pub struct Budget {
    /// Table rows, including those that a filter discards.
    pub rows: u32,
    /// Pages, whether or not they are cached.
    pub buffers: u32,
}

/// The plan of a query that has run.
pub struct Plan(Value);

impl Plan {
    /// Runs a single statement. If it exceeds the budget, prints its plan and fails the test.
    #[track_caller]
    pub fn within(db: &Database, query: &Script, budget: Budget) -> Self {
        let mut json: Value =
            serde_json::from_str(&explain(db, query, "FORMAT JSON")).expect("EXPLAIN returns JSON");
        let plan = Self(json[0]["Plan"].take());
        let (rows, buffers) = (plan.scans().map(scanned).sum::<f64>(), plan.buffers());
        if rows > budget.rows.into() || buffers > budget.buffers.into() {
            // The plan varies between PostgreSQL versions, so it isn't part of the failure message.
            println!("This plan scans {rows} rows and accesses {buffers} buffers:");
            let text = explain(db, query, "TIMING OFF, SUMMARY OFF");
            println!("{}", text.split("\nPlanning:").next().unwrap_or_default());
            // A short verdict has room for only the last lines of the output.
            for scan in plan.scans() {
                let [kind, table] = ["Node Type", "Relation Name"]
                    .map(|key| scan[key].as_str().unwrap_or_default());
                let [estimated, actual] = ["Plan Rows", "Actual Rows"].map(|key| sum(scan, &[key]));
                println!(
                    "{kind} on {table}: {} rows read, {actual} returned, {estimated} estimated",
                    scanned(scan)
                );
            }
            panic!(
                "{}: the plan exceeds the budget of {} rows and {} buffers (`run --all` shows all of it)",
                query.label(),
                budget.rows,
                budget.buffers
            );
        }
        plan
    }

    /// Returns the names of the indexes that the plan uses.
    pub fn indexes(&self) -> impl Iterator<Item = &str> {
        nodes(&self.0)
            .into_iter()
            .filter_map(|it| it["Index Name"].as_str())
    }

    fn scans(&self) -> impl Iterator<Item = &Value> {
        nodes(&self.0)
            .into_iter()
            .filter(|it| it["Relation Name"].is_string())
    }

    /// A node's buffer counts include those of its children.
    fn buffers(&self) -> f64 {
        sum(&self.0, &["Shared Hit Blocks", "Shared Read Blocks"])
    }
}

#[track_caller]
fn explain(db: &Database, query: &Script, options: &str) -> String {
    let sql = format!(
        "EXPLAIN (ANALYZE, BUFFERS, {options}) {}",
        query.statements[0].text
    );
    let call = db.start_with("", query, move |query, connection| {
        // A session's first run also counts the catalog pages that it reads.
        query.run(connection)?;
        Ok(connection
            .execute(&sql, &query.parameters)?
            .unwrap_or_default())
    });
    call.finish().0.concat().join("\n")
}

fn nodes(node: &Value) -> Vec<&Value> {
    let children = node["Plans"].as_array().into_iter().flatten();
    [node].into_iter().chain(children.flat_map(nodes)).collect()
}

/// A node's row counts are averages per loop.
fn scanned(node: &Value) -> f64 {
    let counts = [
        "Actual Rows",
        "Rows Removed by Filter",
        "Rows Removed by Index Recheck",
    ];
    sum(node, &counts) * sum(node, &["Actual Loops"])
}

fn sum(node: &Value, keys: &[&str]) -> f64 {
    keys.iter().filter_map(|key| node[key].as_f64()).sum()
}
