use std::collections::HashMap;

/// The index of a table in its query.
pub type TableId = usize;
/// The index of a column in its table.
pub type Column = usize;

/// A table and the filters that a query applies to it.
#[derive(Clone, Debug)]
pub struct Table {
    /// The number of rows.
    pub rows: f64,
    /// The columns that have an index.
    pub indexes: Vec<Column>,
    /// The filters, at most one per column, each with its selectivity.
    pub filters: Vec<(Column, f64)>,
}

/// A join predicate on two tables, and the fraction of row pairs that it keeps.
#[derive(Clone, Debug)]
pub struct Join {
    pub tables: [TableId; 2],
    pub selectivity: f64,
}

/// The tables and join predicates of a query.
#[derive(Clone, Debug)]
pub struct Query {
    /// At least one, at most 16.
    pub tables: Vec<Table>,
    pub joins: Vec<Join>,
}

/// An access path: how a table is read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Access {
    Sequential,
    /// An index scan on this column.
    Index(Column),
}

/// A join order and its cost.
#[derive(Clone, Debug)]
pub struct Plan {
    pub order: Vec<TableId>,
    pub cost: f64,
}

/// The costs of the steps in a plan. All costs are finite and non-negative.
pub trait CostModel {
    /// Returns the cost of a sequential scan of a table.
    fn sequential(&self, rows: f64) -> f64;
    /// Returns the cost of reading the rows that match a filter through an index.
    fn index(&self, rows: f64, selectivity: f64) -> f64;
    /// Returns the cost of joining the intermediate result with a table, given the row counts of
    /// both inputs and of the result.
    fn join(&self, so_far: f64, table: f64, result: f64) -> f64;
}

/// Returns the cheapest access path for a table, and its cost.
pub fn access_path(table: &Table, costs: &impl CostModel) -> (Access, f64) {
    let mut best_path = Access::Sequential;
    let mut best_cost = costs.sequential(table.rows);
    for (column, selectivity) in &table.filters {
        if table.indexes.contains(column) {
            // An index isn't always cheaper, and the sequential scan wins a tie.
            let cost = costs.index(table.rows, *selectivity);
            if cost < best_cost {
                best_path = Access::Index(*column);
                best_cost = cost;
            }
        }
    }
    (best_path, best_cost)
}

/// A set of tables: bit `i` is set if table `i` is in it.
type Set = u32;

fn contains(set: Set, table: TableId) -> bool {
    set & (1 << table) != 0
}

impl Query {
    /// Returns the estimated number of rows after the tables in a set are filtered and joined.
    fn rows(&self, set: Set) -> f64 {
        // Multiplying the selectivities assumes that all predicates are independent.
        let mut rows = 1.0;
        for (id, table) in self.tables.iter().enumerate() {
            if contains(set, id) {
                rows *= table.rows;
                for (_, selectivity) in &table.filters {
                    rows *= selectivity;
                }
            }
        }

        for join in &self.joins {
            let [a, b] = join.tables;
            if contains(set, a) && contains(set, b) {
                rows *= join.selectivity;
            }
        }
        rows
    }

    /// Returns the tables that may be joined to a set next.
    fn next(&self, set: Set) -> Set {
        let mut neighbors = 0;
        for join in &self.joins {
            let [a, b] = join.tables;
            match (contains(set, a), contains(set, b)) {
                (true, false) => neighbors |= 1 << b,
                (false, true) => neighbors |= 1 << a,
                _ => {}
            }
        }

        // If no join leads out of the set, any other table may follow as a cross product.
        if neighbors == 0 { !set } else { neighbors }
    }
}

/// Returns a cheapest join order for a query.
pub fn join_order(query: &Query, costs: &impl CostModel) -> Plan {
    let table_count = query.tables.len();
    let table_rows: Vec<f64> = (0..table_count).map(|id| query.rows(1 << id)).collect();

    // Every plan reads each table once, so this cost doesn't affect the choice of an order.
    let access_cost: f64 = query
        .tables
        .iter()
        .map(|table| access_path(table, costs))
        .map(|(_, cost)| cost)
        .sum();

    // For each reachable set: the cheapest total join cost, and the table that is joined last.
    let mut best: HashMap<Set, (f64, TableId)> =
        (0..table_count).map(|id| (1 << id, (0.0, id))).collect();
    let all: Set = (1 << table_count) - 1;

    // A subset is numerically smaller than its supersets, so each set's best plan is final by the
    // time the loop extends it.
    for set in 1..all {
        let Some(&(cost_so_far, _)) = best.get(&set) else {
            continue;
        };

        let rows_so_far = query.rows(set);
        let candidates = query.next(set);
        for id in (0..table_count).filter(|&id| contains(candidates, id)) {
            let extended = set | (1 << id);
            let step_cost = costs.join(rows_so_far, table_rows[id], query.rows(extended));
            let cost = cost_so_far + step_cost;
            if best.get(&extended).is_none_or(|&(known, _)| cost < known) {
                best.insert(extended, (cost, id));
            }
        }
    }

    // Recover the order backward by removing the last table of each set in turn.
    let mut order = Vec::new();
    let mut set = all;
    while let Some((_, last)) = best.get(&set) {
        order.push(*last);
        set &= !(1 << last);
    }
    order.reverse();
    let (join_cost, _) = best[&all];
    Plan {
        order,
        cost: access_cost + join_cost,
    }
}

#[cfg(test)]
mod tests;
