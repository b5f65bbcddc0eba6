use std::collections::BTreeMap;
use std::sync::OnceLock;

use conduit_api::{
    Authenticate, User, article_fields, create_comment, login, new_article, register,
};
use fault_injection::postgres::{LOG_PLANS, Plan, Proxy, SIMULATE_LARGE_TABLES};
use http_tests::{Database, Launch, Request, Response, Service, concurrently};

const STRANGERS: usize = 30;
const EXTRA_ROWS: usize = 15;

const LOGIN: &str = "POST /api/users/login";
const PROFILE: &str = "GET /api/profiles/USERNAME";
const ARTICLE: &str = "GET /api/articles/SLUG";
const COMMENTS: &str = "GET /api/articles/SLUG/comments";
const BY_TAG: &str = "GET /api/articles?tag=TAG";
const BY_AUTHOR: &str = "GET /api/articles?author=USERNAME";
const BY_FAN: &str = "GET /api/articles?favorited=USERNAME";
const FEED: &str = "GET /api/articles/feed";
const ALL_FILTERS: &str = "GET /api/articles with all three filters";
const EMPTY_FEED: &str = "GET /api/articles/feed for a user who follows nobody";
const UNKNOWN_LOGIN: &str = "POST /api/users/login with an unknown email";
const DELETE: &str = "DELETE /api/articles/SLUG";

/// Anonymous requests that find nothing, and their statuses.
const MISSES: [(&str, u16); 5] = [
    ("GET /api/profiles/nobody", 404),
    ("GET /api/articles/missing", 404),
    ("GET /api/articles?tag=unused", 200),
    ("GET /api/articles?author=nobody", 200),
    ("GET /api/articles?favorited=nobody", 200),
];

/// The plans of each request's statements.
type Plans = BTreeMap<&'static str, Vec<Plan>>;

/// An author with one article, and a reader who follows the author and liked the article.
struct Pair {
    author: User,
    reader: User,
    slug: String,
}

impl Pair {
    fn create(service: &Service, author: &str, reader: &str) -> Self {
        let (author, reader) = (register(service, author), register(service, reader));
        follow(service, &reader, &author);
        let slug = publish(service, &author, &reader, "first");
        Self {
            author,
            reader,
            slug,
        }
    }

    fn record_plans(&self, service: &Service, proxy: &Proxy) -> Plans {
        let Self {
            author,
            reader,
            slug,
        } = self;
        let mut plans = Plans::new();
        let mut record = |name, request: Request<'_>, status| -> Response {
            proxy.take_plans();
            let response = request.send().expect_status(status);
            let recorded = proxy.take_plans();
            response.expect(!recorded.is_empty(), "expected a query to reach PostgreSQL");
            plans.insert(name, recorded);
            response
        };
        let get = |path: &str| service.get(path).by(reader);
        let [author_name, reader_name] = [author, reader].map(|it| it.username.to_uppercase());

        record(
            LOGIN,
            login(service, &reader.email.to_uppercase(), &reader.password),
            200,
        );
        record(PROFILE, get(&format!("/api/profiles/{author_name}")), 200);
        record(ARTICLE, get(&format!("/api/articles/{slug}")), 200);
        record(
            COMMENTS,
            get(&format!("/api/articles/{slug}/comments")),
            200,
        );
        for (name, path) in [
            (BY_TAG, format!("/api/articles?tag={}", author.username)),
            (BY_AUTHOR, format!("/api/articles?author={author_name}")),
            (BY_FAN, format!("/api/articles?favorited={reader_name}")),
            (
                ALL_FILTERS,
                format!(
                    "/api/articles?tag={}&author={author_name}&favorited={reader_name}",
                    author.username
                ),
            ),
            (FEED, "/api/articles/feed".into()),
        ] {
            record(name, get(&path), 200)
                .expect_json("/articlesCount", 1)
                .expect_json("/articles/0/slug", slug.as_str());
        }
        record(
            EMPTY_FEED,
            service.get("/api/articles/feed").by(author),
            200,
        );
        record(
            UNKNOWN_LOGIN,
            login(service, "nobody@example.com", "wrong guess"),
            401,
        );
        for (name, status) in MISSES {
            record(name, service.get(name.trim_start_matches("GET ")), status);
        }
        let second = publish(service, author, reader, "second");
        record(
            DELETE,
            service
                .delete(&format!("/api/articles/{second}"))
                .by(author),
            204,
        );
        plans
    }
}

fn follow(service: &Service, user: &User, author: &User) {
    let request = service.post(&format!("/api/profiles/{}/follow", author.username));
    request.by(user).send().expect_status(200);
}

/// Publishes an article that has a tag, an idempotency key, a favorite and a comment.
fn publish(service: &Service, author: &User, reader: &User, key: &str) -> String {
    let name = &author.username;
    let fields = article_fields(&format!("The {key} by {name}"), &[name]);
    let request = new_article(service, author, fields).header("Idempotency-Key", key);
    let slug = request
        .send()
        .expect_status(201)
        .capture("/article/slug", "SLUG");
    let favorite = service.post(&format!("/api/articles/{slug}/favorite"));
    favorite.by(reader).send().expect_status(200);
    create_comment(service, reader, &slug, "Thanks!");
    slug
}

