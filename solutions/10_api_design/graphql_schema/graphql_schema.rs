use std::sync::Arc;

use async_graphql::{
    Context, EmptySubscription, Enum, Error, ID, InputObject, Object, Result, Schema, SimpleObject,
    Union,
};

mod shop;
use shop::{Row, Shop};

pub type ShopSchema = Schema<Query, Mutation, EmptySubscription>;

const MAX_DEPTH: usize = 8;
const MAX_COMPLEXITY: usize = 200;
const MAX_PAGE_SIZE: i32 = 50;

pub fn schema(shop: Arc<Shop>) -> ShopSchema {
    // Clients write their own queries, so limit what one can cost before any resolver runs.
    Schema::build(Query, Mutation, EmptySubscription)
        .data(shop)
        .limit_depth(MAX_DEPTH)
        .limit_complexity(MAX_COMPLEXITY)
        .finish()
}

/// Given: returns the `Shop` that `schema` stored in the context.
fn shop<'a>(ctx: &Context<'a>) -> &'a Shop {
    ctx.data_unchecked::<Arc<Shop>>()
}

fn public_id(row: &Row) -> String {
    format!("book_{}", row.number)
}

fn row_number(id: &str) -> Option<u32> {
    id.strip_prefix("book_")?.parse().ok()
}

fn find(shop: &Shop, id: &str) -> Option<Book> {
    // `book_07` parses as row 7 too, so accept only the book's exact ID.
    shop.book(row_number(id)?)
        .filter(|row| public_id(row) == id)
        .map(Book)
}

struct Book(Row);

#[Object]
impl Book {
    async fn id(&self) -> ID {
        ID(public_id(&self.0))
    }

    async fn title(&self) -> &str {
        &self.0.title
    }

    // The `Option` makes the field nullable, so an error doesn't discard the whole book.
    async fn author(&self, ctx: &Context<'_>) -> Option<Result<String>> {
        let name = shop(ctx).author(self.0.author_id);
        // The database's own message could reveal internal details.
        Some(name.map_err(|_| Error::new("author unavailable")))
    }

    /// The sequel to this book.
    async fn sequel(&self, ctx: &Context<'_>) -> Option<Book> {
        shop(ctx).book(self.0.sequel?).map(Book)
    }
}

#[derive(SimpleObject)]
struct BookConnection {
    edges: Vec<BookEdge>,
    page_info: PageInfo,
}

#[derive(SimpleObject)]
struct BookEdge {
    cursor: String,
    node: Book,
}

#[derive(SimpleObject)]
struct PageInfo {
    has_next_page: bool,
    end_cursor: Option<String>,
}

pub struct Query;

#[Object]
impl Query {
    async fn book(&self, ctx: &Context<'_>, id: ID) -> Option<Book> {
        find(shop(ctx), &id)
    }

    // Clamp `first`, which isn't validated yet, so that the product can't overflow. Any value above
    // `MAX_COMPLEXITY` is rejected anyway.
    #[graphql(complexity = "first.clamp(0, MAX_COMPLEXITY as i32 + 1) as usize * child_complexity")]
    async fn books(
        &self,
        ctx: &Context<'_>,
        first: i32,
        after: Option<String>,
    ) -> Result<BookConnection> {
        if !(1..=MAX_PAGE_SIZE).contains(&first) {
            return Err(Error::new("first must be 1 to 50"));
        }

        // The cursor is a book's ID. Unlike an offset, it keeps its place when books are added or
        // removed.
        let after = match after {
            Some(cursor) => row_number(&cursor).ok_or("this is not a cursor")?,
            None => 0,
        };

        // Fetch one extra row to find out whether there is another page.
        let mut rows = shop(ctx).books_after(after, first as usize + 1);
        let has_next_page = rows.len() > first as usize;
        rows.truncate(first as usize);

        let mut edges = Vec::new();
        for row in rows {
            edges.push(BookEdge {
                cursor: public_id(&row),
                node: Book(row),
            });
        }
        let end_cursor = edges.last().map(|edge| edge.cursor.clone());
        Ok(BookConnection {
            edges,
            page_info: PageInfo {
                has_next_page,
                end_cursor,
            },
        })
    }
}

#[derive(InputObject)]
struct ReviewInput {
    book_id: ID,
    reader: String,
    stars: i32,
}

#[derive(Union)]
enum ReviewResult {
    Review(Review),
    Refusal(Refusal),
}

#[derive(SimpleObject)]
struct Review {
    stars: i32,
    book: Book,
}

#[derive(SimpleObject)]
struct Refusal {
    reason: Reason,
}

#[derive(Enum, Clone, Copy, PartialEq, Eq)]
enum Reason {
    NoSuchBook,
    BadStars,
    AlreadyReviewed,
}

pub struct Mutation;

#[Object]
impl Mutation {
    async fn add_review(&self, ctx: &Context<'_>, input: ReviewInput) -> Result<ReviewResult> {
        // An expected failure is part of the schema, so that clients can handle it by its type.
        let reject = |reason| Ok(ReviewResult::Refusal(Refusal { reason }));
        let Some(book) = find(shop(ctx), &input.book_id) else {
            return reject(Reason::NoSuchBook);
        };

        let stars = input.stars;
        if !(1..=5).contains(&stars) {
            return reject(Reason::BadStars);
        }
        if !shop(ctx).add_review(book.0.number, &input.reader, stars) {
            return reject(Reason::AlreadyReviewed);
        }
        Ok(ReviewResult::Review(Review { stars, book }))
    }
}

/// Given: runs your service as a real server until you stop it with Ctrl-C.
#[test]
#[ignore = "runs until you stop it"]
fn serve_until_stopped() {
    webcall::serve(
        shop::app(schema(Shop::with_books(5))),
        &[
            "Q='{ books(first: 2) { edges { cursor node { title author } } } }'",
            r#"curl -i {url}/graphql --json "{\"query\": \"$Q\"}""#,
        ],
    );
}

#[cfg(test)]
mod tests;
