use httpd_tests::{
    Expect, Http, Site, check, check_concurrent_pipelines, check_on, get, head, post,
};
use tcp_tests::{Launch, Server};

/// The file that the tests edit, and the targets that lead to it. The last one is a symbolic link.
const NEWS: &str = "news/index.html";
const NEWS_TARGETS: [&str; 3] = ["/news/index.html", "/news/", "/today.html"];

/// Checks that each target gets the contents of its file, whose path is relative to the document root.
#[track_caller]
fn check_files(files: &[(&str, &str)]) {
    for (target, file) in files {
        let site = Site::shared();
        let expect = Expect::ok(site.read(file)).about(&format!("for {target}"));
        check_on(&site, get(target), &expect.not_last());
    }
}

/// Checks that each target gets 404, whatever the method.
#[track_caller]
fn check_not_found(targets: &[impl AsRef<str>]) {
    for target in targets.iter().map(AsRef::as_ref) {
        let expect = Expect::status(404)
            .not_last()
            .about(&format!("for {target:.40}"));
        check_on(&Site::shared(), get(target), &expect);
        check_on(
            &Site::shared(),
            head(&format!("DELETE {target}"), &[]),
            &expect,
        );
    }
}

#[track_caller]
fn etag(server: &Server, target: &str) -> String {
    let response = check_on(server, get(target), &Expect::status(200));
    let tag = response.header("ETag").unwrap_or_default();
    let inner = tag.strip_prefix('"').and_then(|it| it.strip_suffix('"'));
    if inner.is_none_or(|it| it.contains(['"', ' ', ','])) {
        server.fail("expected an ETag header in double quotes, without spaces or commas");
    }
    tag
}

fn if_none_match(start: &str, tags: &str) -> String {
    head(start, &[&format!("If-None-Match: {tags}")])
}

#[test]
fn a_file_is_served_byte_for_byte() {
    check_files(&[
        ("/hello.txt", "hello.txt"),
        ("/hello.txt?v=/../", "hello.txt"),
        ("/docs/guide/intro.txt", "docs/guide/intro.txt"),
        ("/a;b=c&d.txt", "a;b=c&d.txt"),
        ("/empty.txt", "empty.txt"),
        ("/noise.png", "noise.png"),
        ("/large.bin", "large.bin"),
    ]);
}

#[test]
fn a_trailing_slash_means_index_html() {
    check_files(&[
        ("/", "index.html"),
        ("/docs/", "docs/index.html"),
        ("/docs/?a", "docs/index.html"),
    ]);
}

#[test]
fn the_path_is_percent_decoded_once() {
    check_files(&[
        ("/a%20b+c.txt", "a b+c.txt"),
        ("/caf%C3%A9.txt", "café.txt"),
        ("/100%25.txt", "100%.txt"),
        ("/a%2520b.txt", "a%20b.txt"),
        ("/docs%2F", "docs/index.html"),
        ("/what%3F.txt", "what?.txt"),
    ]);
    check_on(
        &Site::shared(),
        get("/100%.txt"),
        &Expect::status(400).last(),
    );
}

#[test]
fn the_earlier_paths_still_work() {
    let site = Site::shared();
    check_on(&site, get("/echo/hello.txt"), &Expect::ok("hello.txt"));
    check_on(&site, get("/headers/host"), &Expect::ok("a"));
    check_on(&site, post(&[], "hi"), &Expect::ok("hi"));
    check_on(&site, get("/echo"), &Expect::status(405).allows("POST"));
    for file in ["echo.txt", "echoes/one.txt", "headers", "headers.txt"] {
        check_on(
            &site,
            get(&format!("/{file}")),
            &Expect::ok(site.read(file)),
        );
    }
}

#[test]
fn no_files_are_served_without_a_document_root() {
    check(get("/backlings.toml"), &Expect::status(404));
}

