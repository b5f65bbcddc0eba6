//! The configuration files at the root of a workspace, for cargo, VS Code and git. The learner may
//! edit them.

use backlings_course::File;

use super::Workspace;
use super::files::Contents;
use super::update::merge::merge_config;

const MANIFEST: &str = concat!(
    r#"# Made by backlings, so that `cargo test --test NAME` and rust-analyzer work on the exercises.
[workspace]
resolver = "3"
members = ["exercises", ".backlings/packages/*"]
exclude = [".backlings/cache", ".backlings/kit", "projects"]

"#,
    include_str!("cargo/profile.toml.txt")
);

/// `yaml.schemas` comes first, so that a learner's own entry overrides it. With `allTargets`, every
/// save would check all exercises. VS Code has to watch `.backlings/packages`, or rust-analyzer
/// wouldn't notice when a dependency group is added to the workspace.
const SETTINGS: &str = r#"{
    "yaml.schemas": {
        "https://json.schemastore.org/github-workflow.json": ["**/check.yml", "**/ci.yml", "**/rollback.yml"],
        "https://gitlab.com/gitlab-org/gitlab/-/raw/master/app/assets/javascripts/editor/schema/ci.json": "**/gitlab-ci.yml",
        "https://raw.githubusercontent.com/compose-spec/compose-spec/master/schema/compose-spec.json": "**/compose.yaml",
        "https://json.schemastore.org/prometheus.rules.json": "**/rules.yml",
        "kubernetes": "**/manifests.yaml"
    },
    "rust-analyzer.check.workspace": false,
    "rust-analyzer.check.allTargets": false,
    "rust-analyzer.cargo.targetDir": true,
    "rust-analyzer.diagnostics.disabled": ["unused_variables", "unused_mut"],
    "files.watcherExclude": { "**/.backlings/cache/**": true, "**/target/**": true },
    "search.exclude": { "**/.backlings/**": true }
}
"#;

const EXTENSIONS: &str = r#"{
    "recommendations": ["rust-lang.rust-analyzer", "vadimcn.vscode-lldb", "redhat.vscode-yaml", "ms-python.python"]
}
"#;

const IGNORED: &str =
    "/target\n/.backlings/cache\n/.backlings/kit\n/.backlings/lock\n__pycache__\n";

impl Workspace {
    /// Returns each configuration file's path, relative to the root, and its contents.
    pub(super) fn config_files() -> [(&'static str, &'static str); 4] {
        [
            ("Cargo.toml", MANIFEST),
            (".vscode/settings.json", SETTINGS),
            (".vscode/extensions.json", EXTENSIONS),
            (".gitignore", IGNORED),
        ]
    }

    /// Adds `exercises` to the members in a root manifest from an earlier release, however the
    /// learner has formatted it. Returns notes about the files that were saved.
    pub(super) fn add_exercises_member(&self) -> anyhow::Result<Vec<String>> {
        let name = "Cargo.toml";
        let text = Contents::of(&self.root.join(name))
            .text()
            .unwrap_or_default();
        let members = || {
            let manifest: toml::Table = text.trim_start_matches('\u{feff}').parse().ok()?;
            let members = manifest.get("workspace")?.get("members")?;
            members.as_array().cloned()
        };
        if members().is_none_or(|members| members.contains(&"exercises".into())) {
            return Ok(Vec::new());
        }
        let globs = ["\".backlings/packages/*\"", "'.backlings/packages/*'"];
        let text = globs.iter().fold(text, |text, glob| {
            text.replace(glob, &format!("\"exercises\", {glob}"))
        });
        self.write_config_file(File {
            name: name.into(),
            bytes: text.into(),
        })
    }

    /// Writes a configuration file. Returns notes about the learner's version, if it was saved.
    pub(super) fn write_config_file(&self, file: File) -> anyhow::Result<Vec<String>> {
        let base = Contents::of(&self.base_dir(&file.name));
        let is_base = |_: &str, current: &Contents| base.bytes().is_some_and(|it| current.is(it));
        Ok(self.write_from_root(&[file], "update", &is_base)?)
    }
}

/// Updates a configuration file that the learner has edited. Returns `None` if the result would not
/// be valid.
pub(super) fn merge(path: &str, base: &[u8], learner: &[u8], new: &[u8]) -> Option<Vec<u8>> {
    let merged = merge_config(base, learner, new)?;
    let toml = || merged.trim_start_matches('\u{feff}').parse::<toml::Table>();
    (!path.ends_with(".toml") || toml().is_ok()).then(|| merged.into_bytes())
}
