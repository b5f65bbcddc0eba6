//! Queries on profiles and follows.

use tokio_postgres::{Client, Row};

use crate::db::{Result, can_store};
use crate::models::Profile;

/// The columns that `from_row` reads, for any query that includes the `users` table. `$1` is the
/// viewer's ID, or NULL for an anonymous request. Nothing equals NULL, so `following` is then false.
pub const COLUMNS: &str = "users.id AS user_id, users.username, users.bio, users.image,
    EXISTS (SELECT 1 FROM follows WHERE follower_id = $1 AND followed_id = users.id) AS following";

pub fn from_row(row: &Row) -> Result<Profile> {
    Ok(Profile {
        id: row.try_get("user_id")?,
        username: row.try_get("username")?,
        bio: row.try_get("bio")?,
        image: row.try_get("image")?,
        following: row.try_get("following")?,
    })
}

pub async fn find(conn: &Client, username: &str, viewer: Option<&str>) -> Result<Option<Profile>> {
    if !can_store(username) {
        return Ok(None);
    }
    let username = username.to_ascii_lowercase();
    let sql = format!("SELECT {COLUMNS} FROM users WHERE lower(username) = $2");
    let row = conn.query_opt(&sql, &[&viewer, &username]).await?;
    row.as_ref().map(from_row).transpose()
}

/// Following someone twice is the same as following them once.
pub async fn follow(conn: &Client, follower_id: &str, followed_id: &str) -> Result<()> {
    let sql = "INSERT INTO follows (follower_id, followed_id) VALUES ($1, $2)
               ON CONFLICT DO NOTHING";
    conn.execute(sql, &[&follower_id, &followed_id]).await?;
    Ok(())
}

pub async fn unfollow(conn: &Client, follower_id: &str, followed_id: &str) -> Result<()> {
    let sql = "DELETE FROM follows WHERE follower_id = $1 AND followed_id = $2";
    conn.execute(sql, &[&follower_id, &followed_id]).await?;
    Ok(())
}
