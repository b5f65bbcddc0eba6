//! Moves a file or a directory without replacing another.

use std::fs;
use std::path::Path;

use anyhow::Context as _;

/// Renames `from` to `to` and returns `true`, unless `from` is missing or `to` already exists. It
/// never replaces anything.
pub(crate) fn move_to(from: &Path, to: &Path) -> anyhow::Result<bool> {
    if !from.exists() || to.symlink_metadata().is_ok() {
        return Ok(false);
    }

    log::debug!("moving {} to {}", from.display(), to.display());
    fs::rename(from, to).map(|()| true).with_context(|| {
        format!(
            "cannot rename {} to {}; check their permissions",
            from.display(),
            to.display()
        )
    })
}
