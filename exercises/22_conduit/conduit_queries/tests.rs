use conduit_api::{
    Authenticate, User, article_fields, create_article, create_comment, expect_tags, new_article,
    register,
};
use conduit_system::races::Races;
use conduit_system::{article_path, edit, new_comment};
use fault_injection::postgres::{Proxy, Statement};
use http_tests::{Database, Launch, Request, Response, Service, json};

const MANY: usize = 8;
const EXTRA_STATEMENTS: usize = 2;
const EXTRA_ROWS: usize = 4;

/// The service without a cache, and a proxy between it and PostgreSQL.
struct Site {
    service: Service,
    proxy: Proxy,
    alice: User,
}

/// A response, and the statements that it took.
struct Trace {
    response: Response,
    statements: Vec<Statement>,
}

impl Site {
    fn start() -> Self {
        let database = Database::create();
        let proxy = Proxy::start(&database.url());
        let launch = Launch::new().database(&database).env_remove("REDIS_URL");
        let service = launch.env("DATABASE_URL", proxy.url()).start();
        let alice = register(&service, "alice");
        Self {
            service,
            proxy,
            alice,
        }
    }

    fn get_as_alice(&self, path: &str) -> Request<'_> {
        self.service.get(path).by(&self.alice).about("as alice")
    }

    #[track_caller]
    fn favorite(&self, user: &User, slug: &str) -> Response {
        let request = self.service.post(&format!("/api/articles/{slug}/favorite"));
        request.by(user).send().expect_status(200)
    }

    /// Adds an author whom Alice follows, and an article that she has favorited and commented on.
    fn add_author(&self, number: usize) {
        let name = format!("author{number}");
        let author = register(&self.service, &name);
        let slug = create_article(&self.service, &author, &name, &["sql", &name]);
        let follow = self.service.post(&format!("/api/profiles/{name}/follow"));
        follow.by(&self.alice).send().expect_status(200);
        self.favorite(&self.alice, &slug);
        create_comment(&self.service, &self.alice, &slug, "Thanks!");
    }

    /// Sends a request twice, or three times if the counts differ, and keeps the run with the fewest
    /// statements.
    fn trace(&self, send: impl Fn() -> Response) -> Trace {
        let run = || {
            self.proxy.take_statements();
            let response = send();
            let statements = self.proxy.take_statements();
            Trace {
                response,
                statements,
            }
        };
        let mut runs = vec![run(), run()];
        if runs[0].statements.len() != runs[1].statements.len() {
            runs.push(run());
        }
        runs.into_iter()
            .min_by_key(|trace| trace.statements.len())
            .unwrap()
    }

    fn trace_get(&self, path: &str) -> Trace {
        self.trace(|| self.get_as_alice(path).send().expect_status(200))
    }
}

impl Trace {
    fn rows(&self) -> usize {
        self.statements.iter().map(|statement| statement.rows).sum()
    }

    #[track_caller]
    fn expect_length(&self, pointer: &str, expected: usize) -> &Self {
        let actual = self.response.array(pointer).len();
        let message = format!("expected {expected} items in {pointer}, got {actual}");
        self.response.expect(actual == expected, &message);
        self
    }

    #[track_caller]
    fn expect_as_few_statements_as(&self, one: &Trace, items: &str) {
        let (before, after) = (one.statements.len(), self.statements.len());
        if after > before + EXTRA_STATEMENTS {
            println!("Statements: {before} for one item, and {after} for many.");
            self.fail(&format!(
                "the number of statements grows with the number of {items}"
            ));
        }
    }

    #[track_caller]
    fn expect_as_few_rows_as(&self, small: &Trace, items: &str) {
        let (before, after) = (small.rows(), self.rows());
        if after > before + EXTRA_ROWS {
            println!("Rows returned: {before} at first, and {after} with more {items}.");
            self.fail(&format!(
                "the rows that PostgreSQL returns grow with the number of {items}"
            ));
        }
    }

