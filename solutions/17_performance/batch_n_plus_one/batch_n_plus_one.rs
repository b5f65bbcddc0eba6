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
        // The set removes duplicates, so each author is loaded once.
        let uncached: BTreeSet<&str> = names
            .iter()
            .copied()
            .filter(|name| !self.cache.contains_key(*name))
            .collect();

        for batch in Vec::from_iter(uncached).chunks(MAX_PARAMETERS) {
            let mut found = load_batch(db, batch)?;
            for &name in batch {
                // An unknown author is cached as `None`, so that it isn't queried again.
                self.cache.insert(name.to_owned(), found.remove(name));
            }
        }

        Ok(names.iter().map(|&name| self.cache[name].clone()).collect())
    }
}

/// Returns the posts of the authors that exist. It runs two queries, however many posts there are.
fn load_batch(db: &Connection, names: &[&str]) -> Result<HashMap<String, Vec<Post>>> {
    let placeholders = vec!["?"; names.len()].join(", ");

    // Tags get their own query, because joining both tags and comments would multiply the rows. It
    // filters by author, because the post IDs could exceed the parameter limit.
    let mut tags: HashMap<i64, Vec<String>> = HashMap::new();
    let mut query = db.prepare(&format!(
        "SELECT post, tag FROM posts JOIN tags ON tags.post = posts.id
         WHERE author IN ({placeholders}) ORDER BY tag"
    ))?;
    let mut rows = query.query(params_from_iter(names))?;
    while let Some(row) = rows.next()? {
        let post_id = row.get(0)?;
        tags.entry(post_id).or_default().push(row.get(1)?);
    }

    // One aggregate query replaces the comment count that `load_one` runs for each post.
    let mut found: HashMap<String, Vec<Post>> = HashMap::new();
    let mut query = db.prepare(&format!(
        "SELECT name, p.id, count(c.id) FROM authors
         LEFT JOIN posts p ON author = name LEFT JOIN comments c ON c.post = p.id
         WHERE name IN ({placeholders}) GROUP BY name, p.id ORDER BY p.id DESC"
    ))?;
    let mut rows = query.query(params_from_iter(names))?;
    while let Some(row) = rows.next()? {
        let author = row.get(0)?;
        let posts = found.entry(author).or_default();
        // For an author without posts, the LEFT JOIN yields one row whose post ID is NULL.
        if let Some(id) = row.get(1)? {
            posts.push(Post {
                id,
                comments: row.get(2)?,
                tags: tags.remove(&id).unwrap_or_default(),
            });
        }
    }
    Ok(found)
}

#[cfg(test)]
mod tests;
