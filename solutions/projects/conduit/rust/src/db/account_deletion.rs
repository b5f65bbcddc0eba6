//! Deletes a user with everything that refers to them, except for tips.

use tokio_postgres::Client;

use crate::db::{Result, locks};

/// ON DELETE CASCADE removes whatever belongs to the articles, including other people's comments.
const DELETES: &[&str] = &[
    "DELETE FROM articles WHERE author_id = $1",
    "DELETE FROM comments WHERE author_id = $1",
    "DELETE FROM favorites WHERE user_id = $1",
    "DELETE FROM follows WHERE follower_id = $1 OR followed_id = $1",
    "DELETE FROM users WHERE id = $1",
];

/// Call this in a transaction. Returns the slugs of the articles that it deletes or changes.
pub async fn delete_user(conn: &Client, id: &str) -> Result<Vec<String>> {
    // Two users who follow each other share rows, and could deadlock. Deletions are rare enough to
    // take turns.
    locks::acquire(conn, "account deletion").await?;
    // No new row can refer to the user after this. Other writes also lock the user before any
    // article (see `auth::lock_user`), so they can't deadlock with the deletion.
    let sql = "SELECT 1 FROM users WHERE id = $1 FOR UPDATE";
    conn.execute(sql, &[&id]).await?;

    // The locks prevent a rename, after which the wrong slug would be invalidated.
    let sql = "SELECT slug FROM articles WHERE id IN (
                   SELECT id FROM articles WHERE author_id = $1
                   UNION SELECT article_id FROM comments WHERE author_id = $1
                   UNION SELECT article_id FROM favorites WHERE user_id = $1)
               FOR UPDATE";
    let rows = conn.query(sql, &[&id]).await?;

    for &sql in DELETES {
        conn.execute(sql, &[&id]).await?;
    }
    rows.iter().map(|row| row.try_get("slug")).collect()
}
