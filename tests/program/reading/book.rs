//! Tests `backlings book`. Most tests check the generated mdBook project. The deep suite builds
//! it and uses the website in headless Chromium.

use std::collections::{BTreeMap, HashSet};
use std::fs;
use std::path::Path;
use std::process::{Command, Output};

use serde_json::json;

use crate::support::browser::{browser, render};
use crate::support::{Exercise, TestProject, stderr, stdout, write};

const SECTIONS: &str = r#"
[[topic.section]]
id = "counting"
title = "Counting <i>fast</i> [it's easy]"
minutes = 4
explains = ["whole number", "WHERE"]
core = ["first"]

[[topic.section]]
id = "adding"
title = "Adding"
minutes = 1
"#;

const COUNTING: &str =
    "# Counting\n\nA **whole number** has no fraction. **WHERE** filters rows.\n";

const ADDING: &str = "# Adding

Add two whole numbers, as in RFC 9110. See `backlings read counting`, not `backlings read NAME`.

<div>raw block</div>

{{#include ../../book.toml}} <b>raw</b> [local](file:notes.txt)

## An <i>abacus</i> {#own-id}

Slide the beads.

```rust
fn a_function_with_a_signature_that_is_too_long(for_a_phone: u32, to_show: u32) {}

fn main() {}
```

```go
func main() {}
```

```
one ------------------------------------------------------------------> two
```

```figure A <i>bead</i> \"moves\" to the right.
[ <b>left ] ---------------- lock-free --------------------------> right
```
";

/// Creates a course with two chapters. Only the first has an exercise, and `second` has no chapter.
fn course() -> TestProject {
    let mut first = Exercise::answer("first");
    let statement = "//! # First\n//!\n//! Return a whole number. Use gcr.io/app.\n//!   in   out";
    first.files[0].1 = first.files[0].1.replace("//! first", statement);
    let project = TestProject::course(&[first, Exercise::answer("second")]);
    let course = project.course_dir();
    let info = fs::read_to_string(course.join("info.toml")).unwrap();
    write(&course.join("info.toml"), &format!("{info}{SECTIONS}"));
    write(&course.join("exercises/01_basics/counting.md"), COUNTING);
    write(&course.join("exercises/01_basics/adding.md"), ADDING);
    project
}

/// Returns a `backlings book` command that runs outside a workspace and uses the given cache.
fn book(project: &TestProject, cache: &Path, args: &[&str]) -> Command {
    let mut command = project.command(&[&["book"], args].concat());
    command.env("XDG_CACHE_HOME", cache);
    command
}

/// Runs `backlings book site` without a toolchain, so that it stops before it compiles mdBook. Returns the
/// generated pages, keyed by path.
fn sources(project: &TestProject, args: &[&str]) -> BTreeMap<String, String> {
    let cache = project.path().join("cache");
    let output = book(project, &cache, &[args, &["site"]].concat())
        .env("PATH", "")
        .output()
        .unwrap();
    assert_eq!(output.status.code(), Some(3), "{}", stderr(&output));
    assert!(
        stderr(&output).contains("install Rust"),
        "{}",
        stderr(&output)
    );
    let root = cache.join("backlings/book/project");
    let settings = fs::read_to_string(root.join("book.toml")).unwrap();
    let settings: toml::Table = settings.parse().unwrap();
    assert_eq!(
        settings["build"]["use-default-preprocessors"].as_bool(),
        Some(false)
    );
    let mut pages = BTreeMap::new();
    let mut dirs = vec!["", "topics/", "chapters/", "exercises/", "glossary/"];
    let summary = fs::read_to_string(root.join("src/SUMMARY.md")).unwrap();
    dirs.extend(summary.contains("](roadmaps/").then_some("roadmaps/"));
    for dir in dirs {
        for entry in fs::read_dir(root.join("src").join(dir)).unwrap() {
            let path = entry.unwrap().path();
            if path.is_file() {
                let name = path.file_stem().unwrap().to_str().unwrap();
                pages.insert(format!("{dir}{name}"), fs::read_to_string(&path).unwrap());
            }
        }
    }
    pages
}

fn attributes<'p>(page: &'p str, prefix: &'p str) -> impl Iterator<Item = &'p str> {
    let rests = page.split(prefix).skip(1);
    rests.map(|rest| rest.split('"').next().unwrap())
}

#[test]
fn the_sources_have_every_page_but_no_solutions_and_no_raw_html() {
    let pages = sources(&course(), &["--track", "track"]);
    let summary = pages["SUMMARY"].lines();
    let order: Vec<&str> = summary
        .filter_map(|line| Some(line.split_once("](")?.1))
        .collect();
    assert_eq!(
        order.join(" ").replace(".md)", ""),
        "index topics/basics chapters/counting exercises/first chapters/adding exercises/second \
         glossary/index glossary/w"
    );
    let link = "<a href=\"../chapters/counting.html#term-whole-number\">";
    for (page, expected) in [
        (
            "exercises/first",
            &*format!("Return a {link}whole number</a>. Use gcr.io/app."),
        ),
        ("glossary/w", "A whole number has no fraction."),
        ("glossary/w", link),
        ("exercises/first", "<code>in   out"),
        (
            "chapters/adding",
            "href=\"https://www.rfc-editor.org/rfc/rfc9110\"",
        ),
        (
            "chapters/adding",
            "counting.html\"><code>backlings read counting</code></a>, not <code>",
        ),
        ("chapters/adding", "&lt;div&gt;raw block"),
        ("chapters/adding", "&lt;b&gt;raw&lt;/b&gt; local</p>"),
        ("chapters/adding", "<pre><code class=\"language-rust\">"),
        ("chapters/adding", "<pre class=\"diagram\"><code>one"),
        (
            "chapters/adding",
            "<figure><pre class=\"diagram\"><code>[ &lt;b&gt;left ]",
        ),
        (
            "chapters/adding",
            "<figcaption>A &lt;i&gt;bead&lt;/i&gt; &quot;moves",
        ),
        ("exercises/first", "todo!(&quot;step 1"),
        ("index", "Start with <a href=\"chapters/counting.html\">"),
    ] {
        assert!(
            pages[page].contains(expected),
            "{expected}\n{}",
            pages[page]
        );
    }
    for (path, page) in pages.iter().filter(|(path, _)| *path != "SUMMARY") {
        // mdBook doesn't parse Markdown inside a single HTML block.
        assert!(
            page.starts_with("<div>") && page.lines().count() == 1,
            "{path}"
        );
        for unwanted in [
            "<i>",
            "42",
            "That proved it",
            "It is a number",
            "#[test]",
            "//!",
        ] {
            assert!(!page.contains(unwanted), "{unwanted}\n{page}");
        }
    }
}

#[test]
fn the_official_book_has_no_dead_links() {
    let pages = sources(&TestProject::course(&[]), &[]);
    let mut targets = HashSet::new();
    for (path, page) in &pages {
        targets.insert(format!("{path}.html"));
        for id in attributes(page, " id=\"").filter(|_| path != "SUMMARY") {
            assert!(
                targets.insert(format!("{path}.html#{id}")),
                "{path} repeats {id}"
            );
        }
    }
    let mut checked = 0;
    for (path, page) in &pages {
        for url in attributes(page, " href=\"").filter(|url| !url.starts_with("http")) {
            let target = match (url.starts_with('#'), path.contains('/')) {
                (true, _) => format!("{path}.html{url}"),
                (false, true) => url.strip_prefix("../").unwrap().into(),
                (false, false) => url.into(),
            };
            assert!(targets.contains(&target), "{path} links to {url}");
            checked += 1;
        }
    }
    assert!(checked > 1000, "{checked}");
    let incidents = pages
        .iter()
        .filter(|(_, page)| page.contains("To investigate this incident"));
    let with_code: Vec<bool> = incidents
        .map(|(_, page)| page.contains("<details"))
        .collect();
    assert!(!with_code.is_empty() && !with_code.contains(&true));
    assert_presents_stages_and_tickets(&pages);
}

fn assert_presents_stages_and_tickets(pages: &BTreeMap<String, String>) {
    let (_, rest) = pages["index"]
        .split_once("Work on a whole service")
        .unwrap();
    let (list, _) = rest.split_once("</ul>").unwrap();
    let topics: Vec<&str> = attributes(list, "href=\"topics/").collect();
    assert_eq!(
        topics,
        [
            "production_incidents.html",
            "conduit.html",
            "tickets.html",
            "from_scratch.html"
        ]
    );
    assert!(pages["chapters/conduit_config"].contains(">Stage 1: "));
    assert!(pages["exercises/conduit_schema_change"].contains(">Stage 26: "));
    let ticket = &pages["exercises/ticket_lost_comments"];
    assert!(
        ticket.contains("backlings watch ticket_lost_comments"),
        "{ticket}"
    );
    for unwanted in ["Side stage", "<details", "+++"] {
        assert!(!ticket.contains(unwanted), "{ticket}");
    }
}

#[test]
fn the_terminal_shows_a_figure_as_text_with_its_caption() {
    let project = course();
    project.init(&[]);
    let text = stdout(&project.run(&["read", "adding"]));
    let expected = "-> right\n\n    Figure: A <i>bead</i> \"moves\" to the right.\n";
    assert!(text.contains(expected), "{text}");
}

/// Runs `backlings book` on a machine that is offline and has never downloaded a crate.
fn offline(project: &TestProject, browser: &str, args: &[&str]) -> Output {
    let args = [&["--track", "track"], args].concat();
    book(project, &project.path().join("cache"), &args)
        .env("CARGO_HOME", project.path().join("cargo"))
        .env("CARGO_NET_OFFLINE", "true")
        .env("BROWSER", browser)
        .output()
        .unwrap()
}

#[test]
fn without_a_network_the_single_page_is_opened_but_not_published() {
    let project = course();
    let output = offline(&project, "no-such-browser", &[]);
    let notes = stderr(&output);
    assert!(output.status.success(), "{notes}");
    for expected in ["cannot download mdBook", "single-page", "check the BROWSER"] {
        assert!(notes.contains(expected), "{notes}");
    }
    let page = fs::read_to_string(stdout(&output).lines().last().unwrap().trim()).unwrap();
    assert!(page.contains("lock-free ---"), "{page}");

    let output = offline(&project, "no-such-browser", &["site"]);
    assert_eq!(output.status.code(), Some(3), "{}", stderr(&output));
    assert!(!project.path().join("site").exists());
}

#[test]
fn without_rust_the_single_page_is_opened_but_not_published() {
    let project = course();
    let book = |args: &[&str]| {
        let mut command = project.command(&["book", "--track"]);
        command.arg(project.course_dir()).args(args);
        for name in ["PATH", "XDG_CACHE_HOME", "LOCALAPPDATA"] {
            command.env(name, project.path());
        }
        command.env("BROWSER", "no-such-browser").output().unwrap()
    };
    for (args, code) in [(&[][..], 0), (&["site"], 3)] {
        let output = book(args);
        let notes = stderr(&output);
        assert_eq!(output.status.code(), Some(code), "{notes}");
        for expected in ["https://rustup.rs", "single"] {
            assert!(notes.contains(expected), "{notes}");
        }
    }
}

#[test]
#[cfg(unix)]
fn the_browser_may_have_arguments() {
    let project = course();
    let pipe = project.path().join("opened");
    assert!(
        Command::new("mkfifo")
            .arg(&pipe)
            .status()
            .unwrap()
            .success()
    );
    let output = offline(
        &project,
        "sh -c 'echo \"$0 $1\" > opened' --new-window",
        &[],
    );
    assert!(
        stdout(&output).contains("If it doesn't appear"),
        "{}",
        stderr(&output)
    );
    // Reading the pipe waits for the browser.
    let arguments = fs::read_to_string(pipe).unwrap();
    assert!(arguments.starts_with("--new-window /") && arguments.ends_with("course.html\n"));
}

#[test]
fn someone_elses_directory_is_left_alone() {
    let project = course();
    let (cache, page) = (
        project.path().join("cache"),
        project.path().join("mine/index.html"),
    );
    write(&page, "mine");
    for dir in ["mine", "mine/index.html"] {
        let output = book(&project, &cache, &["--track", "track", dir])
            .env("PATH", "")
            .output()
            .unwrap();
        assert_eq!(output.status.code(), Some(2), "{}", stderr(&output));
        assert!(stderr(&output).contains("choose"), "{}", stderr(&output));
    }
    assert_eq!(fs::read_to_string(page).unwrap(), "mine");
}

#[test]
fn a_new_repository_counts_as_an_empty_directory() {
    let project = course();
    for clutter in ["site/.git/HEAD", "site/.DS_Store"] {
        write(&project.path().join(clutter), "");
    }
    assert!(sources(&project, &["--track", "track"]).contains_key("index"));
}

/// Uses the website in a frame as narrow as a phone, and stores the results where `--dump-dom` prints
/// them.
const PROBE: &str = r##"<body><iframe style="width: 390px; height: 700px; border: 0"></iframe><script>
const frame = document.querySelector("iframe");
const all = selector => [...frame.contentDocument.querySelectorAll(selector)];
const load = action => new Promise(done => { frame.onload = done; action(); });
const follow = async selector => {
  await load(() => all(selector)[0].click());
  const { pathname, hash } = frame.contentWindow.location;
  return pathname.split("/site/")[1] + hash;
};
const results = {};
(async () => {
  await load(() => frame.src = "site/index.html");
  results.sidebar = await follow("#mdbook-sidebar a[href$='adding.html']");
  results.text = all("main")[0].textContent;
  results.highlighted = all("code .hljs-keyword").length;
  results.scrolling = all("html, .content, pre, pre > code")
    .filter(element => element.scrollWidth > element.clientWidth + 1)
    .map(element => element.parentElement?.className);
  results.labels = all("figure svg text").map(label => label.textContent);
  results.alt = all("figure svg")[0].getAttribute("aria-label");
  const width = () => all("figure svg")[0].getBoundingClientRect().width;
  results.fits = width() < 390;
  all("figure label")[0].click();
  results.zooms = width() > 600;
  const shown = () => all("[role=tabpanel]").filter(panel => panel.offsetHeight).map(panel => panel.dataset.language);
  results.tabs = shown();
  all("[role=tab]")[0].dispatchEvent(new KeyboardEvent("keydown", { key: "ArrowRight", bubbles: true }));
  results.tabs.push(...shown());
  await load(() => frame.contentWindow.location.reload());
  results.tabs.push(...shown());
  results.term = await follow("main a[href*='#term-']");
  results.next = await follow("a.next");
  results.previous = await follow("a.previous");
  await load(() => frame.src = "site/index.html");
  all("#mdbook-search-toggle")[0].click();
  const search = word => new Promise(done => {
    new MutationObserver(() => all("#mdbook-searchresults a").length && done())
      .observe(all("#mdbook-searchresults")[0], { childList: true });
    all("#mdbook-searchbar")[0].value = word;
    all("#mdbook-searchbar")[0].dispatchEvent(new Event("keyup"));
  });
  const hits = async query => {
    await search(query);
    return all("#mdbook-searchresults a").map(hit => hit.getAttribute("href").split(".html")[0]);
  };
  results.ranked = await hits("the whole number");
  results.keyword = await hits("WHERE");
  results.label = await hits("lock-free");
  await search("beads");
  results.injected = all("#mdbook-searchresults i, #mdbook-sidebar i").length;
  results.found = await follow("#mdbook-searchresults a");
})().catch(error => results.error = String(error))
  .finally(() => document.body.setAttribute("data-results", JSON.stringify(results)));
</script></body>"##;

#[test]
#[ignore = "needs outside tools"]
fn deep_browser_book_supports_search_and_navigation() {
    let project = course();
    // This cache outlives the test, so that mdBook is compiled only once.
    let cache = Path::new(env!("CARGO_TARGET_TMPDIR")).join("book-cache");
    let build = |args: &[&str]| {
        let mut command = book(&project, &cache, &[&["--track", "track"], args].concat());
        let output = command.env("BROWSER", "no-such-browser").output().unwrap();
        assert!(output.status.success(), "{}", stderr(&output));
        stdout(&output)
    };
    build(&["site"]);
    let probe = project.path().join("probe.html");
    write(&probe, PROBE);
    let options = [
        "--allow-file-access-from-files",
        "--virtual-time-budget=60000",
    ];
    let results = render(&browser(), &probe, "500,800", &options);
    for (key, expected) in [
        ("sidebar", "chapters/adding.html"),
        ("term", "chapters/counting.html#term-whole-number"),
        ("next", "exercises/first.html"),
        ("previous", "chapters/counting.html"),
        ("found", "chapters/adding.html#an-i-abacus-i-own-id"),
    ] {
        assert_eq!(results[key], expected, "{results}");
    }
    for (key, expected) in [
        ("labels", json!(["<b>left", "lock-free", "right"])),
        ("alt", json!("A <i>bead</i> \"moves\" to the right.")),
        ("fits", json!(true)),
        ("tabs", json!(["rust", "go", "go"])),
        ("zooms", json!(true)),
        ("keyword", json!(["glossary/w"])),
        ("label", json!(["chapters/adding"])),
    ] {
        assert_eq!(results[key], expected, "{results}");
    }
    let first = results["ranked"][0].as_str().unwrap();
    assert!(first.starts_with("chapters/"), "{results}");
    let text = results["text"].as_str().unwrap();
    assert!(text.contains("{{#include ../../book.toml}}"), "{text}");
    assert_eq!(results["injected"], 0, "{results}");
    assert_ne!(results["highlighted"], 0, "{results}");
    assert_eq!(results["scrolling"], json!(["diagram"]), "{results}");

    // A later run removes the pages that no longer exist, and keeps the user's files.
    let site = project.path().join("site");
    write(&site.join("CNAME"), "mine");
    project.write_course(&[Exercise::answer("third")]);
    build(&["site"]);
    let exists = ["CNAME", "exercises/third.html", "exercises/first.html"];
    assert_eq!(
        exists.map(|file| site.join(file).exists()),
        [true, true, false]
    );

    let opened = build(&[]);
    let path = opened.lines().nth(1).unwrap().trim();
    assert!(Path::new(path).is_file(), "{opened}");
    assert!(opened.contains("backlings book DIR"), "{opened}");
}
