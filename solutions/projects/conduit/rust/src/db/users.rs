//! Queries on users. Lookups by username and by email ignore ASCII case.

use tokio_postgres::{Client, Row};

use crate::db::Result;
use crate::models::User;

/// Returns `false` if the username or the email is taken.
pub async fn insert(conn: &Client, user: &User) -> Result<bool> {
    let sql = "INSERT INTO users (id, username, email, password_hash) VALUES ($1, $2, $3, $4)
               ON CONFLICT DO NOTHING";
    let inserted = conn
        .execute(
            sql,
            &[&user.id, &user.username, &user.email, &user.password_hash],
        )
        .await?;
    Ok(inserted == 1)
}

pub async fn update(conn: &Client, user: &User) -> Result<()> {
    conn.execute(
        "UPDATE users SET username = $2, email = $3, password_hash = $4, bio = $5, image = $6
         WHERE id = $1",
        &[
            &user.id,
            &user.username,
            &user.email,
            &user.password_hash,
            &user.bio,
            &user.image,
        ],
    )
    .await?;
    Ok(())
}

pub async fn count_write(conn: &Client, id: &str) -> Result<()> {
    let sql = "UPDATE users SET write_count = write_count + 1 WHERE id = $1";
    conn.execute(sql, &[&id]).await?;
    Ok(())
}

/// Returns whether this server has all the writes that `user` had made when it was read. A standby
/// that is missing the registration has no row.
pub async fn has_writes_of(conn: &Client, user: &User) -> Result<bool> {
    let sql = "SELECT EXISTS (SELECT 1 FROM users WHERE id = $1 AND write_count >= $2)";
    conn.query_one(sql, &[&user.id, &user.write_count])
        .await?
        .try_get(0)
}

/// If the error is the violation of a unique index on users, returns the name of the field.
pub fn duplicate_field(error: &tokio_postgres::Error) -> Option<&'static str> {
    match error.as_db_error()?.constraint()? {
        "users_by_username" => Some("username"),
        "users_by_email" => Some("email"),
        _ => None,
    }
}

pub async fn find_by_id(conn: &Client, id: &str) -> Result<Option<User>> {
    find(conn, "WHERE id = $1", id).await
}

/// Also keeps other transactions from changing the user until this one ends.
pub async fn lock_by_id(conn: &Client, id: &str) -> Result<Option<User>> {
    find(conn, "WHERE id = $1 FOR UPDATE", id).await
}

/// Many transactions can hold this lock, and `lock_by_id` waits for all of them. Returns whether the
/// user exists.
pub async fn lock_shared(conn: &Client, id: &str) -> Result<bool> {
    let sql = "SELECT 1 FROM users WHERE id = $1 FOR KEY SHARE";
    Ok(conn.query_opt(sql, &[&id]).await?.is_some())
}

pub async fn find_by_username(conn: &Client, username: &str) -> Result<Option<User>> {
    let username = username.to_ascii_lowercase();
    find(conn, "WHERE lower(username) = $1", &username).await
}

pub async fn find_by_email(conn: &Client, email: &str) -> Result<Option<User>> {
    let email = email.to_ascii_lowercase();
    find(conn, "WHERE lower(email) = $1", &email).await
}

/// `clauses` is `'static`, which keeps text from a request out of the SQL.
async fn find(conn: &Client, clauses: &'static str, value: &str) -> Result<Option<User>> {
    let sql = format!(
        "SELECT id, username, email, password_hash, bio, image, write_count FROM users {clauses}"
    );
    let row = conn.query_opt(&sql, &[&value]).await?;
    row.as_ref().map(from_row).transpose()
}

fn from_row(row: &Row) -> Result<User> {
    Ok(User {
        id: row.try_get("id")?,
        username: row.try_get("username")?,
        email: row.try_get("email")?,
        password_hash: row.try_get("password_hash")?,
        bio: row.try_get("bio")?,
        image: row.try_get("image")?,
        write_count: row.try_get("write_count")?,
    })
}
