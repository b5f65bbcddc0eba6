//! Screens the configuration in a directory, and the modules that it calls.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use backlings_offline::hcl::{has_ambiguous_escape, opened_heredoc};
use hcl_edit::Span;
use hcl_edit::expr::{Expression, ObjectKey};
use hcl_edit::structure::{Attribute, Block, Body, Structure};

use super::allowed::{self, require};

/// Why a configuration can't be used. Each message starts with a file's name.
#[derive(Debug)]
pub(crate) enum Rejection {
    /// Our parser can't read the file. Terraform usually has a better message.
    Syntax(String),
    NotAllowed(String),
}

impl Rejection {
    pub(crate) fn into_message(self) -> String {
        match self {
            Self::Syntax(message) | Self::NotAllowed(message) => message,
        }
    }
}

/// Screens the root module in `root`.
pub(crate) fn screen_directory(root: &Path) -> Result<(), Rejection> {
    let root = root.canonicalize().map_err(|it| unreadable(root, &it))?;

    let mut seen = BTreeSet::new();
    let mut pending = vec![root.clone()];
    while let Some(dir) = pending.pop() {
        if !seen.insert(dir.clone()) {
            continue;
        }

        for path in configuration_files(&dir)? {
            let file = File::read(&path)?;
            for block in file.body.blocks() {
                file.screen_block(block)?;
                if block.has_ident("module") {
                    pending.extend(file.module_dir(block, &dir, &root)?);
                }
            }
        }
    }
    Ok(())
}

/// Screens a file that `-backend-config` names.
pub(super) fn screen_backend_file(path: &Path) -> Result<(), Rejection> {
    let file = File::read(path)?;
    file.screen_arguments(&file.body, allowed::BACKEND_ARGUMENTS, "backend arguments")
}

fn configuration_files(dir: &Path) -> Result<BTreeSet<PathBuf>, Rejection> {
    let mut files = BTreeSet::new();
    for entry in fs::read_dir(dir).map_err(|it| unreadable(dir, &it))? {
        let path = entry.map_err(|it| unreadable(dir, &it))?.path();
        let name = name_of_file(&path);

        let other_formats = [".tf.json", ".tofu", ".tofu.json"];
        if other_formats.iter().any(|format| name.ends_with(format)) {
            let message = format!("{name} isn't allowed in this lab. Use a .tf file.");
            return Err(Rejection::NotAllowed(message));
        }
        if name.ends_with(".tf") {
            files.insert(path);
        }
    }
    Ok(files)
}

fn unreadable(path: &Path, error: &std::io::Error) -> Rejection {
    Rejection::NotAllowed(format!("{} can't be read: {error}", name_of_file(path)))
}

fn name_of_file(path: &Path) -> String {
    let name = path.file_name().unwrap_or_default();
    name.to_string_lossy().into_owned()
}

struct File {
    name: String,
    text: String,
    body: Body,
}

impl File {
    fn read(path: &Path) -> Result<Self, Rejection> {
        let name = name_of_file(path);
        let text = fs::read_to_string(path).map_err(|it| unreadable(path, &it))?;
        let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n");

        // If the parsers disagreed about where a string ends, a block could hide in it.
        for (line, number) in text.lines().zip(1..) {
            if opened_heredoc(line).is_some() || has_ambiguous_escape(line) {
                return Err(Rejection::NotAllowed(format!(
                    "{name}, line {number}: heredocs and repeated template escapes aren't allowed in \
                     this lab. Use a quoted string."
                )));
            }
        }

        match hcl_edit::parser::parse_body(&text) {
            Ok(body) => Ok(Self { name, text, body }),
            Err(error) => Err(Rejection::Syntax(format!(
                "{name}, line {}: the tests can't screen this syntax ({}). Try putting the \
                 expression on one line.",
                error.location().line(),
                error.message()
            ))),
        }
    }

    fn screen_block(&self, block: &Block) -> Result<(), Rejection> {
        let label = label_of(block);
        match block.ident.as_str() {
            "variable" | "locals" | "output" | "module" | "moved" | "import" => Ok(()),
            "terraform" => block.body.iter().try_for_each(|it| self.screen_setting(it)),
            "provider" => {
                self.check(block, require("aws", label, "providers"))?;
                let arguments = allowed::PROVIDER_ARGUMENTS;
                self.screen_arguments(&block.body, arguments, "provider arguments")
            }
            "resource" => {
                self.check(block, require(allowed::RESOURCES, label, "resource types"))?;
                self.screen_nested_blocks(block)
            }
            "data" => {
                let types = [allowed::OTHER_DATA_SOURCES, allowed::RESOURCES].join(" ");
                self.check(block, require(&types, label, "data sources"))?;
                self.screen_nested_blocks(block)
            }
            "removed" => self.screen_nested_blocks(block),
            "check" => {
                let mut nested = block.body.blocks().filter(|it| !it.has_ident("assert"));
                nested.try_for_each(|it| self.screen_block(it))
            }
            _ => Err(self.reject(block, "isn't a type of block that this lab allows.")),
        }
    }