    /// Lists the distinct statements, most expensive first, and fails the test.
    #[track_caller]
    fn fail(&self, message: &str) -> ! {
        let mut totals: Vec<(usize, usize, &str)> = Vec::new();
        for Statement { sql, rows } in &self.statements {
            match totals.iter_mut().find(|total| total.2 == sql) {
                Some(total) => *total = (total.0 + 1, total.1 + rows, sql),
                None => totals.push((1, *rows, sql)),
            }
        }
        totals.sort_by_key(|(calls, rows, _)| std::cmp::Reverse((*calls, *rows)));
        println!("calls  rows  statement");
        for (calls, rows, sql) in totals.iter().take(6) {
            let ellipsis = if sql.chars().count() > 62 { "…" } else { "" };
            println!("{calls:5} {rows:5}  {sql:.62}{ellipsis}");
        }
        self.response.fail(message)
    }
}

#[test]
fn every_article_has_its_current_comments_count() {
    let races = Races::in_one_process();
    let service = races.services().0;
    let alice = &register(service, "alice");
    let publish =
        new_article(service, alice, article_fields("One", &[])).header("Idempotency-Key", "k1");
    let created = publish.clone().send();
    created
        .expect_status(201)
        .expect_json("/article/commentsCount", 0);
    let slug = created.capture("/article/slug", "SLUG");
    let path = format!("/api/articles/{slug}");
    let ids = ["First", "Second"].map(|body| create_comment(service, alice, &slug, body));

    let favorite = format!("{path}/favorite");
    for (request, status) in [
        (service.get(&path), 200),
        (edit(service, alice, &slug, json!({"body": "New"})), 200),
        (service.post(&favorite).by(alice), 200),
        (service.delete(&favorite).by(alice), 200),
        (publish.about("as a retry"), 201),
    ] {
        request
            .send()
            .expect_status(status)
            .expect_json("/article/commentsCount", 2);
    }
    let delete = service.delete(&format!("{path}/comments/{}", ids[0]));
    delete.by(alice).send().expect_status(204);
    let list = service
        .get("/api/articles")
        .about("after a comment was deleted");
    list.send()
        .expect_status(200)
        .expect_json("/articles/0/commentsCount", 1);
    expect_exact_count_after_races(&races, alice);
}

/// A count that is stored with the article must not drift.
fn expect_exact_count_after_races(races: &Races, alice: &User) {
    let service = races.services().0;
    let slug = create_article(service, alice, "Two", &[]);
    let comments = format!("/api/articles/{slug}/comments");
    for is_deletion in [false, true] {
        for pause in races.pauses() {
            let write = if is_deletion {
                let id = create_comment(service, alice, &slug, "Oops");
                service.delete(&format!("{comments}/{id}")).by(alice)
            } else {
                new_comment(service, alice, &slug, "Hi")
            };
            if races
                .race(pause, "twice at the same time", [write.clone(), write])
                .is_none()
            {
                break;
            }
            let list = service.get(&comments).send().expect_status(200);
            let article = service
                .get(&article_path(&slug))
                .about("after concurrent writes of comments")
                .send()
                .expect_status(200);
            article.expect(
                *article.at("/article/commentsCount") == list.array("/comments").len(),
                "expected commentsCount to match the list of comments",
            );
        }
    }
}

