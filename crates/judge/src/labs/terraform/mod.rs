//! Finds Terraform or OpenTofu, and runs Moto for it to work on.

use backlings_base::supervise::Launch;

use super::installation::find_program;
use super::recipe::Recipe;
use super::script::Script;
use super::toolset::Toolset;
use crate::EnvironmentError;
use crate::external::free_ports;
use crate::external::tool::{Tool, Version, tool};

/// Since 1.9, a variable's validation can refer to other values, which the course relies on.
pub const TERRAFORM: Tool = tool(
    &["terraform", "tofu"],
    Version(1, 9, 0),
    "micromamba install -c conda-forge terraform",
);
pub const MOTO: Tool = Tool {
    // This fails if Moto was installed without its `server` extra.
    version_args: &["--help"],
    ..tool(
        &["moto_server"],
        Version(5, 0, 0),
        "pipx install 'moto[server]'",
    )
};

pub(super) const TOOLSET: Toolset = Toolset {
    tools: &[
        ("BACKLINGS_TERRAFORM", &TERRAFORM),
        ("BACKLINGS_MOTO", &MOTO),
    ],
    install: "Install it with `micromamba install -c conda-forge opentofu terraform-provider-aws` \
              and `pipx install 'moto[server]'`.",
};

pub(super) fn recipe() -> Result<Recipe, EnvironmentError> {
    let moto = find_program(MOTO.name(), &MOTO)?;
    let [port] = free_ports()?;
    Ok(Recipe {
        scripts: vec![Script {
            name: "Moto",
            text: r#"exec "$SERVER" --host=127.0.0.1 --port="$PORT""#,
            env: vec![
                ("SERVER", moto.path.into()),
                ("PORT", port.to_string().into()),
            ],
            ready: "Running on http://127.0.0.1",
            launch: Launch::default(),
        }],
        urls: vec![format!("http://127.0.0.1:{port}")],
        ..Recipe::default()
    })
}
