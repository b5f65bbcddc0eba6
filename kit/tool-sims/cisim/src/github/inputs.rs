//! Checks the inputs of the simulated actions. GitHub only warns about an unknown one.

use serde_json::Value;
use sim_common::yaml::{among, entries, text};
use sim_common::{note, spelling};

use crate::error::{Result, invalid};
use crate::tools::truncated_version;

/// Rejects a toolchain version that YAML has read as a number, such as `1.20`.
pub(super) fn check_versions(with: &Value) -> Result<()> {
    for (input, language) in [
        ("python-version", "python"),
        ("go-version", "golang"),
        ("toolchain", "rust"),
    ] {
        if let Some(problem) = truncated_version(language, &text(&with[input])) {
            return invalid(format!("in `{input}`: {problem}"));
        }
    }
    Ok(())
}

pub(super) fn note_unknown(action: &str, with: &Value) {
    let known = match action {
        "actions/checkout" => {
            "repository ref token ssh-key ssh-known-hosts ssh-strict ssh-user persist-credentials \
             path clean filter sparse-checkout sparse-checkout-cone-mode fetch-depth fetch-tags \
             show-progress lfs submodules set-safe-directory github-server-url"
        }
        "actions/cache" | "actions/cache/restore" | "actions/cache/save" => {
            "path key restore-keys upload-chunk-size enablecrossosarchive fail-on-cache-miss \
             lookup-only save-always"
        }
        "actions/upload-artifact" => {
            "name path if-no-files-found retention-days compression-level overwrite \
             include-hidden-files"
        }
        "actions/download-artifact" => {
            "name artifact-ids path pattern merge-multiple github-token repository run-id"
        }
        "actions/setup-go" => {
            "go-version go-version-file check-latest token cache cache-dependency-path architecture"
        }
        "actions/setup-python" => {
            "python-version python-version-file cache architecture check-latest token \
             cache-dependency-path update-environment allow-prereleases freethreaded pip-version \
             pip-install"
        }
        "astral-sh/setup-uv" => {
            "version version-file python-version activate-environment venv-path checksum \
             github-token enable-cache cache-dependency-glob restore-cache save-cache cache-suffix \
             cache-local-path prune-cache cache-python ignore-nothing-to-cache"
        }
        "swatinem/rust-cache" => {
            "prefix-key shared-key key env-vars cache-directories cache-targets cache-on-failure \
             cache-all-crates cache-workspace-crates cache-provider cache-bin save-if"
        }
        "astral-sh/ruff-action" => "args src version version-file checksum github-token",
        "dtolnay/rust-toolchain" => "toolchain targets target components",
        _ => return,
    };
    for (input, _) in entries(with).filter(|(input, _)| !among(&input.to_lowercase(), known)) {
        let similar = spelling::closest(input, known);
        let advice = similar.map_or(String::new(), |name| format!(" (did you mean `{name}`?)"));
        note::ignored(format!("the input `{input}` of `{action}`{advice}"));
    }
}
