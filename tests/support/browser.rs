//! Renders pages in headless Chromium, for the deep suite.

use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::Value;

use super::stdout;

pub fn browser() -> PathBuf {
    let names = ["chromium", "chromium-browser", "google-chrome"];
    let found = names.iter().find_map(|name| which::which(name).ok());
    found.expect("the deep suite needs Chromium or Chrome on the PATH")
}

/// Renders a file and returns the JSON that its script stored in `data-results`.
pub fn render(browser: &Path, file: &Path, size: &str, more: &[&str]) -> Value {
    let profile = tempfile::tempdir().unwrap();
    let output = Command::new(browser)
        .args([
            "--headless",
            "--no-sandbox",
            "--disable-gpu",
            "--no-first-run",
        ])
        .args([
            "--disable-background-networking",
            "--disable-component-update",
            "--disable-sync",
        ])
        .arg(format!("--user-data-dir={}", profile.path().display()))
        .arg(format!("--window-size={size}"))
        .args(more)
        .arg("--dump-dom")
        .arg(format!("file://{}", file.display()))
        .output()
        .unwrap();
    let dom = stdout(&output);
    let (_, rest) = dom.split_once("data-results=\"").unwrap_or_else(|| {
        panic!(
            "no results: {}\n{}",
            dom,
            String::from_utf8_lossy(&output.stderr)
        )
    });
    let (results, _) = rest.split_once('"').unwrap();
    let results = results
        .replace("&quot;", "\"")
        .replace("&lt;", "<")
        .replace("&gt;", ">")
        .replace("&amp;", "&");
    serde_json::from_str(&results).unwrap()
}