struct Measurements {
    before: Plans,
    /// For data that is older than the unrelated rows, and for data that is newer, because a scan
    /// that stops at its first match could be lucky with one of them.
    after: [Plans; 2],
}

/// All tests share these measurements, because loading the data takes most of the time.
fn measure() -> Measurements {
    let database = Database::create();
    let available = "SELECT count(*) FROM pg_config, pg_ls_dir(setting) AS file
                     WHERE name = 'PKGLIBDIR' AND file LIKE 'auto_explain.%'";
    assert!(
        database.query(available)[0][0] != "0",
        "these tests need PostgreSQL's auto_explain module. Install postgresql-contrib."
    );
    database.query(LOG_PLANS);
    let proxy = Proxy::start(&database.url());
    let launch = Launch::new().database(&database).env_remove("REDIS_URL");
    let service = &launch.env("DATABASE_URL", proxy.url()).start();

    let old = Pair::create(service, "alice", "bob");
    database.query(SIMULATE_LARGE_TABLES);
    let before = old.record_plans(service, &proxy);

    concurrently(2, |thread| {
        let mut previous = register(service, &format!("stranger{thread}"));
        for number in 0..STRANGERS / 2 {
            let stranger = register(service, &format!("stranger{thread}x{number}"));
            follow(service, &previous, &stranger);
            publish(
                service,
                &stranger,
                &previous,
                &format!("key{thread}x{number}"),
            );
            previous = stranger;
        }
    });
    let new = Pair::create(service, "yvonne", "zach");
    let after = [old, new].map(|pair| pair.record_plans(service, &proxy));
    Measurements { before, after }
}

#[track_caller]
fn expect_no_unrelated_rows(request: &str) {
    static MEASUREMENTS: OnceLock<Measurements> = OnceLock::new();
    let Measurements { before, after } = MEASUREMENTS.get_or_init(measure);
    let rows_read = |plans: &Plans| plans[request].iter().map(Plan::rows_read).sum::<usize>();
    let after = after.iter().max_by_key(|plans| rows_read(plans)).unwrap();
    let (few, many) = (rows_read(before), rows_read(after));
    if many > few + EXTRA_ROWS {
        println!("Rows read: {few} at first, and {many} after other users had added data.");
        print_plan(
            after[request]
                .iter()
                .max_by_key(|plan| plan.rows_read())
                .unwrap(),
        );
        panic!("{request} reads rows that have nothing to do with its result");
    }
}

/// Prints the scan that read the most rows, and then the whole statement and plan.
fn print_plan(plan: &Plan) {
    let scan = plan
        .scans()
        .into_iter()
        .max_by_key(|scan| scan.rows_read)
        .unwrap();
    let is_detail = |line: &&String| !line.contains("->") && line.contains(": ");
    println!("This scan read {} of them:", scan.rows_read);
    println!(
        "  {}",
        plan.lines[scan.line].trim_start_matches([' ', '-', '>'])
    );
    for line in plan.lines[scan.line + 1..].iter().take_while(is_detail) {
        println!("    {}", line.trim_start());
    }
    println!("Statement:\n  {}\nPlan:", plan.sql);
    for line in &plan.lines {
        println!("  {line}");
    }
}

#[test]
fn a_login_and_a_profile_read_only_that_user() {
    expect_no_unrelated_rows(LOGIN);
    expect_no_unrelated_rows(PROFILE);
}

#[test]
fn an_article_and_its_comments_read_only_that_article() {
    expect_no_unrelated_rows(ARTICLE);
    expect_no_unrelated_rows(COMMENTS);
}

#[test]
fn the_author_filter_reads_only_that_authors_articles() {
    expect_no_unrelated_rows(BY_AUTHOR);
}

#[test]
fn the_tag_filter_reads_only_articles_with_that_tag() {
    expect_no_unrelated_rows(BY_TAG);
}

#[test]
fn the_favorited_filter_reads_only_that_users_favorites() {
    expect_no_unrelated_rows(BY_FAN);
}

#[test]
fn combined_filters_read_only_the_matching_articles() {
    expect_no_unrelated_rows(ALL_FILTERS);
}

#[test]
fn the_feed_reads_only_the_articles_of_followed_authors() {
    expect_no_unrelated_rows(FEED);
}

#[test]
fn deleting_an_article_reads_only_that_article() {
    expect_no_unrelated_rows(DELETE);
}

#[test]
fn a_request_that_finds_nothing_reads_no_unrelated_rows() {
    expect_no_unrelated_rows(UNKNOWN_LOGIN);
    expect_no_unrelated_rows(EMPTY_FEED);
    for (request, _) in MISSES {
        expect_no_unrelated_rows(request);
    }
}

#[test]
#[ignore]
fn serve_until_stopped() {
    conduit_system::serve(conduit_system::Layout::TwoReplicas);
}