#[test]
fn tags_favorites_and_comments_are_counted_independently() {
    let site = Site::start();
    let Site { service, alice, .. } = &site;
    let bob = register(service, "bob");
    let follow = service.post("/api/profiles/bob/follow");
    follow.by(alice).send().expect_status(200);
    create_article(service, &bob, "Quiet", &[]);
    let busy = create_article(service, &bob, "Busy", &["a", "b", "c", "d"]);
    site.favorite(alice, &busy);
    site.favorite(&bob, &busy);
    for _ in 0..3 {
        create_comment(service, alice, &busy, "Thanks!");
    }
    for path in [
        "/api/articles",
        "/api/articles?author=bob",
        "/api/articles/feed",
    ] {
        let page = site.trace_get(path);
        page.expect_length("/articles", 2)
            .response
            .expect_json("/articlesCount", 2);
        for (index, tags, favorites, comments) in [(0, 4, 2, 3), (1, 0, 0, 0)] {
            page.expect_length(&format!("/articles/{index}/tagList"), tags)
                .response
                .expect_json(&format!("/articles/{index}/favoritesCount"), favorites)
                .expect_json(&format!("/articles/{index}/commentsCount"), comments);
        }
    }
    // A filter selects articles, and must not also filter their tags or favorites.
    for filter in ["tag=a", "favorited=bob", "tag=b&author=bob&favorited=alice"] {
        let page = site.trace_get(&format!("/api/articles?{filter}"));
        page.expect_length("/articles", 1)
            .expect_length("/articles/0/tagList", 4)
            .response
            .expect_json("/articlesCount", 1)
            .expect_json("/articles/0/favoritesCount", 2)
            .expect_json("/articles/0/commentsCount", 3);
    }
}

#[test]
fn lists_and_the_feed_do_not_run_a_statement_per_article() {
    let site = Site::start();
    let trace_lists = || {
        let anonymous = || site.service.get("/api/articles").send().expect_status(200);
        let paths = [
            "",
            "?tag=sql",
            "?favorited=alice",
            "?tag=sql&favorited=alice",
            "/feed",
        ];
        let mut traces = vec![site.trace(anonymous)];
        traces.extend(paths.map(|path| site.trace_get(&format!("/api/articles{path}"))));
        traces
    };
    site.add_author(0);
    let before = trace_lists();
    (1..MANY).for_each(|number| site.add_author(number));
    for (one, many) in before.iter().zip(trace_lists()) {
        many.expect_length("/articles", MANY)
            .expect_as_few_statements_as(one, "articles");
    }
}

#[test]
fn listing_comments_does_not_run_a_statement_per_comment() {
    let site = Site::start();
    let slug = create_article(&site.service, &site.alice, "One", &[]);
    let add_comment = |number| {
        let reader = register(&site.service, &format!("reader{number}"));
        create_comment(&site.service, &reader, &slug, "Thanks!");
    };
    let path = format!("/api/articles/{slug}/comments");
    add_comment(0);
    let anonymous = || site.service.get(&path).send().expect_status(200);
    let trace_lists = || [site.trace_get(&path), site.trace(anonymous)];
    let before = trace_lists();
    (1..MANY).for_each(add_comment);
    for (one, many) in before.iter().zip(trace_lists()) {
        many.expect_length("/comments", MANY)
            .expect_as_few_statements_as(one, "comments");
    }
}

#[test]
fn publishing_and_editing_do_not_run_a_statement_per_tag() {
    let site = Site::start();
    let Site { service, alice, .. } = &site;
    // Every request has a new title and new tags, so that none of them can be skipped.
    let requests = std::cell::Cell::new(0);
    let fields = |count: usize| {
        let id = requests.replace(requests.get() + 1);
        let tags: Vec<String> = (0..count).map(|tag| format!("tag-{id}-{tag}")).collect();
        (format!("Article {id}"), tags)
    };
    let publish = |count| {
        let (title, tags) = fields(count);
        let fields = conduit_api::with(article_fields(&title, &[]), "tagList", tags);
        new_article(service, alice, fields)
            .send()
            .expect_status(201)
    };
    let one = site.trace(|| publish(1));
    site.trace(|| publish(MANY))
        .expect_length("/article/tagList", MANY)
        .expect_as_few_statements_as(&one, "tags");

    let path = format!(
        "/api/articles/{}",
        one.response.capture("/article/slug", "SLUG")
    );
    let edit = |count| {
        let body = json!({"article": {"tagList": fields(count).1}});
        service
            .put(&path)
            .by(alice)
            .json(body)
            .send()
            .expect_status(200)
    };
    let one = site.trace(|| edit(1));
    // From here on, each edit also removes many tags.
    edit(MANY);
    site.trace(|| edit(MANY))
        .expect_length("/article/tagList", MANY)
        .expect_as_few_statements_as(&one, "tags");
}

