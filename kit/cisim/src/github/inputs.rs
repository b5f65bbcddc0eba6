//! The inputs that the simulated actions accept. GitHub only warns about any others.

use serde_json::Value;
use simkit::note;
use simkit::yaml::{among, entries};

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
             cache-dependency-path update-environment allow-prereleases freethreaded pip-version"
        }
        "astral-sh/ruff-action" => "args src version version-file checksum github-token",
        "dtolnay/rust-toolchain" => "toolchain targets target components",
        _ => return,
    };
    for (input, _) in entries(with).filter(|(input, _)| !among(&input.to_lowercase(), known)) {
        note::ignored(format!("the unknown input `{input}` of `{action}`"));
    }
}
