//! A sample request for every route, so that a test can try one fault on all of them.

mod case;
mod faults;

use std::cell::Cell;

use conduit_api::{
    Authenticate, User, article_fields, create_article, create_comment, current_user, login,
    new_article, register, registration, user_fields, user_update,
};
use http_tests::{Request, Service, Value, json};

pub use case::Case;
pub use faults::{lose_commit_response, lose_each_commit_response, lose_each_statement};

use crate::{article_path, edit, new_comment};

/// A request that changes something.
#[derive(Clone, Copy, PartialEq)]
pub enum Write {
    Register,
    Follow,
    Unfollow,
    Publish,
    PublishWithKey,
    UpdateProfile,
    Edit,
    Delete,
    Favorite,
    Unfavorite,
    Comment,
    DeleteComment,
}

impl Write {
    /// The writes that change the response for an existing article.
    pub const TO_AN_ARTICLE: [Self; 7] = [
        Self::UpdateProfile,
        Self::Edit,
        Self::Delete,
        Self::Favorite,
        Self::Unfavorite,
        Self::Comment,
        Self::DeleteComment,
    ];

    /// Names the write in failure messages.
    pub fn name(self) -> &'static str {
        match self {
            Self::Register => "a registration",
            Self::Follow => "a follow",
            Self::Unfollow => "an unfollow",
            Self::Publish | Self::PublishWithKey => "a new article",
            Self::UpdateProfile => "a profile update",
            Self::Edit => "an edit",
            Self::Delete => "an article's deletion",
            Self::Favorite => "a favorite",
            Self::Unfavorite => "an unfavorite",
            Self::Comment => "a comment",
            Self::DeleteComment => "a comment's deletion",
        }
    }

    pub fn all() -> impl Iterator<Item = Self> {
        let others = [
            Self::Register,
            Self::Follow,
            Self::Unfollow,
            Self::Publish,
            Self::PublishWithKey,
        ];
        others.into_iter().chain(Self::TO_AN_ARTICLE)
    }
}

/// Creates the data for sample requests. The reader follows the author.
pub struct Samples<'a> {
    service: &'a Service,
    target: &'a Service,
    pub author: User,
    reader: User,
    serial: Cell<usize>,
}

impl<'a> Samples<'a> {
    pub fn new(service: &'a Service) -> Self {
        let [author, reader] = ["author", "reader"].map(|name| register(service, name));
        let follow = service.post(&format!("/api/profiles/{}/follow", author.username));
        follow.by(&reader).send().expect_status(200);
        Self {
            service,
            target: service,
            author,
            reader,
            serial: Cell::new(0),
        }
    }

    /// Addresses the requests to another replica than the one that creates their data.
    #[must_use]
    pub fn addressed_to(self, target: &'a Service) -> Self {
        Self { target, ..self }
    }

