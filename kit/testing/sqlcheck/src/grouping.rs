//! Finds a column that is neither grouped nor aggregated, which only SQLite accepts.
//!
//! This looks only at the plain columns in a SELECT list, and stays silent when in doubt.

use learner_files::Token;
use rusqlite::Connection;

use crate::syntax::top_level;

const AGGREGATES: &str = "count sum total avg min max group_concat string_agg json_group_array";
const CONSTANTS: &str = "NULL TRUE FALSE CURRENT_DATE CURRENT_TIMESTAMP NOT";

struct Column {
    table: Option<String>,
    name: String,
}

impl Column {
    /// Parses `column` or `table.column`, with an optional alias.
    fn parse(tokens: &[Token]) -> Option<Self> {
        let (table, name, alias) = match tokens {
            [table, dot, name, alias @ ..] if dot.is(".") => (Some(table.name()), name, alias),
            [name, alias @ ..] => (None, name, alias),
            [] => return None,
        };
        let is_name = name.text.starts_with(char::is_alphabetic) && !name.is(CONSTANTS);
        (is_name && (alias.len() < 2 || alias[0].is("AS"))).then(|| Self {
            table,
            name: name.name(),
        })
    }

    fn may_share_table(&self, other: &Self) -> bool {
        self.table.is_none() || other.table.is_none() || self.table == other.table
    }
}

/// Returns the offset of the first such column, and a note about it.
pub(crate) fn ungrouped_column(db: &Connection, tokens: &[Token]) -> Option<(usize, String)> {
    let mut selects = (0..tokens.len()).filter(|at| tokens[*at].is("SELECT"));
    let (offset, name) = selects.find_map(|at| in_select(db, &tokens[at + 1..]))?;
    let what = format!(
        "`{name}` is neither in GROUP BY nor inside an aggregate. SQLite takes it from one of the \
         group's rows, but PostgreSQL rejects the query."
    );
    Some((offset, what))
}

fn in_select(db: &Connection, tokens: &[Token]) -> Option<(usize, String)> {
    let select = until(
        tokens,
        "UNION EXCEPT INTERSECT HAVING WINDOW ORDER LIMIT CONFLICT ;",
    );
    let list = until(
        &select[usize::from(select.first()?.is("DISTINCT ALL"))..],
        "FROM",
    );
    let terms = match select.get(until(select, "GROUP").len() + 2..) {
        Some(terms) => items(until(terms, "ON")),
        None if items(list).into_iter().any(is_aggregate) => Vec::new(),
        None => return None,
    };
    let list = items(list);
    // A term can refer to an item of the list by its position or its alias.
    let referenced = list.iter().zip(1..).filter(|(item, position)| {
        let names = [Some(position.to_string()), item.last().map(Token::name)];
        terms
            .iter()
            .any(|term| matches!(term, [only] if names.contains(&Some(only.name()))))
    });
    let terms = terms.iter().chain(referenced.map(|it| it.0));
    let grouped = Vec::from_iter(
        terms
            .flat_map(|term| match term {
                [open, inner @ .., _] if open.is("(") => items(inner),
                term => vec![*term],
            })
            .filter_map(Column::parse),
    );
    list.iter().find_map(|item| {
        let column = Column::parse(item)?;
        let is_grouped = |name: &str| {
            grouped
                .iter()
                .any(|it| it.name == name && it.may_share_table(&column))
        };
        let has_grouped_key = primary_keys(db, &column.name)
            .ok()?
            .iter()
            .any(|key| key.split(',').all(is_grouped));
        (!is_grouped(&column.name) && !has_grouped_key).then_some((item[0].offset, column.name))
    })
}

/// Returns the primary key of each table that has the column, as a comma-separated list. Grouping by
/// a table's key makes its other columns valid in PostgreSQL too.
fn primary_keys(db: &Connection, column: &str) -> rusqlite::Result<Vec<String>> {
    let sql = "SELECT group_concat(lower(c.name)) FILTER (WHERE c.pk)
        FROM sqlite_schema AS t, pragma_table_info(t.name) AS c WHERE t.type = 'table'
        GROUP BY t.name HAVING max(c.pk) AND max(lower(c.name) = ?)";
    db.prepare(sql)?
        .query_map([column], |row| row.get(0))?
        .collect()
}

fn is_aggregate(item: &[Token]) -> bool {
    // With two arguments, `min` and `max` aren't aggregates.
    let is_call = |at: usize| {
        matches!(&item[at..], [name, open, rest @ ..] if name.is(AGGREGATES) && open.is("(")
            && (!name.is("min max") || items(until(rest, ";")).len() == 1))
    };
    !item.iter().any(|it| it.is("OVER SELECT")) && (0..item.len()).any(is_call)
}

/// Returns the tokens before the first of the keywords, or before the end of their subquery.
fn until<'a>(tokens: &'a [Token], keywords: &str) -> &'a [Token] {
    let last = top_level(tokens).take_while(|it| !it.1.is(keywords)).last();
    &tokens[..last.map_or(0, |it| it.0 + 1)]
}

fn items(mut list: &[Token]) -> Vec<&[Token]> {
    let mut items = Vec::new();
    while !list.is_empty() {
        let item = until(list, ",");
        items.push(item);
        list = list.get(item.len() + 1..).unwrap_or_default();
    }
    items
}

#[cfg(test)]
mod tests {
    use learner_files::Sql;

    #[test]
    fn only_columns_that_postgres_rejects_are_reported() {
        let db = crate::open("CREATE TABLE t (id PRIMARY KEY, a, b)");
        for (sql, is_reported) in [
            ("SELECT a, max(b) FROM t", true),
            ("SELECT * FROM (SELECT t.a AS x FROM t GROUP BY b)", true),
            ("SELECT x.a FROM t x, t y GROUP BY y.id", true),
            ("SELECT a, count(*) FROM t GROUP BY t.id", false),
            ("SELECT a x, b, NULL FROM t GROUP BY x, 2", false),
            ("SELECT a FROM t GROUP BY (a)", false),
            (
                "SELECT a, max(a, b), sum(b) OVER (), (SELECT max(a) FROM t) FROM t",
                false,
            ),
            ("SELECT a FROM t UNION SELECT b FROM t GROUP BY b", false),
        ] {
            let found = super::ungrouped_column(&db, &Sql::new("", sql).tokens());
            assert_eq!(found.is_some(), is_reported, "{sql}");
        }
    }
}
