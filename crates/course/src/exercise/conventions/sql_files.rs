//! The conventional names of the files in SQL exercises.

use crate::Exercise;

/// The file of named queries, each of which is tested separately.
const QUERIES: &str = "queries.sql";

/// The files that only define tables and indexes.
const SCHEMA_FILES: [&str; 2] = ["schema.sql", "indexes.sql"];

impl Exercise {
    /// Returns whether the answer consists of named queries that don't depend on each other.
    pub fn has_independent_queries(&self) -> bool {
        self.files == [QUERIES]
    }
}

/// Returns whether a file only defines tables and indexes, so that the tests ignore a query in it.
pub fn is_schema_file(name: &str) -> bool {
    SCHEMA_FILES.contains(&name)
}