    /// Screens an item in a `terraform` block.
    fn screen_setting(&self, setting: &Structure) -> Result<(), Rejection> {
        let settings = "required_version required_providers backend";
        self.check(setting, require(settings, name_of(setting), "settings"))?;

        let Structure::Block(block) = setting else {
            return Ok(());
        };
        if block.has_ident("backend") {
            self.check(block, require("s3", label_of(block), "backends"))?;
            let arguments = allowed::BACKEND_ARGUMENTS;
            return self.screen_arguments(&block.body, arguments, "backend arguments");
        }

        for requirement in block.body.attributes() {
            if !requires_aws(requirement) {
                let why =
                    "isn't allowed in this lab. The only provider is `aws`, from hashicorp/aws.";
                return Err(self.reject(requirement, why));
            }
        }
        Ok(())
    }

    fn screen_arguments(&self, body: &Body, list: &str, choices: &str) -> Result<(), Rejection> {
        body.iter()
            .try_for_each(|item| self.check(item, require(list, name_of(item), choices)))
    }

    fn screen_nested_blocks(&self, parent: &Block) -> Result<(), Rejection> {
        for block in parent.body.blocks() {
            let block_type = match block.ident.as_str() {
                "dynamic" => label_of(block),
                other => other,
            };
            let is_allowed = require(allowed::NESTED_BLOCKS, block_type, "nested blocks");
            self.check(block, is_allowed)?;
            self.screen_nested_blocks(block)?;
        }
        Ok(())
    }

    /// Returns the directory of the module that a block in `dir` calls. Without a source, Terraform
    /// reports the error.
    fn module_dir(
        &self,
        call: &Block,
        dir: &Path,
        root: &Path,
    ) -> Result<Option<PathBuf>, Rejection> {
        let Some(source) = call.body.get_attribute("source") else {
            return Ok(None);
        };

        let is_local = |path: &&str| path.starts_with("./") || path.starts_with("../");
        let path = source.value.as_str().filter(is_local);
        match path.and_then(|path| dir.join(path).canonicalize().ok()) {
            Some(module) if module.starts_with(root) && module.is_dir() => Ok(Some(module)),
            _ => Err(self.reject(
                source,
                "isn't one of this lab's modules. Their paths start with `./modules/`.",
            )),
        }
    }

    fn check(&self, item: &impl Span, result: Result<(), String>) -> Result<(), Rejection> {
        result.map_err(|why| self.reject(item, &why))
    }

    /// Names the item by its line. Only a block's header or an argument's name is quoted, because a
    /// value could be a real credential.
    fn reject(&self, item: &impl Span, why: &str) -> Rejection {
        let (before, rest) = self.text.split_at(item.span().map_or(0, |it| it.start));
        let line = before.matches('\n').count() + 1;
        let header = rest.split(['{', '=', '\n']).next().unwrap_or_default();

        let message = format!("{}, line {line}: `{}` {why}", self.name, header.trim());
        Rejection::NotAllowed(message)
    }
}

/// Returns whether an entry of `required_providers` is for the AWS provider, under its usual name.
fn requires_aws(requirement: &Attribute) -> bool {
    let Expression::Object(settings) = &requirement.value else {
        return requirement.has_key("aws");
    };

    let has_other_source = settings.iter().any(|(key, value)| {
        let source = value.expr().as_str().unwrap_or_default();
        let name = match key {
            ObjectKey::Ident(name) => Some(name.as_str()),
            ObjectKey::Expression(name) => name.as_str(),
        };
        name != Some("version") && !allowed::has(allowed::PROVIDER_SOURCES, source)
    });
    requirement.has_key("aws") && !has_other_source
}

fn label_of(block: &Block) -> &str {
    block.labels.first().map_or("", |label| label.as_str())
}

/// Returns a block's type or an argument's name.
fn name_of(item: &Structure) -> &str {
    match item {
        Structure::Block(block) => block.ident.as_str(),
        Structure::Attribute(attribute) => attribute.key.as_str(),
    }
}
