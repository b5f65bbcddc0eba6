//! Finds a copy of the AWS provider that is already on this machine.

use std::path::{Path, PathBuf};

use backlings_base::fs_util::entries;

use crate::EnvironmentError;
use crate::external::tool::{Program, Version};

pub const NAME: &str = "AWS provider";
/// The major version that the course is written for.
const MINIMUM: &str = "6.0.0";
const INSTALL: &str = "micromamba install -c conda-forge terraform-provider-aws";

/// Returns the newest provider in the usual plugin directories. Its path is the directory that
/// contains the executable.
pub fn find(terraform: Option<&Program>) -> Result<Program, EnvironmentError> {
    // The layout is HOST/NAMESPACE/TYPE/VERSION/PLATFORM.
    let newest = plugin_dirs(terraform)
        .iter()
        .flat_map(|dir| entries(dir))
        .flat_map(|host| entries(&host.join("hashicorp/aws")))
        .filter_map(|dir| usable_provider(&dir))
        .max_by_key(|provider| provider.version);

    newest.ok_or_else(|| {
        EnvironmentError::new(
            format!("Terraform's AWS provider {MINIMUM} or later was not found"),
            INSTALL,
        )
    })
}

/// Returns the executable of the provider that [`find`] chooses.
pub(super) fn find_executable(terraform: &Program) -> Result<PathBuf, EnvironmentError> {
    let dir = find(Some(terraform))?.path;
    let is_provider = |path: &PathBuf| {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        name.starts_with("terraform-provider-aws") && which::which(path).is_ok()
    };

    entries(&dir).into_iter().find(is_provider).ok_or_else(|| {
        let what = format!("{} has no executable provider", dir.display());
        EnvironmentError::new(what, INSTALL)
    })
}

fn plugin_dirs(terraform: Option<&Program>) -> Vec<PathBuf> {
    let variable = |name| std::env::var_os(name).map(PathBuf::from);
    let home = |dir| Some(std::env::home_dir()?.join(".terraform.d").join(dir));
    let prefix = terraform.and_then(|terraform| terraform.path.parent()?.parent());

    let dirs = [
        // conda installs providers under the environment's prefix.
        prefix.map(|prefix| prefix.join("plugins")),
        variable("CONDA_PREFIX").map(|prefix| prefix.join("plugins")),
        variable("TF_PLUGIN_CACHE_DIR"),
        home("plugins"),
        home("plugin-cache"),
    ];
    dirs.into_iter().flatten().collect()
}

/// Returns the provider in a version's directory, if it is recent enough and built for this platform.
fn usable_provider(dir: &Path) -> Option<Program> {
    let version = Version::find(dir.file_name()?.to_str()?);
    let path = std::path::absolute(dir.join(platform())).ok()?;
    if version < Version::find(MINIMUM) || entries(&path).is_empty() {
        return None;
    }

    Some(Program {
        name: NAME,
        version,
        path,
    })
}

/// Returns Go's name for this platform.
fn platform() -> String {
    let os = match std::env::consts::OS {
        "macos" => "darwin",
        other => other,
    };
    let architecture = match std::env::consts::ARCH {
        "x86_64" => "amd64",
        "aarch64" => "arm64",
        other => other,
    };
    format!("{os}_{architecture}")
}
