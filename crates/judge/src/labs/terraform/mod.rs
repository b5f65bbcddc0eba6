//! Finds Terraform or OpenTofu and the AWS provider, and runs Moto for them to work on.
//!
//! The tests start the provider themselves. That takes about a second, and a provider that stayed
//! running would hold 700 MB and could still be working for a canceled run.

pub mod moto;
pub mod provider;

use std::path::PathBuf;

use backlings_base::supervise::Launch;

use super::probe;
use super::recipe::Recipe;
use super::script::Script;
use super::toolset::Toolset;
use crate::EnvironmentError;
use crate::external::free_ports;
use crate::external::tool::{Program, Tool, Version, tool};

/// Since 1.9, a variable's validation can refer to other values, which the course relies on.
pub const TERRAFORM: Tool = Tool {
    // Terraform would check for updates.
    env: &[("CHECKPOINT_DISABLE", "1")],
    ..tool(&["terraform", "tofu"], Version(1, 9, 0))
};

/// Since 1.10, the S3 backend can keep its lock in the bucket.
const TERRAFORM_FOR_LABS: Tool = Tool {
    minimum: Version(1, 10, 0),
    ..TERRAFORM
};

pub(super) const TOOLSET: Toolset = Toolset {
    tools: &[("BACKLINGS_TERRAFORM", &TERRAFORM_FOR_LABS)],
};

/// Everything that the labs need.
struct Installation {
    terraform: Program,
    provider: PathBuf,
    moto: Program,
}

impl Installation {
    fn find() -> Result<Self, EnvironmentError> {
        Ok(Self {
            terraform: TOOLSET.find()?,
            provider: provider::find_executable()?,
            moto: moto::find_for_labs()?,
        })
    }
}

/// Returns Terraform or OpenTofu, if the provider and Moto are installed too.
pub(super) fn find() -> Result<Program, EnvironmentError> {
    Ok(Installation::find()?.terraform)
}

/// Loads the provider and Moto, each of which takes about a second.
pub(super) fn try_provider_and_moto() -> Result<(), String> {
    let installation = Installation::find().map_err(|error| error.what)?;
    probe::run(&installation.provider, &["-help"], &[], None)?;
    probe::run(&installation.moto.path, moto::MOTO.version_args, &[], None)?;
    Ok(())
}

/// The tests empty Moto themselves, so it needs no reset.
pub(super) fn recipe() -> Result<Recipe, EnvironmentError> {
    let installation = Installation::find()?;
    let [port] = free_ports()?;

    let moto = Script {
        name: "Moto",
        text: r#"exec "$PYTHON" -c "$LAUNCHER" "$PORT""#,
        env: vec![
            ("PYTHON", moto::python(&installation.moto.path)?.into()),
            ("LAUNCHER", moto::LAUNCHER.into()),
            ("PORT", port.to_string().into()),
        ],
        ready: moto::READY,
        launch: Launch::default(),
    };
    let provider = installation.provider.to_string_lossy().into_owned();

    Ok(Recipe {
        scripts: vec![moto],
        urls: vec![moto::url(port), provider],
        tools: TOOLSET.paths()?,
        ..Recipe::default()
    })
}