fn targets_without_a_file() -> Vec<String> {
    let too_long = format!("/{}", "a".repeat(300));
    let missing = [
        "/missing.txt",
        "/hello.txt/",
        "/hello.txt/a",
        // A URL parser takes parts of these for a parameter and a host.
        "/hello.txt;a",
        "//a/hello.txt",
        "/broken.txt",
        "/loop.txt",
    ];
    let not_files = ["/docs", "/docs/guide/", "/odd/", "/pipe.txt"];
    let impossible = ["/hello.txt%00", "/hello.txt%00.png", "/%FF.txt", &too_long];
    let targets = [&missing[..], &not_files, &impossible].concat();
    targets.into_iter().map(String::from).collect()
}

#[test]
fn anything_but_a_regular_file_is_404() {
    check_not_found(&targets_without_a_file());
}

#[test]
fn a_file_only_allows_get_and_head() {
    let site = Site::shared();
    for start in ["POST /hello.txt", "PUT /", "DELETE /hello.txt"] {
        let expect = Expect::status(405).allows("GET").allows("HEAD");
        check_on(&site, head(start, &[]), &expect);
        check_on(&site, if_none_match(start, "*"), &expect);
    }
}

const DOT_SEGMENTS: &[&str] = &[
    "/../secret.txt",
    "/../",
    "/docs/../../secret.txt",
    "/.//../secret.txt",
    "/....//secret.txt",
    "/%2e%2e/secret.txt",
    "/.%2E%2fsecret.txt",
    "/%252e%252e/secret.txt",
    "/../site-private/secret.txt",
    "/%2E%2E%2Fsite-private/",
    // Without the `..`, this would name a file.
    "/../hello.txt",
];

#[test]
fn dot_segments_cannot_leave_the_root() {
    check_not_found(DOT_SEGMENTS);
}

#[test]
fn an_absolute_path_cannot_leave_the_root() {
    let site = Site::shared();
    let secret = site.root().with_file_name("secret.txt");
    let bytes = secret.as_os_str().as_encoded_bytes();
    let encoded: String = bytes.iter().map(|byte| format!("%{byte:02X}")).collect();
    let segments = encoded.replace("%2F", "/");
    let expect = Expect::status(404).about("for the absolute path of a private file");
    for target in [
        format!("/{segments}"),
        format!("//{segments}"),
        format!("/{encoded}"),
    ] {
        check_on(&site, get(&target), &expect);
    }
}

const LINKS_TO_PRIVATE_FILES: &[&str] = &["/leak.txt", "/indirect.txt", "/trap/"];
const LINKS_TO_PRIVATE_DIRECTORIES: &[&str] =
    &["/parent/secret.txt", "/parent/", "/private/secret.txt"];

#[test]
fn symbolic_links_cannot_leave_the_root() {
    check_not_found(LINKS_TO_PRIVATE_FILES);
    check_not_found(LINKS_TO_PRIVATE_DIRECTORIES);
}

#[test]
fn links_and_dots_inside_the_root_work() {
    check_files(&[
        ("/docs/up.txt", "hello.txt"),
        ("/absolute.txt", "hello.txt"),
        ("/latest/intro.txt", "docs/guide/intro.txt"),
        ("/..data/notes..txt", "..data/notes..txt"),
    ]);
}

#[test]
fn the_root_may_be_a_symbolic_link_with_a_trailing_slash() {
    let site = Site::shared();
    let root = format!("{}/", site.root().with_file_name("current").display());
    let server = Launch::new()
        .env_shown_as("DOCUMENT_ROOT", root, "/path/to/a/link/")
        .start();
    check_on(&server, get("/hello.txt"), &Expect::ok("Hello\n"));
    check_on(&server, get("/leak.txt"), &Expect::status(404));
}

