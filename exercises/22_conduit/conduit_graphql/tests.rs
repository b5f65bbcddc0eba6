mod statements;

use conduit_api::{Authenticate, User, create_article, create_comment, register, user_update};
use http_tests::{Database, Launch, Request, Response, Service, Value, json};
use statements::{Traced, logged};

const MANY: usize = 20;
const EXTRA_STATEMENTS: usize = 8;
const ATTEMPTS: usize = 10;

fn post<'a>(service: &'a Service, user: Option<&User>, body: Value) -> Request<'a> {
    let request = service.post("/api/graphql").json(body);
    match user {
        Some(user) => request.by(user).about(&format!("as {}", user.username)),
        None => request,
    }
}

fn query<'a>(service: &'a Service, user: Option<&User>, text: &str) -> Request<'a> {
    post(service, user, json!({"query": text}))
}

fn article_query(slug: &str, fields: &str) -> String {
    format!("{{ article(slug: \"{slug}\") {{ {fields} }} }}")
}

#[track_caller]
fn expect_success(response: &Response) -> Response {
    let response = response.expect_status(200);
    response.expect(
        response.json()["errors"][0].is_null(),
        "expected no `errors`",
    )
}

#[track_caller]
fn expect_data(request: Request<'_>, expected: Value) {
    expect_success(&request.send()).expect_json("/data", expected);
}

#[track_caller]
fn expect_rejected(response: &Response) {
    response.expect(
        [200, 400, 422].contains(&response.status()),
        "expected status 200, 400 or 422",
    );
    let body = response.json();
    response.expect(
        body["errors"][0]["message"].is_string() && body["data"].is_null(),
        "expected a rejection, with a list of `errors` and no `data`",
    );
}

#[track_caller]
fn expect_field_error(request: Request<'_>, field: &str, code: &str) {
    let response = request.send().expect_status(200);
    response.expect(
        response.json()["data"][field].is_null(),
        &format!("expected {code}, but `{field}` has a value"),
    );
    response.expect_json("/errors/0/extensions/code", code);
}

fn titles(titles: &[&str]) -> Value {
    titles.iter().map(|title| json!({"title": title})).collect()
}

/// Alice has written "One" and "Three", and Bob "Two". Carol has only commented, and follows Alice.
struct Site {
    service: Service,
    alice: User,
    bob: User,
    carol: User,
    /// The slug of "One".
    slug: String,
}

impl Site {
    fn new() -> Self {
        let service = Service::shared();
        let [alice, bob, carol] = ["alice", "bob", "carol"].map(|it| register(&service, it));
        let slug = create_article(&service, &alice, "One", &["a", "b"]);
        create_article(&service, &bob, "Two", &[]);
        let three = create_article(&service, &alice, "Three", &[]);
        create_comment(&service, &carol, &slug, "Nice");
        create_comment(&service, &bob, &three, "Why?");
        create_comment(&service, &alice, &slug, "Thanks");
        create_comment(&service, &carol, &slug, "Bye");
        // An edit doesn't make an article newer.
        let edit = service.put(&format!("/api/articles/{slug}")).by(&alice);
        edit.json(json!({"article": {"body": "Edited"}}))
            .send()
            .expect_status(200);
        let follow = service.post(&format!("/api/profiles/{}/follow", alice.username));
        follow.by(&carol).send().expect_status(200);
        Self {
            service,
            alice,
            bob,
            carol,
            slug,
        }
    }

