//! Parses configuration files into modules and their declarations.

use crate::error::{Result, fail, unsupported};
use crate::expr::Scope;
use crate::syntax::parse;
use crate::value::{Map, Value};
use crate::{Plan, aws, instance, network, settings};
use hcl_edit::structure::{Attribute, Body, Structure};
use simkit::note;
use std::collections::BTreeMap;

/// The declarations in one directory, keyed by address: `var.x`, `local.x`, `aws_vpc.x`,
/// `output.x`, `provider.aws`, `backend.s3`. Like an output, a local value is stored as a body with
/// a `value` argument.
pub(crate) type Module = BTreeMap<String, Body>;

const RESERVED: &str = "count depends_on for_each lifecycle locals providers source version";

/// A root module and the modules in its subdirectories.
pub struct Config(Result<BTreeMap<String, Module>>);

/// The inputs to a plan other than the configuration files.
#[derive(Clone, Debug)]
pub struct Run {
    /// The value of `terraform.workspace`.
    pub workspace: String,
    /// The contents of the `.tfvars` files. Later files override earlier ones.
    pub values: Vec<String>,
    /// The latest version of each launch template after this run.
    pub template_version: usize,
}

impl Run {
    /// Creates an initial run in the default workspace, with the contents of one `.tfvars` file.
    pub fn new(values: &str) -> Self {
        Self {
            workspace: "default".into(),
            values: vec![values.into()],
            template_version: 1,
        }
    }

    /// Returns the same run in a different workspace.
    pub fn in_workspace(self, name: &str) -> Self {
        Self {
            workspace: name.into(),
            ..self
        }
    }

    /// Returns the variable values that the `.tfvars` files set.
    pub fn variables(&self) -> Result<Value> {
        let mut values = Map::new();
        for text in &self.values {
            for item in &parse("the .tfvars file", text)? {
                let Structure::Attribute(line) = item else {
                    fail!(Invalid, "a .tfvars file cannot contain blocks");
                };
                let value = Scope::default()
                    .eval(&line.value)
                    .map_err(|error| error.at("the .tfvars file".into()))?;
                values.insert(line.key.as_str().into(), value);
            }
        }
        Ok(Value::Map(values))
    }
}

impl Config {
    /// Parses `(path, contents)` pairs, with paths such as `main.tf` and `modules/vpc/main.tf`.
    /// Errors are deferred until [`Self::plan`].
    pub fn new(files: &[(&str, &str)]) -> Self {
        Self(
            files
                .iter()
                .try_fold(BTreeMap::new(), |mut modules, (path, text)| {
                    let folder = path.rsplit_once('/').unwrap_or_default().0;
                    declare(
                        modules.entry(folder.to_string()).or_default(),
                        &parse(path, text)?,
                    )
                    .map_err(|error| error.at(path.to_string()))?;
                    Ok(modules)
                }),
        )
    }

    /// Returns the resources that would exist after applying the plan to an empty account.
    pub fn plan(&self, run: &Run) -> Result<Plan> {
        let modules = self.0.as_ref().map_err(Clone::clone)?;
        instance::evaluate(modules, run, false)?;
        let plan = instance::evaluate(modules, run, true)?;
        aws::check(&plan)?;
        network::check(&plan)?;
        Ok(plan)
    }

    /// Returns whether the root module's block at this address, such as `module.web`, sets this
    /// argument.
    pub fn sets(&self, address: &str, argument: &str) -> bool {
        let body = self
            .0
            .as_ref()
            .ok()
            .and_then(|modules| modules.get("")?.get(address));
        body.is_some_and(|body| body.has_attribute(argument))
    }
}

pub(crate) fn only(body: &Body, names: &str) -> Result<()> {
    for item in body {
        let name = match item {
            Structure::Attribute(line) => line.key.as_str().to_string(),
            Structure::Block(block) => format!("{}{{}}", block.ident.as_str()),
        };
        if !names.split(' ').any(|known| known == name) {
            fail!(Invalid, "got `{name}`, expected one of: {names}");
        }
    }
    Ok(())
}

fn declare(module: &mut Module, file: &Body) -> Result<()> {
    let mut add = |address: String, body: &Body| match module.insert(address.clone(), body.clone())
    {
        Some(_) => fail!(Invalid, "{address} is declared twice"),
        None => Ok(()),
    };
    if let Some(line) = file.attributes().next() {
        fail!(
            Invalid,
            "the argument `{}` must be inside a block",
            line.key.as_str()
        );
    }
    for block in file.blocks() {
        let (body, labels) = (
            &block.body,
            block
                .labels
                .iter()
                .map(|label| label.as_str())
                .collect::<Vec<_>>(),
        );
        match (block.ident.as_str(), labels.as_slice()) {
            ("variable", [name]) if RESERVED.split(' ').any(|word| word == *name) => {
                fail!(Invalid, "the variable name `{name}` is reserved")
            }
            ("variable", [name]) => {
                only(
                    body,
                    "type default description sensitive nullable ephemeral deprecated validation{}",
                )?;
                add(format!("var.{name}"), body)?;
            }
            ("output", [name]) => {
                only(
                    body,
                    "value type description sensitive ephemeral deprecated depends_on precondition{}",
                )?;
                add(format!("output.{name}"), body)?;
            }
            ("locals", []) => {
                if let Some(inner) = body.blocks().next() {
                    let name = inner.ident.as_str();
                    note::ignored(format!(
                        "the block `{name}` in `locals`, which needs an `=`"
                    ));
                }
                for line in body.attributes() {
                    let value = Attribute::new(hcl_edit::Ident::new("value"), line.value.clone());
                    add(
                        format!("local.{}", line.key.as_str()),
                        &Body::builder().attribute(value).build(),
                    )?;
                }
            }
            ("terraform", []) => {
                settings::check(body)?;
                for backend in body.get_blocks("backend") {
                    add(
                        format!(
                            "backend.{}",
                            backend.labels.first().map_or("", |label| label.as_str())
                        ),
                        &backend.body,
                    )?;
                }
            }
            ("provider", _) if body.has_attribute("alias") => {
                return unsupported(
                    "provider aliases",
                    "Use one `provider` block, without `alias`.",
                );
            }
            (kind @ ("module" | "provider"), [name]) => add(format!("{kind}.{name}"), body)?,
            ("resource", [kind, name]) => add(format!("{kind}.{name}"), body)?,
            ("data", [kind, name]) => add(format!("data.{kind}.{name}"), body)?,
            // These blocks can be ignored: an empty state has nothing to move or remove, and checks
            // only produce warnings.
            ("moved" | "removed", []) | ("check", [_]) => {
                note::ignored(format!("`{}` blocks", block.ident.as_str()))
            }
            (kind @ ("import" | "ephemeral" | "action"), _) => {
                return unsupported(
                    format!("`{kind}` blocks"),
                    "Remove the block, and declare what you need as an ordinary resource.",
                );
            }
            (kind, _) => fail!(
                Invalid,
                "there is no `{kind}` block with {} label(s)",
                labels.len()
            ),
        }
    }
    Ok(())
}
