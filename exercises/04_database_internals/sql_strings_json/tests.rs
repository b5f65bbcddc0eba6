//! Compares the answers in `queries.sql` with reference queries in SQLite.

use sqlcheck::{Questions, references};

static QUESTIONS: Questions =
    Questions::new(include_str!("shop.sql"), references::SQL_STRINGS_JSON);

#[test]
fn email_domains() {
    QUESTIONS.check(
        "email_domains",
        &["UPDATE customers SET email = format('%.64c@%.60c.%.60c.example', 'a', 'b', 'c')"],
    );
}

#[test]
fn masked_emails() {
    QUESTIONS.check(
        "masked_emails",
        &["UPDATE customers SET email = format('%.64c@%.60c.%.60c.example', 'a', 'b', 'c')"],
    );
}

#[test]
fn packing_lists() {
    QUESTIONS.check("packing_lists", &[]);
}

#[test]
fn product_colors() {
    QUESTIONS.check("product_colors", &[]);
}

#[test]
fn tag_counts() {
    QUESTIONS.check("tag_counts", &[]);
}
