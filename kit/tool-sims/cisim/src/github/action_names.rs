//! Checks the name and the version in a step's `uses`.

use sim_common::yaml::among;
use sim_common::{note, spelling};

use crate::error::{Result, invalid};

const WELL_KNOWN: &str = "actions/cache actions/cache/restore actions/cache/save actions/checkout \
    actions/download-artifact actions/setup-go actions/setup-node actions/setup-python \
    actions/upload-artifact actions-rust-lang/setup-rust-toolchain astral-sh/ruff-action \
    astral-sh/setup-uv codecov/codecov-action docker/build-push-action docker/login-action \
    docker/metadata-action docker/setup-buildx-action dtolnay/rust-toolchain \
    golangci/golangci-lint-action swatinem/rust-cache taiki-e/install-action";

/// The tools that GitHub has published an `actions/setup-` action for.
const OFFICIAL_SETUP: &str = "dotnet elixir go haskell java node python ruby";

/// Rejects names that GitHub can't resolve, and the versions that it has shut down.
pub(super) fn check(uses: &str) -> Result<()> {
    if uses.starts_with("./") || uses.starts_with("docker://") {
        return Ok(());
    }
    let (action, version) = uses.split_once('@').unwrap_or_default();
    if !action.contains('/') || version.is_empty() || uses.contains("${{") {
        return invalid(format!(
            "`uses: {uses}` needs the form `owner/repository@version`"
        ));
    }

    let action = action.to_lowercase();
    check_spelling(&action)?;
    check_version(&action, version)
}

/// Returns the number in a version such as `v4` or `v4.1.0`.
pub(super) fn major(version: &str) -> Option<u32> {
    version.strip_prefix('v')?.split('.').next()?.parse().ok()
}

fn check_spelling(action: &str) -> Result<()> {
    if let Some(meant) = spelling::misspelled(action, WELL_KNOWN) {
        return invalid(format!(
            "GitHub can't find the action `{action}` (did you mean `{meant}`?)"
        ));
    }
    if let Some(tool) = action.strip_prefix("actions/setup-")
        && !among(tool, OFFICIAL_SETUP)
    {
        return invalid(format!("GitHub has no action `{action}`"));
    }

    let has_same_name = |known: &&str| repository(known) == repository(action);
    if !among(action, WELL_KNOWN)
        && let Some(known) = WELL_KNOWN.split(' ').find(has_same_name)
    {
        note::ignored(format!(
            "whether `{action}` exists, and treats it as a fork of `{known}`"
        ));
    }
    Ok(())
}

fn repository(action: &str) -> &str {
    action.split_once('/').unwrap_or_default().1
}

fn check_version(action: &str, version: &str) -> Result<()> {
    let lacks_prefix = version.len() <= 2 && version.parse::<u32>().is_ok();
    if action.starts_with("actions/") && (version == "latest" || lacks_prefix) {
        return invalid(format!(
            "`{action}` has no version `{version}`. Its versions are tags that start with `v`"
        ));
    }

    // The oldest major version that still runs, and the oldest whose Node.js GitHub still provides.
    let (oldest, current) = match action {
        "actions/upload-artifact" | "actions/download-artifact" => (4, 4),
        "actions/cache" => (3, 4),
        "actions/checkout" | "actions/setup-node" => (1, 4),
        "actions/setup-go" | "actions/setup-python" => (1, 5),
        _ => return Ok(()),
    };
    match major(version) {
        Some(major) if major < oldest => invalid(format!(
            "GitHub automatically fails a job that uses a deprecated version of `{action}`: \
             {version}. Use v{current} or later"
        )),
        Some(major) if major < current => {
            note::warning(format!(
                "The action `{action}@{version}` is outdated. Use v{current} or later."
            ));
            Ok(())
        }
        _ => Ok(()),
    }
}
