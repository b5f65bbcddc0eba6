//! Checks answers to the official questions, as a learner would write them.

use std::panic::{AssertUnwindSafe, catch_unwind};

use learner_files::Sql;

use crate::{Questions, open, prepare, references, require_order};

fn shop() -> &'static str {
    let path = "/../../../exercises/04_database_internals/sql_first_select/shop.sql";
    std::fs::read_to_string(env!("CARGO_MANIFEST_DIR").to_string() + path)
        .unwrap()
        .leak()
}

/// Checks a question's reference after replacing a part of it, or all of it if `old` is empty.
fn check(name: &str, old: &str, new: &str) -> Result<(), String> {
    let mut all = references::ALL
        .iter()
        .map(|it| Questions::new(shop(), it.1));
    let questions = all
        .find(|it| it.queries().all(name).next().is_some())
        .unwrap();
    let reference = questions.queries().answer(name).text;
    assert!(reference.contains(old), "{name} has no {old}");
    let text = if old.is_empty() {
        new.into()
    } else {
        reference.replace(old, new)
    };
    let statements = Sql::new("q.sql", text.leak()).statements();
    questions.compare(name, &statements, &[""], questions.generated())
}

#[test]
#[rustfmt::skip]
fn a_stated_order_must_be_in_the_query() {
    for (name, old, new, part) in [
        ("known_countries", "ORDER BY", "GROUP BY", "no ORDER BY"),
        ("monthly_revenue", "ORDER BY month", "-- ORDER BY month", "no ORDER BY"),
        ("missing_order_ids", "ORDER BY id;", "", "no ORDER BY"),
        ("monthly_revenue", "ORDER BY month", "ORDER BY 'month'", "tied"),
        ("monthly_revenue", "ORDER BY month", "ORDER BY substr(month, 1, 4)", "tied"),
        ("known_countries", "ORDER BY country", "GROUP BY 1 ORDER BY NULL", "tied"),
        ("moving_average", "ORDER BY day;", "ORDER BY 'day'", "tied"),
        ("second_page", "ORDER BY price DESC, id", "GROUP BY id ORDER BY -price", "tied"),
        ("second_page", "", "SELECT id, name FROM (SELECT *, ROW_NUMBER() OVER (ORDER BY -price) AS n
            FROM (SELECT * FROM products ORDER BY id LIMIT 99)) WHERE n IN (4, 5, 6) ORDER BY n", "tied"),
    ] {
        let message = check(name, old, new).expect_err(new);
        assert!(message.contains(part), "{message}");
    }
}

#[test]
#[rustfmt::skip]
fn any_way_to_state_an_order_passes() {
    for (name, old, new) in [
        ("monthly_revenue", "ORDER BY month", "order by 1 asc nulls last -- done"),
        ("monthly_revenue", "ORDER BY month", "ORDER BY MIN(ordered_at)"),
        ("known_countries", "IS NOT NULL", "<> '' EXCEPT SELECT NULL"),
        ("second_page", "price DESC, id LIMIT 3 OFFSET 3", "(-price), (id)LIMIT 3, 3"),
        ("second_page", "price DESC, id", "ROW_NUMBER() OVER (ORDER BY price DESC, id)"),
        ("second_page", "price DESC, id", "RANK() OVER (ORDER BY price DESC), id"),
        ("third_highest_salary", "", "SELECT (SELECT DISTINCT salary FROM employees ORDER BY 1 DESC LIMIT 1 OFFSET 2)"),
        ("budget_products", ";", " ORDER BY price"),
        ("median_salaries", "ORDER BY salary", "ORDER BY salary DESC"),
        ("sessions", "visited_at, id", "visited_at"),
    ] {
        assert_eq!(check(name, old, new), Ok(()), "{new}");
    }
}

#[test]
#[rustfmt::skip]
fn an_index_does_not_replace_a_sort_key() {
    let db = open("CREATE TABLE t (id INTEGER PRIMARY KEY, a); CREATE INDEX i ON t (a); INSERT INTO t VALUES (1, 5), (2, 5)");
    for (text, passes) in [
        ("SELECT id FROM t ORDER BY a, id LIMIT 1;", true),
        ("SELECT id FROM t ORDER BY a LIMIT 1", false),
        ("SELECT id FROM t ORDER BY a DESC", false),
        ("SELECT id FROM t", false),
        ("DELETE FROM t WHERE id = (SELECT min(id) FROM t) RETURNING id", true),
        ("DELETE FROM t WHERE id = (SELECT id FROM t ORDER BY a LIMIT 1) RETURNING id", false),
        ("DELETE FROM t WHERE id = (SELECT id FROM t WHERE a > 0 LIMIT 1) RETURNING id", false),
    ] {
        let check = || require_order(&db, "q", Sql::new("q.sql", text), |_| Ok(()));
        assert_eq!(catch_unwind(AssertUnwindSafe(check)).is_ok(), passes, "{text}");
    }
}

