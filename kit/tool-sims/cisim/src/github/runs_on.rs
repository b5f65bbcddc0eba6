//! Selects a runner's operating system from a job's `runs-on` labels.

use crate::error::{Result, invalid, unsupported};
use serde_json::Value;
use sim_common::yaml::{among, short, texts};

/// Returns the value of `runner.os`.
pub(super) fn operating_system(runs_on: &Value) -> Result<&'static str> {
    let labels = texts(short(runs_on, "labels")).join(" ").to_lowercase();
    let systems = [
        ("ubuntu-", "Linux"),
        ("macos-", "macOS"),
        ("windows-", "Windows"),
    ];
    let system = systems.iter().find(|(prefix, _)| labels.contains(prefix));
    if labels.contains("self-hosted") || runs_on.get("group").is_some() {
        return Ok(system.map_or("Linux", |(_, name)| name));
    }
    let never_starts = |prefix| {
        invalid(format!(
            "no runner has the label `{labels}`, so the job would never start (try \
             `{prefix}latest`)"
        ))
    };
    let Some((prefix, name)) = system else {
        if among(&labels, "ubuntu macos windows") || labels.ends_with("-latest") {
            return never_starts("ubuntu-");
        }
        return unsupported(
            format!("the runner `{labels}`"),
            "Use `runs-on: ubuntu-latest`.",
        );
    };
    if systems.iter().filter(|(it, _)| labels.contains(it)).count() > 1 {
        return invalid(format!(
            "a runner must have all the labels in `runs-on`, and none has `{labels}`. To run on \
             several systems, use a matrix"
        ));
    }
    if let Some(rest) = labels.strip_prefix(prefix) {
        let version = rest.split(['-', ' ']).next().unwrap_or_default();
        let is_number = version.parse::<f32>().is_ok();
        if !is_number && !matches!(version, "latest" | "slim") {
            return never_starts(prefix);
        }
        // A larger runner's name may also start with a number.
        if is_number && rest == version && !is_available(name, version) {
            return invalid(format!(
                "GitHub has retired the runner `{labels}` or never had it, so the job would never \
                 start (try `{prefix}latest`)"
            ));
        }
    }
    Ok(name)
}

/// Returns whether GitHub hosts this version of an operating system, or is likely to in the future.
fn is_available(system: &str, version: &str) -> bool {
    let is_at_least = |text: &str, oldest| text.parse::<u32>().is_ok_and(|it| it >= oldest);
    match system {
        "Linux" => version
            .strip_suffix(".04")
            .is_some_and(|year| is_at_least(year, 22) && year.ends_with(['0', '2', '4', '6', '8'])),
        "macOS" => is_at_least(version, 14),
        _ => is_at_least(version, 2022),
    }
}
