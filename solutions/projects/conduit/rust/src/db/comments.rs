//! Queries on comments.

use tokio_postgres::{Client, Row};

use crate::db::{Result, profiles, timestamp};
use crate::models::Comment;

/// Returns the ID of the new comment.
pub async fn insert(conn: &Client, article_id: i64, author_id: &str, body: &str) -> Result<i64> {
    let sql = "INSERT INTO comments (article_id, author_id, body, created_at, updated_at)
               VALUES ($1, $2, $3, statement_timestamp(), statement_timestamp())
               RETURNING id";
    let row = conn
        .query_one(sql, &[&article_id, &author_id, &body])
        .await?;
    row.try_get("id")
}

/// Returns `false` if a concurrent request deleted the comment first.
pub async fn delete(conn: &Client, id: i64) -> Result<bool> {
    let sql = "DELETE FROM comments WHERE id = $1";
    Ok(conn.execute(sql, &[&id]).await? == 1)
}

pub async fn find(
    conn: &Client,
    article_id: i64,
    id: i64,
    viewer: &str,
) -> Result<Option<Comment>> {
    let sql = select("WHERE article_id = $2 AND comments.id = $3");
    let row = conn.query_opt(&sql, &[&viewer, &article_id, &id]).await?;
    row.as_ref().map(from_row).transpose()
}

/// Returns the comments on an article, oldest first.
pub async fn list(conn: &Client, article_id: i64, viewer: Option<&str>) -> Result<Vec<Comment>> {
    let sql = select("WHERE article_id = $2 ORDER BY comments.id");
    let rows = conn.query(&sql, &[&viewer, &article_id]).await?;
    rows.iter().map(from_row).collect()
}

/// `clauses` is `'static`, which keeps text from a request out of the SQL.
fn select(clauses: &'static str) -> String {
    format!(
        "SELECT comments.id, body, created_at, updated_at, {}
         FROM comments JOIN users ON users.id = author_id {clauses}",
        profiles::COLUMNS
    )
}

fn from_row(row: &Row) -> Result<Comment> {
    Ok(Comment {
        id: row.try_get("id")?,
        body: row.try_get("body")?,
        created_at: timestamp(row, "created_at")?,
        updated_at: timestamp(row, "updated_at")?,
        author: profiles::from_row(row)?,
    })
}