#[test]
fn columns_in_another_order_are_named() {
    for (new, is_named) in [
        ("price, name", true),
        ("price a, name b", true),
        ("name, id", false),
    ] {
        let message = check("budget_products", "name, price", new).unwrap_err();
        assert_eq!(message.contains("another order"), is_named, "{message}");
    }
}

#[test]
#[rustfmt::skip]
fn common_mistakes_are_explained() {
    let db = open(shop());
    let cases = [
        ("SELECT name\nFORM products", "  FORM products\nDid you mean `FROM`"),
        ("SELCT 1", "`SELECT`"),
        ("SELECT id FROM orders WEHRE id = 1", "`WHERE`"),
        ("SELECT id, FROM orders", "Remove the comma"),
        ("SELECT status count(*) FROM orders", "comma missing"),
        ("CREATE INDEX i ON orders (total)\nSELECT 1", "with a semicolon"),
        ("SELECT * FROM orders\nSELECT 1", "with a semicolon"),
        ("ORDER BY id", "remove the one"),
        ("SELECT 1 FROM orders GROUP BY id WHERE id = 1", "in this order"),
        ("SELECT 1 FROM orders WHERE id = 1, total = 2", "AND or OR"),
        ("SELECT 1 FROM orders ORDER id", "`ORDER BY`"),
        ("SELECT 1 FROM order", "keyword"),
        ("SELECT 1 FROM orders WHERE id => 1", "`>=`"),
        ("SELECT 1 FROM orders WHERE id = SELECT 1", "parentheses"),
        ("WITH a AS (SELECT 1)\nWITH b AS (SELECT 2) SELECT 3", "only once"),
        ("SELECT CASE WHEN 1 THEN 2 FROM orders", "END"),
        ("SELECT (1", "still open"),
        ("SELECT 'a", "closing quote"),
        ("// first\nSELECT 1", "`--`"),
        ("SELECT 1 FROM orders WHERE LEAD(id) OVER () > 1", "CTE"),
        ("SELECT 1 FROM orders WHERE count(*) > 1", "HAVING"),
        ("SELECT id FROM orders, customers", "Several tables"),
        ("SELECT 1 FROM orders WHERE status = paid", "'paid'"),
        ("SELECT count(*) AS paid FROM orders WHERE status IN (\"paid\")", "'paid'"),
        ("SELECT orders.id FROM orders o", "alias `o`"),
        ("SELECT cost FROM products", "price"),
        ("SELECT 1 FROM product", "products"),
        ("SELECT median(total) FROM orders", "ROW_NUMBER"),
        (".tables", "sqlite_schema"),
        (".mode box\nSELECT 1", "sqlite3"),
    ];
    let errors = cases.map(|(sql, part)| (sql, part, prepare(&db, Sql::new("q.sql", sql)).expect_err(sql)));
    let missed = Vec::from_iter(errors.iter().filter(|it| !it.2.contains(it.1)));
    assert!(missed.is_empty(), "{missed:#?}");
}

#[test]
fn no_half_written_answer_causes_a_panic() {
    for (references, name) in [
        (references::SQL_RANKING, "recent_orders"),
        (references::SQL_WRITES_UPSERTS, "reserve_three"),
    ] {
        let questions = Questions::new(shop(), references);
        let sql = questions.queries().answer(name);
        for token in sql.tokens() {
            let (before, after) = (
                &sql.text[..token.offset],
                &sql.text[token.offset + token.text.len()..],
            );
            for text in [
                before.into(),
                after.into(),
                format!("{before}{after}"),
                format!("{before}é/{after}"),
            ] {
                let statements = Sql::new("q.sql", String::leak(text)).statements();
                questions.compare(name, &statements, &[""], &[]).ok();
            }
        }
    }
    check("known_countries", "", "SELECT CAST(x'ff' AS TEXT)").unwrap_err();
    check(
        "add_missing_stock",
        "",
        "INSERT OR ROLLBACK INTO stock SELECT * FROM stock",
    )
    .unwrap_err();
}
