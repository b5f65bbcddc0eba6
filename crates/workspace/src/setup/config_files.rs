//! The configuration files at the root of a workspace, for cargo, VS Code and git. The learner may
//! edit them.

use std::fs;

use backlings_base::fs_util::replace;
use backlings_course::merge::merge_config;
use backlings_course::{File, Language, Runner};
use backlings_judge::editor_files::SETTINGS;

use super::assistants::NO_SUGGESTIONS;
use crate::Workspace;
use crate::files::{self, Contents, Layout};
use crate::git::rules;

const MANIFEST: &str = concat!(
    r#"# Made by backlings, so that `cargo test --test NAME` and rust-analyzer work on the exercises.
[workspace]
resolver = "3"
members = ["exercises", ".backlings/packages/*"]
exclude = [".backlings/cache", ".backlings/kit", "projects"]

"#,
    include_str!("../templates/profile.toml.txt")
);

/// This comes first in the settings, so that a learner's own entry overrides it.
const YAML_SETTINGS: &str = r#"    "yaml.schemas": {
        "https://json.schemastore.org/github-workflow.json": ["**/check.yml", "**/ci.yml", "**/rollback.yml"],
        "https://gitlab.com/gitlab-org/gitlab/-/raw/master/app/assets/javascripts/editor/schema/ci.json": "**/gitlab-ci.yml",
        "https://raw.githubusercontent.com/compose-spec/compose-spec/master/schema/compose-spec.json": "**/compose.yaml",
        "https://json.schemastore.org/prometheus.rules.json": "**/rules.yml",
        "kubernetes": "**/manifests.yaml"
    },
"#;

/// With `allTargets`, every save would check all exercises.
const RUST_SETTINGS: &str = r#"    "rust-analyzer.check.workspace": false,
    "rust-analyzer.check.allTargets": false,
    "rust-analyzer.cargo.targetDir": true,
    "rust-analyzer.diagnostics.disabled": ["unused_variables", "unused_mut"],
"#;

/// VS Code has to watch `.backlings/packages`, or rust-analyzer wouldn't notice when a dependency
/// group is added to the workspace.
const FILE_SETTINGS: &str = r#"    "files.exclude": { ".backlings": true, "**/__pycache__": true },
    "files.watcherExclude": { "**/.backlings/cache/**": true, "**/target/**": true },
    "search.exclude": { "**/.backlings/**": true }
"#;

const IGNORED: &str =
    "/target\n/.backlings/cache\n/.backlings/kit\n/.backlings/lock\n__pycache__\n__debug_bin*\n";

const SOLUTIONS: &str = "/solutions";

/// With `core.autocrlf`, a clone's scripts would get line endings that bash rejects.
const ATTRIBUTES: &str = "*.sh text eol=lf\n";

/// Returns the VS Code extensions for a language.
fn extensions_for(language: Language) -> &'static [&'static str] {
    match language {
        Language::Rust => &["rust-lang.rust-analyzer", "vadimcn.vscode-lldb"],
        Language::Python => &["ms-python.python"],
        Language::Go => &["golang.go"],
        Language::Any | Language::Other(_) => &[],
    }
}

/// Lists one extension per line, so that Git's union merge of two such files is valid.
fn recommended_extensions(layout: &Layout) -> String {
    let mut text = String::from("{\n    \"recommendations\": [\n");
    for language in Language::KNOWN {
        if layout.is_configured_for(language) {
            for extension in extensions_for(language) {
                text += &format!("        \"{extension}\",\n");
            }
        }
    }
    text + "        \"redhat.vscode-yaml\"\n    ]\n}\n"
}

/// Returns each configuration file's path, relative to the root, and its contents.
pub(crate) fn config_files(workspace: &Workspace) -> Vec<(&'static str, String)> {
    let layout = files::layout(workspace);

    let mut files = Vec::new();
    if layout.has_cargo() {
        files.push(("Cargo.toml", MANIFEST.to_string()));
    }
    files.extend([
        (SETTINGS, editor_settings(workspace, &layout)),
        (".vscode/extensions.json", recommended_extensions(&layout)),
        (".gitignore", gitignore(workspace)),
        (
            ".gitattributes",
            [ATTRIBUTES, rules::MERGES, rules::INSTALLATION_MERGES].concat(),
        ),
    ]);
    files
}

fn editor_settings(workspace: &Workspace, layout: &Layout) -> String {
    // In an older workspace, this would override a choice in the learner's user settings.
    let suggestions = match Contents::of(&workspace.base_dir(SETTINGS)).text() {
        Some(base) if !base.contains(NO_SUGGESTIONS) => String::new(),
        _ => format!("    {NO_SUGGESTIONS},\n"),
    };
    let rust_settings = if layout.has_cargo() {
        RUST_SETTINGS
    } else {
        ""
    };
    format!("{{\n{suggestions}{YAML_SETTINGS}{rust_settings}{FILE_SETTINGS}}}\n")
}