    fn query(&self, text: &str) -> Request<'_> {
        query(&self.service, None, text)
    }

    fn viewers(&self) -> [Option<&User>; 4] {
        [Some(&self.alice), Some(&self.carol), None, Some(&self.bob)]
    }

    /// Builds a request for Alice's profile on each of the paths in `PATHS_TO_ALICE`.
    fn profiles(&self, viewer: Option<&User>) -> Request<'_> {
        let text = format!(
            "{{ articles(limit: 3) {{ ...A }} article(slug: \"{}\") {{ ...A }} }} \
             fragment A on Article {{ comments {{ author {{ ...P }} }} \
             author {{ ...P articles {{ author {{ ...P }} }} }} }} \
             fragment P on Profile {{ following email contact: email }}",
            self.slug
        );
        query(&self.service, viewer, &text)
    }

    #[track_caller]
    fn expect_following(&self, viewer: Option<&User>, response: &Response) {
        let is_carol = viewer.is_some_and(|it| it.email == self.carol.email);
        expect_success(response).expect_json("/data/articles/1/author/following", false);
        for path in PATHS_TO_ALICE {
            response.expect_json(&format!("/data/{path}/following"), is_carol);
        }
    }

    #[track_caller]
    fn expect_emails(&self, viewer: Option<&User>, response: &Response) {
        let others = [
            ("articles/1/author", &self.bob),
            ("article/comments/0/author", &self.carol),
        ];
        for (path, owner) in PATHS_TO_ALICE
            .map(|it| (it, &self.alice))
            .into_iter()
            .chain(others)
        {
            let email = viewer.map(|it| &*it.email).filter(|it| *it == owner.email);
            for name in ["email", "contact"] {
                expect_success(response).expect_json(&format!("/data/{path}/{name}"), email);
            }
        }
    }
}

const PATHS_TO_ALICE: [&str; 6] = [
    "article/author",
    "article/comments/1/author",
    "article/author/articles/0/author",
    "articles/0/author",
    "articles/2/comments/1/author",
    "articles/2/author/articles/1/author",
];

#[test]
fn a_query_returns_only_the_selected_fields() {
    let site = Site::new();
    expect_data(
        site.query("{ articles(limit: 2) { title } }"),
        json!({"articles": titles(&["Three", "Two"])}),
    );
    let response = expect_success(&site.query(&article_query(&site.slug, "slug title")).send());
    response
        .expect_json("/data/article/title", "One")
        .expect_json("/data/article/slug", &*site.slug);
    for slug in ["no-such-article", "' OR '' = '"] {
        expect_data(
            site.query(&article_query(slug, "title")),
            json!({"article": null}),
        );
    }
}

#[test]
fn a_query_can_follow_every_relationship() {
    let site = Site::new();
    let author = "author { username articles { title } }";
    let text = format!("{{ articles(limit: 3) {{ {author} comments {{ body {author} }} }} }}");
    let response = expect_success(&site.query(&text).send());
    let profile = |user: &User, own| json!({"username": user.username, "articles": titles(own)});
    let (alice, bob, carol) = (
        profile(&site.alice, &["Three", "One"]),
        profile(&site.bob, &["Two"]),
        profile(&site.carol, &[]),
    );
    let articles = [
        (&alice, vec![("Why?", &bob)]),
        (&bob, vec![]),
        (
            &alice,
            vec![("Nice", &carol), ("Thanks", &alice), ("Bye", &carol)],
        ),
    ];
    for (index, (author, comments)) in articles.into_iter().enumerate() {
        let comments = comments
            .iter()
            .map(|it| json!({"body": it.0, "author": it.1}));
        response.expect_json(&format!("/data/articles/{index}/author"), author.clone());
        response.expect_json(
            &format!("/data/articles/{index}/comments"),
            Value::from_iter(comments),
        );
    }
}

#[test]
fn a_query_can_use_variables_aliases_and_fragments() {
    let site = Site::new();
    let text = "query Other { __typename } query Home($n: Int!, $slug: String!) { \
        a: articles(limit: $n) { ...T } b: articles(limit: 1) { ...T } \
        article(slug: $slug) { name: title } } fragment T on Article { title }";
    let variables = json!({"n": 2, "slug": site.slug});
    let body = json!({"query": text, "operationName": "Home", "variables": variables});
    expect_data(
        post(&site.service, None, body),
        json!({"a": titles(&["Three", "Two"]), "b": titles(&["Three"]), "article": {"name": "One"}}),
    );
    let response = site
        .query(&article_query(&site.slug, "comments { __typename }"))
        .send();
    expect_success(&response).expect_json("/data/article/comments/0/__typename", "Comment");
}

