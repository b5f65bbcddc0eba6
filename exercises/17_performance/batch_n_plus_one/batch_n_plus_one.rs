//! # Fix N+1 queries with a batching data loader
//!
//! A feed shows posts from several authors. It calls `load_one` for each author, and `load_one`
//! runs two more queries for each post. Implement `Loader::load_many` to replace this loop.
//!
//! 1. The result has one entry per name, in the order of `names`, and each entry equals what
//!    `load_one` returns. Names may repeat and may contain any letters or punctuation.
//! 2. The loader caches its results, including the fact that an author doesn't exist. A call with
//!    no new names runs no statements.
//! 3. A call runs at most 3 statements per 100 distinct new names (rounded up), regardless of the
//!    number of posts. SQLite rejects a statement with more than `MAX_PARAMETERS` parameters.
//! 4. It doesn't read other authors' rows. `EXPLAIN QUERY PLAN` shows whether a query would.
//! 5. Database errors are returned, and incomplete results are never cached.
//!
//! Example: ["bo", "ann", "bo"] takes up to 3 statements. After that, ["ann"] takes none, and 101
//! new names take up to 6.
//!
//! Before you start: 100 authors have 400 posts. How do you fetch their tags with only 100
//! parameters?
//!
//! How it's tested: SQLite counts statements and virtual machine steps. Loading three authors with
//! few posts, out of 1,500 authors, may take at most 2,000 steps.

use rusqlite::{Connection, Result, params_from_iter};
use std::collections::{BTreeSet, HashMap};

pub const MAX_PARAMETERS: usize = 100;

/// Provided.
pub const SCHEMA: &str = "
    CREATE TABLE authors (name TEXT PRIMARY KEY);
    CREATE TABLE posts (id INTEGER PRIMARY KEY, author TEXT NOT NULL);
    CREATE TABLE comments (id INTEGER PRIMARY KEY, post INTEGER NOT NULL);
    CREATE TABLE tags (post INTEGER NOT NULL, tag TEXT NOT NULL);
    CREATE INDEX posts_by_author ON posts (author);
    CREATE INDEX comments_by_post ON comments (post);
    CREATE INDEX tags_by_post ON tags (post);";

#[derive(Debug, Clone, PartialEq)]
pub struct Post {
    pub id: i64,
    pub comments: i64,
    pub tags: Vec<String>,
}

/// An author's posts, or `None` if the author doesn't exist.
pub type Feed = Option<Vec<Post>>;

/// Provided. The slow implementation, which the tests also call.
pub fn load_one(db: &Connection, name: &str) -> Result<Feed> {
    let mut author = db.prepare_cached("SELECT 1 FROM authors WHERE name = ?")?;
    let mut ids = db.prepare_cached("SELECT id FROM posts WHERE author = ? ORDER BY id DESC")?;
    let mut comments = db.prepare_cached("SELECT count(*) FROM comments WHERE post = ?")?;
    let mut tags = db.prepare_cached("SELECT tag FROM tags WHERE post = ? ORDER BY tag")?;
    if !author.exists([name])? {
        return Ok(None);
    }
    let mut posts = Vec::new();
    for id in ids.query_map([name], |row| row.get(0))? {
        let id = id?;
        posts.push(Post {
            id,
            comments: comments.query_row([id], |row| row.get(0))?,
            tags: tags
                .query_map([id], |row| row.get(0))?
                .collect::<Result<_>>()?,
        });
    }
    Ok(Some(posts))
}

/// The tests create this with `Loader::default()`.
#[derive(Default)]
pub struct Loader {
    cache: HashMap<String, Feed>,
}

impl Loader {
    pub fn load_many(&mut self, db: &Connection, names: &[&str]) -> Result<Vec<Feed>> {
        todo!("step 1: load the new names in batches, and build the result from `cache`")
    }
}

/// Returns the posts of the authors that exist. `params_from_iter(names)` binds a list to
/// `?, ?, ?`.
fn load_batch(db: &Connection, names: &[&str]) -> Result<HashMap<String, Vec<Post>>> {
    todo!("step 2: query all names at once, and assemble the rows")
}

#[cfg(test)]
mod tests;
