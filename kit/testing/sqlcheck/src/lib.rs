//! Checks a learner's SQL in an in-memory SQLite database.
//!
//! [`Questions`] compares each query in `queries.sql` with a reference query. It uses the sample rows,
//! the test's trap rows and generated databases, and reports the smallest database on which they differ.
//!
//! ```no_run
//! use sqlcheck::{Questions, references};
//!
//! # const SHOP: &str = "";
//! static QUESTIONS: Questions = Questions::new(SHOP, references::SQL_FIRST_SELECT);
//!
//! QUESTIONS.check("budget_products", &["UPDATE products SET price = 2001"]);
//! ```
//!
//! To add a question, put its query in `src/references`, which learners don't see, and call
//! [`Questions::check`] in a test. The reference determines everything else:
//!
//! - Its column names are shown to the learner, whose columns are matched by position.
//! - The order of the rows matters if it has a top-level `ORDER BY`, which must break every tie. The
//!   answer then needs such a clause too.
//! - If it writes, the tables are compared afterward, and so are the rows of a `RETURNING` clause.
//!
//! Numbers are compared by value, to six decimal places, so don't ask for rounded results.
//!
//! Exercises in which the learner writes a schema or indexes use [`script`], [`execute`] and
//! [`query`], which have the same messages and notes, [`require_order`] and [`show_scratch`].

mod comparison;
mod connection;
mod data;
mod dialect;
mod generate;
mod grouping;
mod names;
mod order;
#[cfg(test)]
mod postgres_tests;
mod questions;
pub mod references;
mod rows;
mod scratch;
mod statements;
mod syntax;
#[cfg(test)]
mod tests;

pub use connection::open;
pub use data::Data;
pub use order::require_order;
pub use questions::{Questions, References};
pub use rows::Rows;
pub use scratch::show_scratch;
pub use statements::{execute, explain, prepare, query, script};
