//! Turns off the stripping of procedural macros in a workspace that 0.19 or an earlier release created.

use std::fs;

use backlings_base::logging::LogError;
use backlings_course::File;
use backlings_workspace::{Context, files, git};

const MANIFEST: &str = "Cargo.toml";
/// The manifest of the dependency groups that need a registry.
const REGISTRY_MANIFEST: &str = ".backlings/apart/Cargo.toml";

const SETTING: &str =
    "strip = \"none\" # macOS 27 can't load a macro that Rust 1.97 or older has stripped.";
const RELEASE_TABLE: [&str; 3] = ["", "[profile.release.build-override]", "strip = \"none\""];

/// The tables that can hold the setting for dependencies, each with the beginning of its key there.
const TABLES: [(&str, &str); 3] = [
    ("[profile.dev.package.\"*\"]", ""),
    ("[profile.dev.package]", "\"*\"."),
    ("[profile.dev]", "package.\"*\"."),
];

/// A failure only affects cargo, and the next command tries again.
pub(crate) fn keep_macros_unstripped(context: &mut Context) -> anyhow::Result<()> {
    let workspace = &context.workspace;
    let base_copy = workspace.base_dir(MANIFEST);
    if !base_copy.is_file() {
        // Any manifest in this workspace is the learner's own.
        return Ok(());
    }

    let mut repaired = Vec::new();
    for name in [MANIFEST, REGISTRY_MANIFEST] {
        let text = fs::read_to_string(workspace.root().join(name)).unwrap_or_default();
        repaired.extend(without_stripping(&text).map(|text| File::new(name, text)));
    }
    if repaired.is_empty() || git::is_work_set_aside(workspace) {
        return Ok(());
    }

    log::info!("migration from 0.19: turning off the stripping of procedural macros");
    // Only lines are added, so none of the learner's are lost.
    files::write_from_root(workspace, &repaired, "update", &|_, _| true)
        .log_error("repairing the cargo profiles");

    // Otherwise, the manifest would count as edited.
    let base_text = fs::read_to_string(&base_copy).unwrap_or_default();
    if let Some(text) = without_stripping(&base_text) {
        backlings_base::fs_util::replace(&base_copy, text).log_error("repairing the base copy");
    }
    Ok(())
}

/// Returns a manifest with the settings added, or `None` if it has no place for them or already says what
/// to strip.
fn without_stripping(manifest: &str) -> Option<String> {
    let mut lines: Vec<String> = manifest.lines().map(String::from).collect();
    let (header, key) = TABLES.iter().find_map(|(table, key)| {
        let header = lines.iter().position(|line| line.starts_with(table))?;
        Some((header, key))
    })?;

    // TOML rejects a key or a table that is defined twice.
    let is_valid = |lines: &[String]| lines.join("\n").parse::<toml::Table>().is_ok();
    lines.insert(header + 1, format!("{key}{SETTING}"));
    if !is_valid(&lines) {
        return None;
    }

    let with_release = [lines.clone(), RELEASE_TABLE.map(String::from).into()].concat();
    if is_valid(&with_release) {
        lines = with_release;
    }

    let newline = if manifest.contains("\r\n") {
        "\r\n"
    } else {
        "\n"
    };
    Some(lines.join(newline) + newline)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_setting_is_added_once_and_the_learners_lines_stay() {
        for manifest in [
            "[profile.dev]\npackage.\"*\".debug = false",
            "[profile.dev]\r\ndebug = 0\r\n",
            "[profile.dev]\nopt-level = 1\n[profile.dev.package.\"*\"] # mine\ndebug = false\n",
            "[profile.dev.package]\n\"*\".debug = false\n[profile.release]\nstrip = true\n",
            "[profile.release.build-override]\nopt-level = 3\n[profile.dev]\ndebug = 0\n",
        ] {
            let repaired = without_stripping(manifest).unwrap();

            let table: toml::Table = repaired.parse().unwrap();
            let strip = &table["profile"]["dev"]["package"]["*"]["strip"];
            assert_eq!(strip.as_str(), Some("none"), "{manifest}");
            for line in manifest.split_inclusive('\n') {
                assert!(repaired.contains(line), "{repaired}");
            }
            assert_eq!(without_stripping(&repaired), None);
        }
    }

    #[test]
    fn a_manifest_that_has_a_choice_no_profile_or_an_error_stays_as_it_is() {
        for manifest in [
            "[profile.dev]\npackage.\"*\".strip = true\n",
            "[workspace]\n",
            "<<<<<<< HEAD\n[profile.dev]\n",
        ] {
            assert_eq!(without_stripping(manifest), None, "{manifest}");
        }
    }
}