    /// Returns a case for every route. Their statuses don't depend on the order they are sent in.
    pub fn all(&self) -> Vec<Case<'a>> {
        let mut cases = self.reads();
        cases.extend(Write::all().map(|write| self.write(write)));
        cases
    }

    /// Returns the requests that change nothing, including some that are rejected.
    pub fn reads(&self) -> Vec<Case<'a>> {
        let Self {
            service,
            target,
            author,
            reader,
            ..
        } = self;
        let key = self.name("key");
        let publish = |service| {
            new_article(service, author, article_fields(&key, &["sql"]))
                .header("Idempotency-Key", &key)
        };
        let slug = publish(service)
            .send()
            .expect_status(201)
            .capture("/article/slug", "SLUG");
        let (path, name) = (article_path(&slug), &author.username);
        self.set_up(&format!("{path}/favorite"));
        let id = create_comment(service, author, &slug, "First!");
        let get = |path: &str| target.get(path).by(reader);
        let filters = format!("tag=sql&author={name}&favorited={}", reader.username);
        let requests = [
            (current_user(target, reader), 200),
            (login(target, &reader.email, &reader.password), 200),
            (get(&format!("/api/profiles/{name}")), 200),
            (target.get(&path), 200),
            (get(&path), 200),
            (get(&format!("{path}/comments")), 200),
            (get(&format!("/api/articles?{filters}")), 200),
            (get("/api/articles/feed"), 200),
            (target.get("/api/tags"), 200),
            (publish(target), 201),
            (registration(target, user_fields(name)), 409),
            (edit(target, reader, &slug, json!({"body": "Mine"})), 403),
            (
                target.delete(&format!("{path}/comments/{id}")).by(reader),
                403,
            ),
        ];
        requests
            .map(|(request, status)| Case::new(request, status))
            .into()
    }

    /// Returns a write that has new data of its own.
    pub fn write(&self, write: Write) -> Case<'a> {
        match write {
            Write::Register => {
                let name = self.name("user");
                Case::new(registration(self.target, user_fields(&name)), 201)
                    .returning(json!({"user": {"username": name}}))
                    .changing(
                        self.get(&format!("/api/profiles/{name}")),
                        json!({"profile": {}}),
                    )
            }
            Write::Follow | Write::Unfollow => {
                let user = register(self.service, &self.name("user"));
                let (path, is_on) = (
                    format!("/api/profiles/{}", user.username),
                    write == Write::Follow,
                );
                self.toggle(
                    &path,
                    "follow",
                    is_on,
                    json!({"profile": {"following": is_on}}),
                )
            }
            Write::Publish | Write::PublishWithKey => {
                let user = register(self.service, &self.name("user"));
                let mut request =
                    new_article(self.target, &user, article_fields(&user.username, &["sql"]));
                if write == Write::PublishWithKey {
                    request = request.header("Idempotency-Key", "k1");
                }
                let list = self.get(&format!("/api/articles?author={}", user.username));
                Case::new(request, 201)
                    .returning(json!({"article": {"tagList": ["sql"]}}))
                    .changing(list, json!({"articles": [{"tagList": ["sql"]}]}))
            }
            _ => self.write_to(write, &self.article()),
        }
    }

    /// Publishes an article by the author, and returns its slug.
    pub fn article(&self) -> String {
        create_article(self.service, &self.author, &self.name("Sample "), &["sql"])
    }

    /// Returns one of [`Write::TO_AN_ARTICLE`], for a new [`Samples::article`].
    pub fn write_to(&self, write: Write, slug: &str) -> Case<'a> {
        let Self {
            service,
            target,
            author,
            reader,
            ..
        } = self;
        let path = article_path(slug);
        let comments = format!("{path}/comments");
        match write {
            Write::UpdateProfile => {
                let fields =
                    json!({"bio": self.name("Bio "), "image": self.name("https://example.com/")});
                Case::new(user_update(target, author, fields.clone()), 200)
                    .returning(json!({"user": fields}))
                    .changing(current_user(service, author), json!({"user": fields}))
            }
            Write::Edit => {
                let fields = json!({"body": "New", "tagList": ["new"]});
                Case::new(edit(target, author, slug, fields.clone()), 200)
                    .returning(json!({"article": fields}))
                    .changing(self.get(&path), json!({"article": fields}))
            }
            Write::Delete => {
                self.set_up(&format!("{path}/favorite"));
                Case::new(target.delete(&path).by(author), 204)
                    .changing(self.get(&path), json!({"errors": {"article": {}}}))
            }
            Write::Favorite | Write::Unfavorite => {
                let is_on = write == Write::Favorite;
                let article = json!({
                    "favorited": is_on,
                    "favoritesCount": u8::from(is_on),
                    "tagList": ["sql"],
                    "author": {"following": true},
                });
                self.toggle(&path, "favorite", is_on, json!({"article": article}))
            }
            Write::Comment => Case::new(new_comment(target, reader, slug, "Only once"), 201)
                .returning(json!({"comment": {"body": "Only once"}}))
                .changing(
                    self.get(&comments),
                    json!({"comments": [{"body": "Only once"}]}),
                ),
            Write::DeleteComment => {
                let id = create_comment(service, reader, slug, "Oops");
                Case::new(target.delete(&format!("{comments}/{id}")).by(reader), 204)
                    .changing(self.get(&comments), json!({"comments": []}))
            }
            _ => panic!("this write doesn't change an existing article"),
        }
    }

    /// Returns a request that adds or removes the reader's follow or favorite.
    fn toggle(&self, path: &str, relation: &str, is_on: bool, result: Value) -> Case<'a> {
        let relation = format!("{path}/{relation}");
        let request = if is_on {
            self.target.post(&relation)
        } else {
            self.set_up(&relation);
            self.target.delete(&relation)
        };
        Case::new(request.by(&self.reader), 200)
            .returning(result.clone())
            .changing(self.get(path), result)
    }

    fn set_up(&self, relation: &str) {
        self.service
            .post(relation)
            .by(&self.reader)
            .send()
            .expect_status(200);
    }

    fn get(&self, path: &str) -> Request<'a> {
        self.service.get(path).by(&self.reader)
    }

    fn name(&self, prefix: &str) -> String {
        self.serial.set(self.serial.get() + 1);
        format!("{prefix}{}", self.serial.get())
    }
}