/// Writes a configuration file. Returns notes about the learner's copy, if it was saved.
pub(crate) fn write_config_file(workspace: &Workspace, file: File) -> anyhow::Result<Vec<String>> {
    let base = Contents::of(&workspace.base_dir(&file.name));
    let is_base = |_: &str, current: &Contents| base.bytes().is_some_and(|it| current.is(it));
    Ok(files::write_from_root(
        workspace,
        &[file],
        "update",
        &is_base,
    )?)
}

fn gitignore(workspace: &Workspace) -> String {
    let mut text = [rules::SECRETS, IGNORED].concat();

    // A workspace that tracks its solutions goes on doing so, because they may hold the learner's notes.
    let base = Contents::of(&workspace.base_dir(".gitignore")).text();
    if base.is_none_or(|base| base.lines().any(|line| line == SOLUTIONS)) {
        text += &format!("{SOLUTIONS}\n");
    }

    // Rules that depended on the languages would conflict if two computers added different ones.
    for runner in Runner::ALL {
        let dir = runner.language().name();
        for suffix in runner.outputs() {
            text += &format!("/exercises/**/{dir}/*{suffix}\n");
        }
    }
    text + rules::LOCAL_FILES
}

/// Updates a configuration file that the learner has edited. Returns `None` if the result would not
/// be valid.
fn merge(path: &str, base: &[u8], learner: &[u8], new: &[u8]) -> Option<Vec<u8>> {
    let merged = merge_config(base, learner, new)?;
    if path.ends_with(".toml") && merged.parse::<toml::Table>().is_err() {
        return None;
    }

    Some(merged.into_bytes())
}

/// How a configuration file is brought up to date, with its new contents.
pub(crate) enum ConfigChange {
    Add(Vec<u8>),
    Replace(Vec<u8>),
    /// The contents keep the learner's changes.
    Merge(Vec<u8>),
}

impl ConfigChange {
    fn into_contents(self) -> Vec<u8> {
        match self {
            Self::Add(bytes) | Self::Replace(bytes) | Self::Merge(bytes) => bytes,
        }
    }
}

/// Updates the configuration files whose original has changed, keeping the learner's changes.
pub(super) fn update_config_files(workspace: &Workspace) -> anyhow::Result<()> {
    for (path, text) in config_files(workspace) {
        if Contents::of(&workspace.base_dir(path)).is(text.as_bytes()) {
            continue;
        }

        log::info!("the original of {path} has changed");
        if let Some(change) = plan_config_file(workspace, path, text.as_bytes()) {
            let file = File::new(path, change.into_contents());
            write_config_file(workspace, file)?;
        }
        replace(&workspace.base_dir(path), text)?;
    }
    Ok(())
}

/// Decides what to do with a configuration file whose original is now `new`, or returns `None` if it
/// stays as it is.
pub(crate) fn plan_config_file(
    workspace: &Workspace,
    path: &str,
    new: &[u8],
) -> Option<ConfigChange> {
    let current = match Contents::of(&workspace.root().join(path)) {
        Contents::Missing => return Some(ConfigChange::Add(new.into())),
        Contents::Bytes(current) => current,
        Contents::Opaque => return None,
    };

    let base = fs::read(workspace.base_root().join(path)).ok()?;
    if current == new || base == new {
        return None;
    }
    if current == base {
        return Some(ConfigChange::Replace(new.into()));
    }

    let merged = merge(path, &base, &current, new)?;
    (merged != current).then_some(ConfigChange::Merge(merged))
}

/// Adds `exercises` to the members in a root manifest from an earlier release, however the
/// learner has formatted it. Returns notes about the files that were saved.
pub(super) fn add_exercises_member(workspace: &Workspace) -> anyhow::Result<Vec<String>> {
    let name = "Cargo.toml";
    let mut text = Contents::of(&workspace.root().join(name))
        .text()
        .unwrap_or_default();
    if members(&text).is_none_or(|members| members.contains(&"exercises".into())) {
        return Ok(Vec::new());
    }

    log::info!("migrating {name}: adding `exercises` to its members");
    for glob in ["\".backlings/packages/*\"", "'.backlings/packages/*'"] {
        text = text.replace(glob, &format!("\"exercises\", {glob}"));
    }
    write_config_file(workspace, File::new(name, text))
}

fn members(manifest: &str) -> Option<Vec<toml::Value>> {
    let manifest: toml::Table = manifest.parse().ok()?;
    let members = manifest.get("workspace")?.get("members")?;
    members.as_array().cloned()
}
