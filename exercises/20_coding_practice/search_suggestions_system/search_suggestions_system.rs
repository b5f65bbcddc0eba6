//! # Search Suggestions System
//!
//! A store's search box suggests products after every keystroke. Implement `Catalog`.
//!
//! 1. `suggest` returns one list for each nonempty prefix of `typed`, shortest prefix first. A
//!    keystroke is one `char`, which may be several bytes. The catalog and `typed` may be empty.
//! 2. Each list has the first three products that start with the prefix, in the order of
//!    `str::cmp`. Matching is case-sensitive. If fewer than three match, the list is shorter or
//!    empty.
//! 3. The products passed to `new` aren't sorted. Duplicates count only once.
//! 4. A catalog serves many requests, so `suggest` must not scan all products or all matches.
//!
//! Example, for the products "pen", "pan", "pencil", "peg" and the typed text "pet":
//!
//! ```text
//! p      pan, peg, pen
//! pe     peg, pen, pencil
//! pet    (none)
//! ```
//!
//! How it's tested: the tests cover examples; random catalogs, checked against a brute-force
//! solution; and how the time per request grows with the catalog, up to 20,000 products.

/// A list of products that suggests completions.
#[derive(Debug)]
pub struct Catalog {
    // Add your fields here.
}

impl Catalog {
    /// Creates a catalog.
    pub fn new(products: Vec<String>) -> Self {
        todo!("step 1: prepare the products for searching")
    }

    /// Returns up to three suggestions for each nonempty prefix of `typed`.
    pub fn suggest(&self, typed: &str) -> Vec<Vec<&str>> {
        todo!("step 2: suggest products for each prefix")
    }
}

#[cfg(test)]
mod tests;
