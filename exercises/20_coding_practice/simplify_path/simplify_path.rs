//! # Simplify Path
//!
//! A file server uses paths as cache keys, so different spellings of the same path should produce
//! the same key. Implement `simplify_path`, which normalizes a Unix path without accessing the file
//! system.
//!
//! 1. If the path doesn't start with `/`, return `None`.
//! 2. Slashes separate the components, and several slashes in a row count as one.
//! 3. The component `.` is the current directory and `..` is its parent. The parent of the root is
//!    the root. Anything else, including `...` and `.git`, is an ordinary name.
//! 4. The result starts with `/`, has one slash between names, and contains no `.` or `..`
//!    components. It ends with a slash only if it is the root.
//! 5. Take O(n) time.
//!
//! Example: `/srv//www/./old/../.config/` becomes `/srv/www/.config`.
//!
//! How it's tested: the tests cover examples; all strings of up to eight characters from `/`, `.`
//! and `a`, checked against a simple model; and how the time grows, up to 200,000 components.

/// Returns the normalized form of an absolute path, or `None` if the path isn't absolute.
pub fn simplify_path(path: &str) -> Option<String> {
    todo!("step 1: resolve the components and build the result")
}

#[cfg(test)]
mod tests;
