//! Queries on lists of articles.

use tokio_postgres::Client;
use tokio_postgres::types::ToSql;

use crate::db::{Result, articles, can_store, profiles};
use crate::models::Article;

/// An article must match every field that is set. Usernames are in lowercase.
#[derive(Default)]
pub struct Filter {
    pub tag: Option<String>,
    pub author: Option<String>,
    pub favorited_by: Option<String>,
    pub follower_id: Option<String>,
}

impl Filter {
    /// No row contains NUL, and PostgreSQL would reject a query that looked for it.
    pub fn matches_nothing(&self) -> bool {
        let values = [&self.tag, &self.author, &self.favorited_by];
        values.into_iter().flatten().any(|value| !can_store(value))
    }
}

pub struct Page {
    pub limit: i64,
    pub offset: i64,
}

/// The values of a statement's parameters, in order.
#[derive(Default)]
struct Params<'a>(Vec<&'a (dyn ToSql + Sync)>);

impl<'a> Params<'a> {
    /// Adds a value and returns its placeholder, such as `$3`.
    fn bind(&mut self, value: &'a (dyn ToSql + Sync)) -> String {
        self.0.push(value);
        format!("${}", self.0.len())
    }
}

/// Returns one page of articles, newest first and without their bodies.
pub async fn list(
    conn: &Client,
    filter: &Filter,
    page: &Page,
    viewer: Option<&str>,
) -> Result<Vec<Article>> {
    let mut params = Params(vec![&viewer]);
    let condition = condition(filter, &mut params);
    let limit = params.bind(&page.limit);
    let offset = params.bind(&page.offset);
    // Timestamps can tie, which would let pages overlap. IDs are unique and in order of creation.
    let sql = format!(
        "SELECT {}, NULL AS body, {}
         FROM articles JOIN users ON users.id = author_id
         WHERE {condition}
         ORDER BY articles.id DESC LIMIT {limit} OFFSET {offset}",
        articles::COLUMNS,
        profiles::COLUMNS
    );
    let rows = conn.query(&sql, &params.0).await?;
    rows.iter().map(articles::from_row).collect()
}

/// Counts the matching articles on all pages.
pub async fn count(conn: &Client, filter: &Filter) -> Result<i64> {
    let mut params = Params::default();
    let condition = condition(filter, &mut params);
    let sql = format!("SELECT count(*) FROM articles WHERE {condition}");
    conn.query_one(&sql, &params.0).await?.try_get(0)
}

/// `list` and `count` share this condition, so they always agree.
///
/// It only mentions the filters that are set, because the planner can't turn a subquery under an
/// OR into a join that starts from an index. The fragments are fixed, and the values are bound.
fn condition<'a>(filter: &'a Filter, params: &mut Params<'a>) -> String {
    let mut conditions = vec!["true".to_string()];
    if let Some(tag) = &filter.tag {
        conditions.push(format!(
            "articles.id IN (SELECT article_id FROM article_tags WHERE tag = {})",
            params.bind(tag)
        ));
    }
    if let Some(author) = &filter.author {
        conditions.push(format!(
            "author_id = (SELECT id FROM users WHERE lower(username) = {})",
            params.bind(author)
        ));
    }
    if let Some(fan) = &filter.favorited_by {
        conditions.push(format!(
            "articles.id IN (SELECT article_id FROM favorites
                WHERE user_id = (SELECT id FROM users WHERE lower(username) = {}))",
            params.bind(fan)
        ));
    }
    if let Some(follower) = &filter.follower_id {
        conditions.push(format!(
            "author_id IN (SELECT followed_id FROM follows WHERE follower_id = {})",
            params.bind(follower)
        ));
    }
    conditions.join(" AND ")
}
