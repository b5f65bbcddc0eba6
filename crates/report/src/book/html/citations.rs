//! Finds the sources that prose cites: RFCs and web addresses.

use std::ops::Range;

use super::terms::Scope;
use super::words::words;

/// The top-level domains that identify a web address without a scheme.
const DOMAINS: [&str; 9] = [
    "co", "com", "dev", "edu", "google", "gov", "io", "org", "us",
];

/// Returns the byte range and the URL of each citation in `text`.
pub(super) fn find(text: &str, scope: Option<Scope<'_>>) -> Vec<(Range<usize>, String)> {
    // In a problem statement, a name such as "gcr.io/distroless" is data.
    let is_problem = scope.is_some_and(|scope| scope.exercise.is_some());
    let words = words(text);
    let mut found = Vec::new();
    for (index, word) in words.iter().enumerate() {
        if word.text == "RFC"
            && let Some(next) = words.get(index + 1).filter(|next| !next.starts_clause)
            && let Ok(number) = next.text.parse::<u16>()
        {
            let url = format!("https://www.rfc-editor.org/rfc/rfc{number}");
            found.push((word.range.start..next.range.end, url));
        } else if !is_problem && let Some(url) = address(word.text) {
            found.push((word.range.clone(), url));
        }
    }
    found
}

/// Returns the URL for a word such as "doc.rust-lang.org/book", unless it is only an example.
fn address(word: &str) -> Option<String> {
    let address = word.strip_prefix("https://").unwrap_or(word);
    let (name, domain) = address.split('/').next()?.rsplit_once('.')?;
    let is_real_label = |label: &str| {
        let allowed =
            |each: char| each.is_ascii_lowercase() || each.is_ascii_digit() || each == '-';
        !label.is_empty() && !label.contains("example") && label.chars().all(allowed)
    };
    (DOMAINS.contains(&domain) && name.split('.').all(is_real_label))
        .then(|| format!("https://{address}"))
}