#[test]
fn a_query_sees_changes_at_once() {
    let site = Site::new();
    let text = article_query(
        &site.slug,
        "comments { body } author { username articles { title } }",
    );
    expect_success(&site.query(&text).send());
    let name = site.service.unique("alicia");
    user_update(&site.service, &site.alice, json!({"username": name}))
        .send()
        .expect_status(200);
    create_comment(&site.service, &site.bob, &site.slug, "Late");
    create_article(&site.service, &site.alice, "Four", &[]);
    expect_success(&site.query(&text).about("after some changes").send())
        .expect_json("/data/article/comments/3/body", "Late")
        .expect_json("/data/article/author/articles/0/title", "Four")
        .expect_json("/data/article/author/username", name);
}

#[test]
fn a_query_that_is_invalid_is_rejected() {
    let service = Service::shared();
    for text in [
        "{ articles { title }",
        "{ article { title } }",
        "{ articles { author { passwordHash } } }",
    ] {
        expect_rejected(
            &query(&service, None, text)
                .about(&format!("with {text}"))
                .send(),
        );
    }
}

#[test]
fn a_query_has_a_limit_from_1_to_100() {
    let service = Service::start();
    let page = |arguments: &str| {
        let text = format!("{{ articles{arguments} {{ title }} }}");
        query(&service, None, &text).about(&format!("with articles{arguments}"))
    };
    expect_data(page(""), json!({"articles": []}));
    let alice = register(&service, "alice");
    for number in 1..=21 {
        create_article(&service, &alice, &format!("Part {number}"), &[]);
    }
    for (arguments, count) in [("", 20), ("(limit: 1)", 1), ("(limit: 100)", 21)] {
        let response = expect_success(&page(arguments).send());
        response.expect(
            response.array("/data/articles").len() == count,
            &format!("expected {count} of the 21 articles"),
        );
    }
    for limit in [0, -1, 101, 257] {
        expect_field_error(
            page(&format!("(limit: {limit})")),
            "articles",
            "BAD_USER_INPUT",
        );
    }
    let all = query(
        &service,
        None,
        "{ articles(limit: 1) { author { articles { title } } } }",
    );
    expect_success(&all.send()).expect_json("/data/articles/0/author/articles/20/title", "Part 1");
}

#[test]
fn an_invalid_token_is_401() {
    let service = Service::shared();
    for text in [
        "{ articles { title } }",
        "mutation { deleteArticle(slug: \"a\") }",
    ] {
        let request = query(&service, None, text).token("not-a-token");
        request
            .about("with an invalid token")
            .send()
            .expect_status(401);
    }
}

#[test]
fn following_depends_on_the_user_on_every_path() {
    let site = Site::new();
    for viewer in site.viewers() {
        site.expect_following(viewer, &site.profiles(viewer).send());
    }
}

#[test]
fn an_email_is_private_on_every_path() {
    let site = Site::new();
    for viewer in site.viewers() {
        site.expect_emails(viewer, &site.profiles(viewer).send());
    }
}

#[test]
fn concurrent_requests_keep_their_own_user() {
    let site = Site::new();
    for _ in 0..10 {
        let requests = site.viewers().map(|viewer| site.profiles(viewer));
        let responses = Request::send_together(requests.into());
        for (viewer, response) in site.viewers().into_iter().zip(&responses) {
            site.expect_emails(viewer, response);
            site.expect_following(viewer, response);
        }
    }
}

#[test]
fn only_the_author_can_delete_an_article() {
    let site = Site::new();
    let delete = |user, slug: &str| {
        query(
            &site.service,
            user,
            &format!("mutation {{ deleteArticle(slug: \"{slug}\") }}"),
        )
    };
    let read = |about| {
        site.service
            .get(&format!("/api/articles/{}", site.slug))
            .about(about)
            .send()
    };
    for (user, slug, code) in [
        (None, &*site.slug, "UNAUTHENTICATED"),
        (None, "no-such-article", "UNAUTHENTICATED"),
        (Some(&site.alice), "no-such-article", "NOT_FOUND"),
        (Some(&site.bob), &site.slug, "FORBIDDEN"),
        (Some(&site.carol), &site.slug, "FORBIDDEN"),
    ] {
        expect_field_error(delete(user, slug), "deleteArticle", code);
        read("after a mutation that failed").expect_status(200);
    }
    expect_data(
        delete(Some(&site.alice), &site.slug),
        json!({"deleteArticle": true}),
    );
    read("after its deletion").expect_status(404);
    expect_data(
        site.query("{ articles(limit: 2) { title } }"),
        json!({"articles": titles(&["Three", "Two"])}),
    );
}

