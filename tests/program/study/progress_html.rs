//! Tests the page that `progress --format html` generates. The deep suite renders it in headless Chromium.

use std::fs;
use std::path::Path;

use crate::support::{Exercise, TestProject, stdout, write};
use serde_json::Value;

use crate::support::browser::{browser, render};

/// A script that inspects the rendered page and stores its results in an attribute, where `--dump-dom` prints them.
const PROBE: &str = r#"<script>
const color = element => getComputedStyle(element).backgroundColor;
const firstScreen = document.querySelector("main > details").offsetTop;
for (const details of document.querySelectorAll("details")) details.open = true;
const results = {
  firstScreen,
  overflow: document.documentElement.scrollWidth - document.documentElement.clientWidth,
  language: document.documentElement.lang,
  headings: [...document.querySelectorAll("h1, h2, h3")].map(heading => heading.tagName + " " + heading.textContent),
  unnamed: [...document.querySelectorAll("[role=img], section, [role=region]")]
    .filter(element => !element.ariaLabel && !document.getElementById(element.getAttribute("aria-labelledby"))).length,
  cells: document.querySelectorAll(".heat td[title]").length,
  worked: document.querySelectorAll(".heat td:not(.h0)[title]").length,
  rows: [...document.querySelectorAll(".list tbody tr")].map(row => row.innerText.replace(/\s+/g, " ").trim()),
  columns: [...document.querySelectorAll(".list th[scope=col]")].length,
  stops: [...document.querySelectorAll(".map li")].map(stop => stop.className),
  requests: performance.getEntriesByType("resource").length,
  background: color(document.body),
  dark: matchMedia("(prefers-color-scheme: dark)").matches,
};
document.body.setAttribute("data-results", JSON.stringify(results));
</script>"#;

/// Creates a workspace with a roadmap, one day of activity, and a title that needs HTML escaping.
fn project() -> TestProject {
    let second = Exercise::answer("second");
    let mut first = Exercise::answer("first");
    first.toml = first.toml.replace("The title of first", "Less < & more");
    let project = TestProject::course(&[first, second]);
    let path = project.course_dir().join("info.toml");
    let info = fs::read_to_string(&path).unwrap();
    let roadmap = "\n[[roadmap]]\nname = \"custom\"\ntitle = \"Custom roadmap\"\ngoal = \"there\"\nphase = [{ title = \"All\", block = [{ weeks = \"1\", topics = [\"basics\"] }] }]\n";
    write(&path, &format!("{info}{roadmap}"));
    assert!(project.init(&["--roadmap", "custom"]).status.success());
    project.mark_done("first");
    project
}

/// Renders the progress page in a window of the given size, and returns the results of `PROBE`.
fn inspect_page(browser: &Path, project: &TestProject, size: &str, more: &[&str]) -> Value {
    let page = stdout(&project.run(&["progress", "--format", "html"]));
    let file = project.path().join("page.html");
    write(&file, &page.replace("</body>", &format!("{PROBE}</body>")));
    render(browser, &file, size, more)
}

#[test]
fn the_page_is_self_contained_and_escapes_titles() {
    let project = project();
    let page = stdout(&project.run(&["progress", "--format", "html"]));
    for word in ["http:", "https:", "<script", "<link", "@import", "url("] {
        assert!(!page.contains(word), "{word}");
    }
    assert!(page.contains("Less &lt; &amp; more") && !page.contains("Less < &"));
    assert!(page.contains("<html lang=\"en\">") && page.contains("width=device-width"));
}

#[test]
#[ignore = "needs outside tools"]
fn deep_browser_shows_the_progress() {
    let browser = browser();
    let project = project();
    let results = inspect_page(&browser, &project, "1000,900", &[]);
    assert_eq!(results["overflow"], 0, "{results}");
    assert!(results["firstScreen"].as_u64().unwrap() < 600, "{results}");
    assert_eq!(results["language"], "en");
    assert_eq!(results["headings"][0], "H1 Custom roadmap");
    assert_eq!(results["unnamed"], 0, "{results}");
    assert_eq!(results["requests"], 0, "{results}");
    assert_eq!(results["columns"], 7);
    assert_eq!(results["worked"], 1, "{results}");
    assert!(results["cells"].as_u64().unwrap() > 150, "{results}");
    assert_eq!(results["stops"][0], "begun");
    let rows = results["rows"].as_array().unwrap();
    assert_eq!(rows.len(), 2);
    let first = rows[0].as_str().unwrap();
    assert!(
        first.starts_with("Less < & more first done easy 1 0"),
        "{first}"
    );
}

#[test]
#[ignore = "needs outside tools"]
fn deep_browser_layout_fits_a_phone_and_supports_dark_mode() {
    let browser = browser();
    let project = project();
    let light = inspect_page(&browser, &project, "500,800", &[]);
    assert_eq!(light["overflow"], 0, "{light}");
    // A browser window has a minimum width, but an iframe can be as narrow as a phone.
    let frame = project.path().join("frame.html");
    let script = "<script>onload = () => { const inner = document.querySelector('iframe').contentDocument.documentElement; document.body.setAttribute('data-results', JSON.stringify({ overflow: inner.scrollWidth - inner.clientWidth, width: inner.clientWidth })); }</script>";
    write(
        &frame,
        &format!(
            "<body><iframe src=\"page.html\" style=\"width: 340px; height: 700px; border: 0\"></iframe>{script}</body>"
        ),
    );
    let phone = render(
        &browser,
        &frame,
        "500,800",
        &["--allow-file-access-from-files"],
    );
    assert!(phone["width"].as_u64().unwrap() <= 340, "{phone}");
    assert_eq!(phone["overflow"], 0, "{phone}");
    let dark = inspect_page(
        &browser,
        &project,
        "500,800",
        &["--blink-settings=preferredColorScheme=0"],
    );
    assert_eq!(
        (&light["dark"], &dark["dark"]),
        (&false.into(), &true.into()),
        "{dark}"
    );
    assert_ne!(light["background"], dark["background"]);
}
