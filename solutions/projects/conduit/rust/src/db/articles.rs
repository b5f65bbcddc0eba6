//! Queries on single articles and their favorites.

use tokio_postgres::{Client, Row};

use crate::db::{Result, can_store, profiles, tags, timestamp};
use crate::models::{Article, ArticleChanges, NewArticle};

/// The columns that `from_row` reads, apart from the body and the author's. `$1` is the viewer.
///
/// Subqueries deliver everything about an article in one row. Joins would produce a row for each
/// combination of a tag, a favorite and a comment, which would inflate the counts.
pub const COLUMNS: &str = "slug, title, description, language, created_at, updated_at,
    ARRAY(SELECT tag FROM article_tags WHERE article_id = articles.id ORDER BY tag) AS tags,
    (SELECT count(*) FROM comments WHERE article_id = articles.id) AS comments_count,
    (SELECT count(*) FROM favorites WHERE article_id = articles.id) AS favorites_count,
    EXISTS (SELECT 1 FROM favorites WHERE article_id = articles.id AND user_id = $1) AS favorited";

/// Returns the ID of the new article.
pub async fn insert(conn: &Client, author_id: &str, slug: &str, new: &NewArticle) -> Result<i64> {
    let row = conn
        .query_one(
            "INSERT INTO articles
                 (author_id, slug, title, description, body, language, created_at, updated_at)
             VALUES ($1, $2, $3, $4, $5, $6, statement_timestamp(), statement_timestamp())
             RETURNING id",
            &[
                &author_id,
                &slug,
                &new.title,
                &new.summary,
                &new.body,
                &new.language,
            ],
        )
        .await?;
    let id = row.try_get("id")?;
    tags::insert(conn, id, &new.tags).await?;
    Ok(id)
}

pub async fn update(conn: &Client, id: i64, slug: &str, changes: &ArticleChanges) -> Result<()> {
    // `None` is bound as NULL, and `coalesce` then keeps the old value.
    conn.execute(
        "UPDATE articles
         SET slug = $2, title = coalesce($3, title), description = coalesce($4, description),
             body = coalesce($5, body), language = coalesce($6, language),
             updated_at = statement_timestamp()
         WHERE id = $1",
        &[
            &id,
            &slug,
            &changes.title,
            &changes.summary,
            &changes.body,
            &changes.language,
        ],
    )
    .await?;
    if let Some(tags) = &changes.tags {
        tags::replace(conn, id, tags).await?;
    }
    Ok(())
}

/// ON DELETE CASCADE also removes the rows that refer to the article.
pub async fn delete(conn: &Client, id: i64) -> Result<()> {
    let sql = "DELETE FROM articles WHERE id = $1";
    conn.execute(sql, &[&id]).await?;
    Ok(())
}

pub async fn find(conn: &Client, slug: &str, viewer: Option<&str>) -> Result<Option<Article>> {
    if !can_store(slug) {
        return Ok(None);
    }
    // The join reads the author's current profile, so an article never shows an old username.
    let sql = format!(
        "SELECT {COLUMNS}, body, {}
         FROM articles JOIN users ON users.id = author_id
         WHERE slug = $2",
        profiles::COLUMNS
    );
    let row = conn.query_opt(&sql, &[&viewer, &slug]).await?;
    row.as_ref().map(from_row).transpose()
}

/// Under READ COMMITTED, a row can change between two statements of a transaction unless the
/// transaction has locked it.
pub enum Lock {
    /// For reads, which never have to wait.
    None,
    /// Keeps the article from being renamed or deleted. Many transactions can hold this lock.
    Shared,
    /// For changing the article itself.
    Exclusive,
}

/// The columns that a handler needs in order to check a request.
pub struct ArticleRef {
    pub id: i64,
    pub author_id: String,
    pub title: String,
}

pub async fn find_ref(conn: &Client, slug: &str, lock: Lock) -> Result<Option<ArticleRef>> {
    if !can_store(slug) {
        return Ok(None);
    }
    let lock = match lock {
        Lock::None => "",
        Lock::Shared => "FOR KEY SHARE",
        Lock::Exclusive => "FOR UPDATE",
    };
    let sql = format!("SELECT id, author_id, title FROM articles WHERE slug = $1 {lock}");
    let Some(row) = conn.query_opt(&sql, &[&slug]).await? else {
        return Ok(None);
    };
    Ok(Some(ArticleRef {
        id: row.try_get("id")?,
        author_id: row.try_get("author_id")?,
        title: row.try_get("title")?,
    }))
}

/// Returns the article's current slug, and takes the same lock as `Lock::Shared`.
pub async fn lock_slug(conn: &Client, id: i64) -> Result<Option<String>> {
    let sql = "SELECT slug FROM articles WHERE id = $1 FOR KEY SHARE";
    let row = conn.query_opt(sql, &[&id]).await?;
    row.map(|row| row.try_get("slug")).transpose()
}

pub async fn slug_exists(conn: &Client, slug: &str) -> Result<bool> {
    let sql = "SELECT EXISTS (SELECT 1 FROM articles WHERE slug = $1)";
    conn.query_one(sql, &[&slug]).await?.try_get(0)
}

pub async fn slugs_by_author(conn: &Client, author_id: &str) -> Result<Vec<String>> {
    let sql = "SELECT slug FROM articles WHERE author_id = $1";
    let rows = conn.query(sql, &[&author_id]).await?;
    rows.iter().map(|row| row.try_get("slug")).collect()
}

/// Favoriting an article twice is the same as favoriting it once.
pub async fn favorite(conn: &Client, id: i64, user_id: &str) -> Result<()> {
    let sql = "INSERT INTO favorites (article_id, user_id) VALUES ($1, $2) ON CONFLICT DO NOTHING";
    conn.execute(sql, &[&id, &user_id]).await?;
    Ok(())
}

pub async fn unfavorite(conn: &Client, id: i64, user_id: &str) -> Result<()> {
    let sql = "DELETE FROM favorites WHERE article_id = $1 AND user_id = $2";
    conn.execute(sql, &[&id, &user_id]).await?;
    Ok(())
}

pub fn from_row(row: &Row) -> Result<Article> {
    Ok(Article {
        slug: row.try_get("slug")?,
        title: row.try_get("title")?,
        summary: row.try_get("description")?,
        description: row.try_get("description")?,
        language: row.try_get("language")?,
        body: row.try_get("body")?,
        tag_list: row.try_get("tags")?,
        created_at: timestamp(row, "created_at")?,
        updated_at: timestamp(row, "updated_at")?,
        favorited: row.try_get("favorited")?,
        favorites_count: row.try_get("favorites_count")?,
        comments_count: row.try_get("comments_count")?,
        author: profiles::from_row(row)?,
    })
}
