//! Queries on the tags of articles.

use tokio_postgres::Client;

use crate::db::Result;

/// `unnest` turns the array into rows, so any number of tags takes one statement.
pub async fn insert(conn: &Client, article_id: i64, tags: &[String]) -> Result<()> {
    let sql = "INSERT INTO article_tags (article_id, tag) SELECT $1, unnest($2::text[])";
    conn.execute(sql, &[&article_id, &tags]).await?;
    Ok(())
}

pub async fn replace(conn: &Client, article_id: i64, tags: &[String]) -> Result<()> {
    let sql = "DELETE FROM article_tags WHERE article_id = $1";
    conn.execute(sql, &[&article_id]).await?;
    insert(conn, article_id, tags).await
}

pub async fn all(conn: &Client) -> Result<Vec<String>> {
    let sql = "SELECT DISTINCT tag FROM article_tags ORDER BY tag";
    let rows = conn.query(sql, &[]).await?;
    rows.iter().map(|row| row.try_get("tag")).collect()
}