#[test]
fn the_extension_determines_the_content_type() {
    let site = Site::shared();
    for (target, content_type) in [
        ("/index.html", "text/html"),
        ("/docs/", "text/html"),
        ("/LOUD.HTML", "text/html"),
        ("/style.css?v=1.js", "text/css"),
        ("/app.min.js", "text/javascript"),
        ("/hello%2Etxt", "text/plain"),
        ("/data.json", "application/json"),
        ("/logo.svg", "image/svg+xml"),
        ("/noise.png", "image/png"),
        ("/photo.jpg", "image/jpeg"),
        ("/page.html.bak", "application/octet-stream"),
        ("/page.html.br", "application/octet-stream"),
        ("/v1.js/LICENSE", "application/octet-stream"),
        ("/css", "application/octet-stream"),
    ] {
        let expect = Expect::status(200).content_type(content_type);
        check_on(&site, get(target), &expect.about(&format!("for {target}")));
    }
}

#[test]
fn head_gets_the_headers_of_get_without_the_body() {
    let site = Site::shared();
    for (target, status) in [
        ("/noise.png", 200),
        ("/", 200),
        ("/docs/up.txt", 200),
        ("/echo/caf%C3%A9", 200),
        ("/headers/host", 200),
        ("/missing.txt", 404),
        ("/echo", 405),
        ("/echo/%zz", 400),
    ] {
        let response = check_on(&site, get(target), &Expect::status(status));
        let mut expect = Expect::status(status).for_head().about("for HEAD");
        for name in ["Content-Length", "Content-Type", "ETag", "Allow"] {
            if let Some(value) = response.header(name) {
                expect = expect.header(name, value);
            }
        }
        check_on(&site, head(&format!("HEAD {target}"), &[]), &expect);
    }
    let last = Expect::status(200).for_head().last();
    check_on(&site, "HEAD /hello.txt HTTP/1.0\r\n\r\n", &last);
    let greeting = Expect::status(200).header("Content-Length", 14);
    check(head("HEAD /", &[]), &greeting.for_head());
}

#[test]
fn a_matching_tag_gets_304() {
    let site = Site::shared();
    let tag = etag(&site, "/hello.txt");
    let expect = Expect::status(304).header("ETag", &tag).not_last();
    for tags in [
        "TAG",
        "W/TAG",
        "*",
        "\"a\", TAG, \"b\"",
        "\"a\",W/TAG",
        "TAG ,\"b\"",
    ] {
        for start in ["GET /hello.txt", "HEAD /hello.txt"] {
            let request = if_none_match(start, &tags.replace("TAG", &tag));
            let length = check_on(&site, request, &expect).header("Content-Length");
            if length.is_some_and(|it| it != "6") {
                site.fail("the Content-Length of a 304 must be the file's size, or absent");
            }
        }
    }
    let lines = ["\"a\"", &tag, "\"b\""].map(|it| format!("if-none-match: {it}"));
    let request = head("GET /hello.txt", &lines.each_ref().map(String::as_str));
    check_on(&site, request, &expect.about("for a repeated header"));
}

#[test]
fn any_other_tag_gets_the_file() {
    let site = Site::shared();
    let tag = etag(&site, "/hello.txt");
    let expect = Expect::ok("Hello\n").header("ETag", &tag);
    let longer = format!("\"x{0}\", \"{0}x\"", tag.trim_matches('"'));
    for tags in ["\"other\"", "W/\"other\"", "\"*\"", "\"\"", &longer] {
        check_on(&site, if_none_match("GET /hello.txt", tags), &expect);
    }
}

#[test]
fn a_404_stays_a_404_with_head_and_if_none_match() {
    let private = [
        DOT_SEGMENTS,
        LINKS_TO_PRIVATE_FILES,
        LINKS_TO_PRIVATE_DIRECTORIES,
    ]
    .concat();
    let missing = targets_without_a_file();

    for target in missing.iter().map(String::as_str).chain(private) {
        let request = if_none_match(&format!("HEAD {target}"), "*");
        let expect = Expect::status(404)
            .not_last()
            .for_head()
            .about(&format!("for {target:.40}"));
        check_on(&Site::shared(), request, &expect);
    }
}

#[test]
fn a_tag_is_still_valid_in_another_process() {
    let site = Site::shared();
    let request = if_none_match("GET /docs/", &etag(&site, "/docs/"));
    let launch = Launch::named("a second server");
    let second = launch.env_shown_as("DOCUMENT_ROOT", site.root().display(), "/the/same/site");
    check_on(
        &second.start(),
        request,
        &Expect::status(304).about("from a second server"),
    );
}

