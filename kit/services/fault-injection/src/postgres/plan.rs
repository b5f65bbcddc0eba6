//! Query plans, as `auto_explain` reports them.

/// SQL that makes the current database send the plan of every statement to the client that ran it.
/// It applies to sessions that start afterward, and fails if `auto_explain` isn't installed.
///
/// The level is `info`, because a client can't turn that off with `client_min_messages`.
pub const LOG_PLANS: &str = "
LOAD 'auto_explain';
DO $$ DECLARE setting text; BEGIN
    FOREACH setting IN ARRAY ARRAY[
        'session_preload_libraries = auto_explain',
        'auto_explain.log_min_duration = 0',
        'auto_explain.log_analyze = on',
        'auto_explain.log_timing = off',
        'auto_explain.log_nested_statements = on',
        'auto_explain.log_level = info',
        'jit = off',
        'max_parallel_workers_per_gather = 0',
        -- A plan doesn't show the entries that an index scan skips, as when the condition is on
        -- the index's second column. At this cost, the planner scans the table instead.
        'cpu_index_tuple_cost = 0.1'
    ] LOOP
        EXECUTE format('ALTER DATABASE %I SET %s', current_database(), setting);
    END LOOP;
END $$";

/// SQL that tells the planner that every table has a million rows, and that each value of a column
/// matches five of them. It then uses an index wherever one applies, as it would in production.
///
/// Only tables that already have rows are affected.
pub const SIMULATE_LARGE_TABLES: &str = "
DO $$ DECLARE name regclass; BEGIN
    -- Objects that aren't built in have OIDs from 16384 on.
    FOR name IN SELECT oid FROM pg_class WHERE relkind IN ('r', 'm') AND oid >= 16384 LOOP
        EXECUTE format('ANALYZE %s', name);
    END LOOP;
    -- This discards the histograms and the most common values. Kind 4 has the frequencies of an
    -- array's elements, which are kept and made rare.
    FOR slot IN 1..5 LOOP
        EXECUTE format(
            'UPDATE pg_statistic SET stadistinct = -0.2,
                stakind%1$s = CASE stakind%1$s WHEN 4 THEN 4 ELSE 0 END,
                stanumbers%1$s = array_fill(5e-6::real, ARRAY[coalesce(cardinality(stanumbers%1$s), 0)])
            FROM pg_attribute
            WHERE starelid >= 16384 AND attrelid = starelid AND attnum = staattnum
                AND atttypid <> ''boolean''::regtype', slot);
    END LOOP;
END $$;
UPDATE pg_class SET reltuples = 1e6 WHERE oid >= 16384 AND reltuples > 0";

/// The plan nodes that read rows from a table or its index. A bitmap index scan isn't among them,
/// because the bitmap heap scan above it reads the same rows.
const SCANS: [&str; 4] = [
    "Seq Scan",
    "Index Scan",
    "Index Only Scan",
    "Bitmap Heap Scan",
];

/// The plan of one execution of a statement.
#[derive(Clone, Debug, PartialEq)]
pub struct Plan {
    /// The SQL, on one line.
    pub sql: String,
    /// The lines that `EXPLAIN (ANALYZE, COSTS OFF, TIMING OFF)` would print.
    pub lines: Vec<String>,
}

impl Plan {
    pub(super) fn from_notice(message: &str) -> Option<Self> {
        let (_, text) = message.split_once(" plan:\nQuery Text: ")?;
        let lines: Vec<&str> = text.lines().collect();
        let (query, plan) = lines.split_at(lines.iter().position(|it| it.contains("  (cost="))?);
        let query = query.iter();
        let query = query.take_while(|line| !line.starts_with("Query Parameters: "));
        let words: Vec<&str> = query.flat_map(|line| line.split_whitespace()).collect();
        Some(Self {
            sql: words.join(" "),
            lines: plan.iter().map(|line| without_cost(line)).collect(),
        })
    }

    /// Returns the number of rows that the plan's scans visited, including those that a filter
    /// discarded. System catalogs don't count.
    pub fn rows_read(&self) -> usize {
        self.scans().iter().map(|scan| scan.rows_read).sum()
    }

    /// Returns the scans of tables and indexes that were executed.
    pub fn scans(&self) -> Vec<Scan> {
        let mut scans: Vec<Scan> = Vec::new();
        // The counts are averages per loop. This is `None` below a node that isn't a scan.
        let mut loops = None;
        for (index, line) in self.lines.iter().enumerate() {
            let text = line.trim_start_matches([' ', '-', '>']);
            let per_loop = if text.contains("(actual ") || text.contains("(never executed)") {
                let is_scan = SCANS.iter().any(|scan| text.starts_with(scan));
                loops =
                    number_after(text, "loops=").filter(|_| is_scan && !text.contains(" on pg_"));
                if loops.is_some() {
                    let (line, rows_read) = (index, 0);
                    scans.push(Scan { line, rows_read });
                }
                number_after(text, "rows=")
            } else if text.starts_with("Rows Removed by") {
                number_after(text, ": ")
            } else {
                None
            };
            if let (Some(scan), Some(rows), Some(loops)) = (scans.last_mut(), per_loop, loops) {
                scan.rows_read += (rows * loops).round() as usize;
            }
        }
        scans
    }
}

/// A plan node that reads a table or an index.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Scan {
    /// The node's index in [`Plan::lines`].
    pub line: usize,
    /// The number of rows that it visited, in all of its loops.
    pub rows_read: usize,
}

fn without_cost(line: &str) -> String {
    let parts = line.split_once("  (cost=");
    let parts = parts.and_then(|(node, rest)| Some((node, rest.split_once(')')?.1)));
    parts.map_or_else(|| line.into(), |(node, rest)| format!("{node}{rest}"))
}

fn number_after(text: &str, label: &str) -> Option<f64> {
    let (_, rest) = text.rsplit_once(label)?;
    rest.split([' ', ')']).next()?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rows_are_counted_for_every_loop_of_every_scan() {
        // PostgreSQL 16 added the parameters, and 18 the fractional row counts.
        let notice = "duration: 0.1 ms  plan:
Query Text: SELECT *
  FROM a, b
Query Parameters: $1 = '7'
Nested Loop  (cost=0.00..1.00 rows=9 width=4) (actual rows=1 loops=1)
  Rows Removed by Join Filter: 500
  ->  Seq Scan on a  (cost=0.00..1.00 rows=9 width=4) (actual rows=2 loops=1)
        Rows Removed by Filter: 30
  ->  Bitmap Heap Scan on b  (cost=0.00..1.00 rows=9 width=4) (actual rows=1.50 loops=2)
        ->  Bitmap Index Scan on i  (cost=0.00..1.00 rows=9 width=0) (actual rows=1.50 loops=2)
  ->  Seq Scan on c  (cost=0.00..1.00 rows=9 width=4) (never executed)
  ->  Seq Scan on pg_type  (cost=0.00..1.00 rows=9 width=4) (actual rows=600 loops=1)";
        let plan = Plan::from_notice(notice).unwrap();
        assert_eq!(plan.sql, "SELECT * FROM a, b");
        assert_eq!(plan.lines[0], "Nested Loop (actual rows=1 loops=1)");
        assert_eq!(plan.rows_read(), 32 + 3);
        assert_eq!(Plan::from_notice("relation already exists"), None);
    }
}