/// Returns several ways to write a query that has the `fields` of an article at depth 6.
fn deep_queries(fields: &str) -> [(&'static str, String); 5] {
    let inner = format!("author {{ articles {{ {fields} }} }}");
    let around = |it: &str| format!("articles(limit: 1) {{ author {{ articles {{ {it} }} }} }}");
    let inline = around(&format!("... on Article {{ {inner} }}"));
    let fragments = format!("fragment A on Article {{ ...B }} fragment B on Article {{ {inner} }}");
    let shallow = "article(slug: \"}}}{{{{{{{{\") { title }";
    [
        ("", format!("{{ {} }}", around(&inner))),
        (" in an inline fragment", format!("{{ {inline} }}")),
        (
            " in named fragments",
            format!("{{ {} }} {fragments}", around("...A")),
        ),
        (
            " in a fragment's second use",
            format!(
                "{{ a: articles(limit: 1) {{ ...A }} {} }} {fragments}",
                around("...A")
            ),
        ),
        (
            " between shallow fields",
            format!("{{ a: {shallow} {} b: {shallow} }}", around(&inner)),
        ),
    ]
}

#[test]
fn the_maximum_depth_is_6() {
    let site = Site::new();
    for (how, text) in deep_queries("title") {
        let response = site
            .query(&text)
            .about(&format!("with depth 6{how}"))
            .send();
        expect_success(&response).expect_json(
            "/data/articles/0/author/articles/0/author/articles/1/title",
            "One",
        );
    }
    for (how, text) in deep_queries("comments { body }") {
        for user in [None, Some(&site.alice)] {
            let request = query(&site.service, user, &text);
            expect_rejected(&request.about(&format!("with depth 7{how}")).send());
        }
    }
    let deep = &deep_queries("author { username }")[0].1;
    let text = format!("query A {{ __typename }} query B {deep}");
    let request = post(
        &site.service,
        None,
        json!({"query": text, "operationName": "B"}),
    );
    expect_rejected(&request.about("with depth 7 in the second operation").send());
}

#[test]
fn sql_is_logged_only_on_request() {
    if !Database::is_provided() {
        let expect_no_sql = |service: &Service, when: &str| {
            let (response, statements) =
                logged(service, query(service, None, "{ articles { title } }"));
            response.expect(
                statements.is_empty(),
                &format!("expected no SQL in the log {when}"),
            );
        };
        expect_no_sql(&Service::shared(), "without LOG_SQL");
        expect_no_sql(&Launch::new().env("LOG_SQL", "0").start(), "with LOG_SQL=0");
    }
    let traced = Traced::start();
    let service = &traced.service;
    let alice = register(service, "alice");
    let slug = create_article(service, &alice, "One", &[]);
    traced.expect(
        query(service, None, &article_query(&slug, "title")),
        "SELECT",
    );
    for path in [
        "profiles/alice",
        "articles",
        &format!("articles/{slug}/comments"),
    ] {
        traced.expect(service.get(&format!("/api/{path}")), "SELECT");
    }
    traced.expect(user_update(service, &alice, json!({"bio": "Hi"})), "UPDATE");
}

#[test]
fn sql_does_not_run_for_a_query_that_is_too_deep() {
    let traced = Traced::start();
    let request = |text: &str| query(&traced.service, None, text);
    traced.expect(request("{ articles { title } }"), "SELECT");
    // A driver may run statements of its own for every request.
    let baseline = traced.send(request("{ __typename }"), "SELECT").1.len();
    for (how, text) in deep_queries("comments { body }") {
        let deep = request(&text).about(&format!("with depth 7{how}"));
        let (response, statements) = traced.send(deep, "SELECT");
        expect_rejected(&response);
        response.expect(
            statements.len() <= baseline,
            "expected a rejection before any resolver runs a SELECT",
        );
    }
}

#[test]
fn sql_loads_only_the_selected_lists() {
    let traced = Traced::start();
    let alice = register(&traced.service, "alice");
    let slug = create_article(&traced.service, &alice, "One", &[]);
    create_comment(&traced.service, &alice, &slug, "Thanks");
    for root in ["articles", &format!("article(slug: \"{slug}\")")] {
        let send = |fields: &str| {
            let request = query(
                &traced.service,
                None,
                &format!("{{ {root} {{ {fields} }} }}"),
            );
            traced.expect(request.about(&format!("with {fields}")), "SELECT")
        };
        let (_, without) = send("author { username }");
        for fields in [
            "author { username } comments { body }",
            "author { username articles { title } }",
        ] {
            let (response, with) = send(fields);
            expect_success(&response).expect(
                with.len() > without.len() || with.iter().any(|it| !without.contains(it)),
                "the SQL is the same without that list, so it's always loaded or isn't logged",
            );
        }
    }
}

/// Starts a service with articles by different authors, each with one comment. All of the authors
/// have also commented on the oldest article. Returns a reader, and the slugs from old to new.
fn busy_site() -> (Traced, User, Vec<String>) {
    let traced = Traced::start();
    let service = &traced.service;
    let (mut user, mut slugs) = (register(service, "alice"), Vec::new());
    for number in 0..MANY {
        let author = register(service, &format!("author{number}"));
        slugs.push(create_article(
            service,
            &author,
            &format!("Part {number}"),
            &["sql"],
        ));
        create_comment(service, &user, &slugs[number], "Nice");
        create_comment(service, &author, &slugs[0], "Me too");
        user = author;
    }
    (traced, user, slugs)
}

/// Compares the statements for `fields` under two roots, the second of which has many more results.
#[track_caller]
fn expect_batched(traced: &Traced, user: &User, roots: [&str; 2], fields: &str) {
    for user in [None, Some(user)] {
        let send = |root: &str| {
            let request = query(
                &traced.service,
                user,
                &format!("{{ {root} {{ {fields} }} }}"),
            );
            let (response, statements) =
                traced.expect(request.about(&format!("with {fields}")), "SELECT");
            (expect_success(&response), statements)
        };
        let few = send(roots[0]).1.len();
        for attempt in 1..=ATTEMPTS {
            let (response, statements) = send(roots[1]);
            let authors = response.text().matches("\"author\"").count();
            response.expect(
                authors >= MANY,
                &format!("expected at least {MANY} authors"),
            );
            if statements.len() <= few + EXTRA_STATEMENTS {
                break;
            }
            if attempt == ATTEMPTS {
                println!(
                    "SELECTs: {few} for one item, and {} for many.",
                    statements.len()
                );
                println!("One of them: {:.300}", statements[statements.len() / 2]);
                response.fail("the number of statements grows with the number of results");
            }
        }
    }
}

#[test]
fn sql_statements_do_not_grow_with_the_page() {
    let (traced, user, _) = busy_site();
    for fields in [
        "author { username following email }",
        "comments { author { username following email } }",
        "author { articles { title } }",
        "author { articles { comments { author { following } } } }",
        "comments { author { articles { comments { body } } } }",
    ] {
        expect_batched(&traced, &user, ["articles(limit: 1)", "articles"], fields);
    }
}

#[test]
fn sql_statements_do_not_grow_below_one_article() {
    let (traced, user, slugs) = busy_site();
    let [quiet, popular] = [2, 0].map(|it| format!("article(slug: \"{}\")", slugs[it]));
    for fields in [
        "comments { author { username following email } }",
        "comments { author { articles { author { following } } } }",
    ] {
        expect_batched(&traced, &user, [&quiet, &popular], fields);
    }
}
