//! Slugs, the names of articles in URLs.

use tokio_postgres::Client;
use uuid::Uuid;

use crate::db;

/// Makes a slug from the title, with a random suffix if the plain one is taken.
pub async fn unique(conn: &Client, title: &str) -> db::Result<String> {
    let base = slugify(title);
    // Without the lock, two transactions could both find that the same slug is free.
    db::locks::acquire(conn, &format!("slug {base}")).await?;
    let mut slug = base.clone();
    // `/api/articles/feed` is reserved for the feed.
    while slug == "feed" || db::articles::slug_exists(conn, &slug).await? {
        let random = Uuid::new_v4().to_string();
        slug = format!("{base}-{}", &random[..8]);
    }
    Ok(slug)
}

/// Turns "Hello, World!" into "hello-world".
fn slugify(title: &str) -> String {
    let words: Vec<&str> = title
        .split(|c: char| !c.is_ascii_alphanumeric())
        .filter(|word| !word.is_empty())
        .collect();
    if words.is_empty() {
        return "article".to_string();
    }
    words.join("-").to_ascii_lowercase()
}

/// A change of case or punctuation keeps the slug, and so the links to the article.
pub fn differs(new_title: &str, old_title: &str) -> bool {
    slugify(new_title) != slugify(old_title)
}
