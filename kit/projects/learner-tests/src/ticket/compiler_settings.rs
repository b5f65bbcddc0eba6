//! Checks that the learner's code is compiled like production's, so that their speeds are comparable.

use std::fs;
use std::path::Path;

const FILES: [&str; 4] = [
    "backlings.toml",
    "Cargo.toml",
    ".cargo/config.toml",
    ".cargo/config",
];

/// Each of these appears in a setting that changes the generated code. Debug information doesn't, and
/// a profiler may need it.
const SETTINGS: [&str; 10] = [
    "opt-level",
    "debug-assertions",
    "overflow-checks",
    "codegen-units",
    "rustflags",
    "release",
    "--profile",
    "--config",
    "flags=",
    "-pgo",
];

/// Fails the test if `project` has other compiler settings than `production`.
#[track_caller]
pub(super) fn expect_same(project: &Path, production: &Path) {
    for file in FILES {
        let read = |dir: &Path| fs::read_to_string(dir.join(file)).unwrap_or_default();
        assert!(
            settings(&read(project)) == settings(&read(production)),
            "{file} has other compiler settings than production's, so the CPU times can't be \
             compared. Undo that change, and fix the code instead."
        );
    }
}

/// Returns the lines that affect the generated code, without their whitespace and comments.
fn settings(toml: &str) -> Vec<String> {
    let mut lines = Vec::new();
    for line in toml.lines() {
        let code = line.split('#').next().unwrap_or_default();
        let code = code.replace(char::is_whitespace, "").to_lowercase();
        // A table's header, such as `[profile.release]`, doesn't set or select anything.
        let is_header = code.starts_with("[profile.");
        if !is_header && SETTINGS.iter().any(|setting| code.contains(setting)) {
            lines.push(code);
        }
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    const MANIFEST: &str = "[profile.dev.package]\nargon2.opt-level = 3\n";

    #[test]
    fn dependencies_comments_and_debug_information_are_not_settings() {
        let edited = "[dependencies]\r\npprof = \"0.15\"\r\n[profile.dev]\r\ndebug = true\r\n\
            # opt-level = 3\r\n[profile.dev.package]\r\nargon2.opt-level=3 # for logins\r\n";
        assert_eq!(settings(edited), settings(MANIFEST));
    }

    #[test]
    fn a_ticket_that_was_opened_without_the_strip_settings_has_the_same_settings() {
        let current = format!("{MANIFEST}[profile.release.build-override]\nstrip = \"none\"\n");
        assert_eq!(settings(&current), settings(MANIFEST));
    }

    #[test]
    fn each_way_to_optimize_is_a_setting() {
        for line in [
            "\"*\".opt-level = 3",
            "debug-assertions = false",
            "start = [\"target/release/conduit\"]",
            "build = [\"env\", \"CGO_CFLAGS=-O3\", \"go\", \"build\"]",
        ] {
            let edited = format!("{MANIFEST}{line}\n");
            assert_ne!(settings(&edited), settings(MANIFEST), "{line}");
        }
    }
}