#[test]
fn edits_change_the_contents_and_the_tag() {
    let site = Site::shared();
    for target in NEWS_TARGETS {
        check_on(&site, get(target), &Expect::status(404));
    }
    let mut old_tags = NEWS_TARGETS.map(|_| None);
    for (contents, age_ms, edit) in [
        ("one", 5000, "was created"),
        ("two", 100, "was edited, and kept its size"),
        ("wot", 97, "was edited again 3 ms later, and kept its size"),
        ("four", 97, "grew, and kept its modification time"),
        ("five", 9000, "was replaced with an older file"),
    ] {
        site.edit(NEWS, contents, age_ms);
        for (target, old_tag) in NEWS_TARGETS.iter().zip(&mut old_tags) {
            let about = format!("for {target} after {NEWS} {edit}");
            let response = check_on(&site, get(target), &Expect::ok(contents).about(&about));
            let tag = response.header("ETag");
            if tag.is_none() || tag == *old_tag {
                site.fail(&format!("expected a new ETag {about}"));
            }
            *old_tag = tag;
        }
    }
    site.remove(NEWS);
}

#[test]
fn only_the_current_tag_gets_304() {
    let site = Site::shared();
    site.note("A replay sends this run's tags. If yours depend on the inode, edit its script.");
    for target in NEWS_TARGETS {
        let request = |tag: &str| if_none_match(&format!("GET {target}"), tag);
        let about = |tag| format!("for {target} with {tag}");
        site.edit(NEWS, "old", 3000);
        let old = request(&etag(&site, target));
        site.edit(NEWS, "new", 2000);
        check_on(
            &site,
            old,
            &Expect::ok("new").about(&about("its tag from before an edit")),
        );
        let new = request(&etag(&site, target));
        check_on(
            &site,
            &new,
            &Expect::status(304).about(&about("its current tag")),
        );
        site.remove(NEWS);
        check_on(
            &site,
            &new,
            &Expect::status(404).about(&about("the tag of a deleted file")),
        );
    }
}

#[test]
fn a_path_is_resolved_again_for_each_request() {
    let site = Site::shared();
    for (target, expect) in [
        ("hello.txt", Expect::ok("Hello\n")),
        ("../secret.txt", Expect::status(404)),
        ("empty.txt", Expect::ok("")),
    ] {
        site.link("moving.txt", target);
        let about = format!("now that moving.txt is a link to {target}");
        check_on(&site, get("/moving.txt"), &expect.about(&about));
        site.remove("moving.txt");
    }
    for (target, status) in [("docs", 200), ("../site-private", 404)] {
        site.link("moving", target);
        let about = format!("now that moving is a link to {target}");
        check_on(
            &site,
            get("/moving/"),
            &Expect::status(status).about(&about),
        );
        site.remove("moving");
    }
}

#[test]
fn responses_without_a_body_work_in_a_pipeline() {
    let site = Site::shared();
    let mut vanishing = site.connect_with_small_buffer("a vanishing client");
    vanishing.send(get("/large.bin"));
    vanishing.read_until("a response", "\r\n");
    vanishing.reset();

    let exchanges = [
        (get("/noise.png"), Expect::ok(site.read("noise.png"))),
        (head("HEAD /hello.txt", &[]), Expect::status(200).for_head()),
        (get("/echo/a"), Expect::ok("a")),
        (if_none_match("GET /", "*"), Expect::status(304)),
        (head("HEAD /missing", &[]), Expect::status(404).for_head()),
        ("nonsense\r\n\r\n".into(), Expect::status(400).last()),
    ];
    let mut client = site.connect("the client");
    client.send(String::from_iter(exchanges.iter().map(|it| it.0.as_str())));
    client.half_close();
    for (_, expect) in &exchanges {
        client.expect_response(expect);
    }
}

