//! Parses configuration files into modules and their declarations.

use crate::error::{Error, Kind, Result, fail, unsupported};
use crate::expr::Scope;
use crate::syntax::{Source, parse};
use crate::value::{Map, Value};
use crate::{Plan, aws, instance, network, settings};
use hcl_edit::structure::{Attribute, Block, Body, Structure};
use sim_common::note;
use std::collections::BTreeMap;
use std::sync::Arc;

/// The declarations in one directory, keyed by address: `var.x`, `local.x`, `aws_vpc.x`,
/// `output.x`, `provider.aws`, `backend.s3`. Like an output, a local value is stored as a body with
/// a `value` argument.
pub(crate) type Module = BTreeMap<String, Body>;

const RESERVED: &str = "count depends_on for_each lifecycle locals providers source version";

/// A root module and the modules in its subdirectories.
pub struct Config(Result<Modules>);

#[derive(Default)]
pub(crate) struct Modules {
    pub by_folder: BTreeMap<String, Module>,
    /// The file of each declaration, by its folder and its address.
    sources: BTreeMap<(String, String), Arc<Source>>,
}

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
            let (body, source) = parse("the .tfvars file", text).inspect_err(Error::blame)?;
            for item in &body {
                let Structure::Attribute(line) = item else {
                    fail!(Invalid, "a .tfvars file cannot contain blocks");
                };
                let value = Scope::default()
                    .eval(&line.value)
                    .map_err(|error| error.in_source(Some(&source)).at("the .tfvars file".into()))
                    .inspect_err(Error::blame)?;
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
        Self(Modules::parse(files))
    }

    /// Returns the resources that would exist after applying the plan to an empty account.
    pub fn plan(&self, run: &Run) -> Result<Plan> {
        let modules = self.0.as_ref().map_err(Clone::clone);
        let plan = modules.and_then(|modules| modules.plan(run));
        plan.inspect_err(Error::blame)
    }

    /// Returns whether the root module's block at this address, such as `module.web`, sets this
    /// argument.
    pub fn sets(&self, address: &str, argument: &str) -> bool {
        let body = self
            .0
            .as_ref()
            .ok()
            .and_then(|modules| modules.by_folder.get("")?.get(address));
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
            let message = format!("got `{name}`, expected one of: {names}");
            return Err(Kind::Invalid.error(message).near(item));
        }
    }
    Ok(())
}

impl Modules {
    fn parse(files: &[(&str, &str)]) -> Result<Self> {
        let mut modules = Self::default();
        for (path, text) in files {
            let folder = path.rsplit_once('/').unwrap_or_default().0;
            let (body, source) = parse(path, text)?;
            let module = modules.by_folder.entry(folder.into()).or_default();
            declare(module, &body)
                .map_err(|error| error.in_source(Some(&source)).at(path.to_string()))?;

            let source = Arc::new(source);
            for address in module.keys() {
                let key = (folder.into(), address.clone());
                modules.sources.entry(key).or_insert(source.clone());
            }
        }
        Ok(modules)
    }

    fn plan(&self, run: &Run) -> Result<Plan> {
        instance::evaluate(self, run, false)?;
        let plan = instance::evaluate(self, run, true)?;
        aws::check(&plan)?;
        network::check(&plan)?;
        Ok(plan)
    }

    /// Returns the file that has a declaration.
    pub(crate) fn source(&self, folder: &str, address: &str) -> Option<&Source> {
        let source = self.sources.get(&(folder.into(), address.into()))?;
        Some(source)
    }
}

fn declare(module: &mut Module, file: &Body) -> Result<()> {
    if let Some(line) = file.attributes().next() {
        let name = line.key.as_str();
        let message = format!("the argument `{name}` must be inside a block");
        return Err(Kind::Invalid.error(message).near(line));
    }
    for block in file.blocks() {
        declare_block(module, block).map_err(|error| error.near(block))?;
    }
    Ok(())
}

fn declare_block(module: &mut Module, block: &Block) -> Result<()> {
    let mut add = |address: String, body: &Body| match module.insert(address.clone(), body.clone())
    {
        Some(_) => fail!(Invalid, "{address} is declared twice"),
        None => Ok(()),
    };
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
                )
                .map_err(|error| error.near(line))?;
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
    Ok(())
}