#[test]
fn tags_that_are_stored_and_loaded_together_stay_intact() {
    let service = &Service::shared();
    let alice = register(service, "alice");
    let tags = [
        "a,b",
        "a|b;c",
        "{x}",
        "it's \"x\"",
        "back\\slash",
        "NULL",
        " sql ",
        "sql",
        "SQL",
    ];
    let list = service.get(&format!("/api/articles?author={}", alice.username));
    let expect = |tags: &[&str], about| {
        let response = list.clone().about(about).send().expect_status(200);
        expect_tags(&response, "/articles/0/tagList", tags);
    };
    let repeated = [&tags[..], &["sql"]].concat();
    let slug = create_article(service, &alice, "One", &repeated);
    expect(&tags, "after publishing tags with punctuation");
    for (sent, stored) in [
        (&[][..], &[][..]),
        (&repeated[..], &tags[..]),
        (&tags[..2], &tags[..2]),
    ] {
        edit(service, &alice, &slug, json!({"tagList": sent}))
            .send()
            .expect_status(200);
        expect(stored, "after an edit of the tags");
    }
}

#[test]
fn articles_on_other_pages_are_not_fetched() {
    let site = Site::start();
    let bob = register(&site.service, "bob");
    let follow = site.service.post("/api/profiles/bob/follow");
    follow.by(&site.alice).send().expect_status(200);
    let publish = |number| {
        let slug = create_article(&site.service, &bob, &format!("Part {number}"), &["sql"]);
        site.favorite(&site.alice, &slug);
    };
    let paths = [
        "/api/articles?limit=1",
        "/api/articles?limit=1&tag=sql",
        "/api/articles?limit=1&author=bob",
        "/api/articles?limit=1&favorited=alice",
        "/api/articles?limit=1&tag=sql&author=bob&favorited=alice",
        "/api/articles/feed?limit=1",
        "/api/tags",
    ];
    publish(0);
    let before = paths.map(|path| site.trace_get(path));
    (1..=MANY).for_each(publish);
    for (path, small) in paths.iter().zip(&before) {
        site.trace_get(path)
            .expect_as_few_rows_as(small, "articles");
    }
    for (path, small) in paths
        .iter()
        .zip(&before)
        .filter(|(path, _)| path.contains("limit"))
    {
        site.trace_get(&format!("{path}&offset={MANY}"))
            .expect_as_few_rows_as(small, "articles");
        let empty = site.trace_get(&format!("{path}&offset=50"));
        empty.response.expect_json("/articlesCount", MANY + 1);
        empty.expect_as_few_rows_as(small, "articles");
    }
    site.trace_get("/api/articles?author=bob")
        .expect_as_few_statements_as(&before[2], "articles");
}

#[test]
fn favorites_and_comments_are_counted_in_the_database() {
    let site = Site::start();
    let slug = create_article(&site.service, &site.alice, "One", &[]);
    let add_reader = |number| {
        let reader = register(&site.service, &format!("reader{number}"));
        site.favorite(&reader, &slug);
        create_comment(&site.service, &reader, &slug, "Thanks!");
    };
    let (service, path) = (&site.service, article_path(&slug));
    let requests = [
        site.get_as_alice(&path),
        site.get_as_alice("/api/articles"),
        service.get(&path),
        edit(service, &site.alice, &slug, json!({"body": "New"})),
        service.post(&format!("{path}/favorite")).by(&site.alice),
        service.delete(&format!("{path}/favorite")).by(&site.alice),
    ];
    let trace = |request: &Request<'_>| site.trace(|| request.clone().send().expect_status(200));
    add_reader(0);
    let before = requests.each_ref().map(trace);
    (1..=MANY).for_each(add_reader);
    for (request, small) in requests.iter().zip(&before) {
        trace(request).expect_as_few_rows_as(small, "favorites and comments");
    }
}

#[test]
#[ignore]
fn serve_until_stopped() {
    conduit_system::serve(conduit_system::Layout::TwoReplicas);
}