#[test]
fn head_gets_no_body_when_its_headers_are_rejected() {
    for request in [
        "HEAD / HTTP/1.1\r\n\r\n".into(),
        head("HEAD /", &["No colon"]),
        head("HEAD /%zz", &[]),
    ] {
        check_on(
            &Site::shared(),
            request,
            &Expect::status(400).for_head().last(),
        );
    }
}

#[test]
fn file_requests_follow_the_rules_for_bodies_and_connections() {
    let site = Site::shared();
    for (start, tags, expect) in [
        (
            "GET /noise.png",
            "\"a\"",
            Expect::ok(site.read("noise.png")),
        ),
        ("GET /empty.txt", "\"a\"", Expect::ok("")),
        ("HEAD /hello.txt", "\"a\"", Expect::status(200).for_head()),
        ("GET /hello.txt", "*", Expect::status(304)),
        ("GET /leak.txt", "*", Expect::status(404)),
        ("PUT /hello.txt", "*", Expect::status(405)),
    ] {
        let condition = format!("If-None-Match: {tags}");
        let expect = expect.about(&format!("for {start} with {condition}"));
        let mut client = site.connect("the client");
        for (framing, body) in [
            ("Content-Length: 2", "hi"),
            ("Transfer-Encoding: chunked", "2\r\nhi\r\n0\r\n\r\n"),
        ] {
            client.send(head(start, &[&condition, "Expect: 100-continue", framing]));
            client.expect_response(&Expect::status(100));
            client.send(body.to_owned() + &get("/hello.txt"));
            client.expect_response(&expect.clone().not_last());
            client.expect_response(&Expect::ok("Hello\n"));
        }
        for request in [
            head(start, &[&condition, "Connection: close"]),
            format!("{start} HTTP/1.0\r\n{condition}\r\n\r\n"),
        ] {
            check_on(&site, request + &get("/"), &expect.clone().last());
        }
    }
}

#[test]
fn a_stalled_download_does_not_affect_another() {
    let site = Site::shared();
    let expect = Expect::ok(site.read("large.bin")).about("for one of two downloads at once");
    let mut slow = site.connect("a slow client");
    slow.send(get("/large.bin") + &get("/hello.txt"));
    slow.half_close();
    slow.read_with("a response", |bytes| Ok(bytes.first().map(|_| ((), 0))));
    check_on(
        &site,
        get("/noise.png"),
        &Expect::ok(site.read("noise.png")),
    );
    check_on(&site, get("/large.bin"), &expect);
    slow.expect_response(&expect);
    slow.expect_response(&Expect::ok("Hello\n"));
}

#[test]
fn concurrent_clients_get_their_own_files_and_tags() {
    let site = Site::shared();
    let files = ["hello.txt", "index.html", "style.css", "docs/up.txt"]
        .map(|name| (name, site.read(name), etag(&site, &format!("/{name}"))));
    check_concurrent_pipelines(&site, 2000, |number| {
        let (name, contents, tag) = &files[number % files.len()];
        let (request, expect) = match number % 3 {
            0 => (get(&format!("/{name}")), Expect::ok(contents)),
            1 => (
                if_none_match(&format!("GET /{name}"), tag),
                Expect::status(304),
            ),
            _ => (
                head(&format!("HEAD /{name}"), &[]),
                Expect::status(200)
                    .for_head()
                    .header("Content-Length", contents.len()),
            ),
        };
        (request.into(), expect.header("ETag", tag))
    });
}

#[test]
fn an_edit_in_the_middle_of_a_large_file_changes_its_tag() {
    let site = Site::shared();
    let [old, new] = [("a", 2000), ("b", 1000)].map(|(middle, age_ms)| {
        site.edit_padded("long.txt", middle, 1_100_000, age_ms);
        etag(&site, "/long.txt")
    });
    if old == new {
        site.fail("expected a new ETag after one byte in the middle of long.txt changed");
    }
    site.remove("long.txt");
}

#[test]
#[ignore]
fn serve_until_stopped() {
    httpd_tests::serve();
}
