//! The date of the last `dev check --full --write`.

use backlings_course::Bundle;

/// The file that records the last full run, relative to the course directory.
pub(crate) const FULL_RUN: &str = "solutions/full_run.toml";

/// Returns the date of the last full run, if there was one.
pub fn last_full_run(bundle: &Bundle) -> Option<String> {
    let text = bundle.text(FULL_RUN).ok()?;
    let table: toml::Table = toml::from_str(&text).ok()?;
    Some(table.get("date")?.as_str()?.to_string())
}
