//! Decides which parts of a Terraform file can be used offline. Anything that isn't known to be
//! harmless is rejected, because Terraform has many ways to reach a server or start a program.

use std::ops::Range;

use hcl_edit::Span as _;
use hcl_edit::structure::{Block, Body, Structure};

use super::syntax;

/// The data sources that the AWS provider computes without calling an API.
const LOCAL_DATA_SOURCES: [&str; 6] = [
    "aws_arn",
    "aws_default_tags",
    "aws_iam_policy_document",
    "aws_partition",
    "aws_region",
    "aws_service_principal",
];

/// The copies of a file that Terraform may see. Both keep the original's line numbers.
pub(super) struct OfflineFile {
    /// The file without its backend. Validation doesn't configure providers.
    pub(super) for_validation: String,
    /// The file without its backend and its provider configurations.
    pub(super) for_planning: String,
    /// The first thing in the file that a plan needs an AWS account for, with its location.
    pub(super) needs_account: Option<String>,
}

/// What to do with a block or an attribute.
enum Rule {
    Keep,
    Remove,
    RemoveForPlanning,
    NeedsAccount,
    Reject(&'static str),
}

impl OfflineFile {
    /// Screens a file that may call the local modules in the directories `modules`. Returns `None`
    /// if Terraform only reads it as data. The error says why the file is rejected.
    pub(super) fn new(name: &str, text: &str, modules: &[&str]) -> Result<Option<Self>, String> {
        if is_other_format(name) {
            return Err(format!(
                "{name} has a format that backlings can't screen for network access"
            ));
        }

        if !name.ends_with(".tf") {
            return Ok(None);
        }

        let body = syntax::parse(text).map_err(|why| unscreenable(name, &why))?;

        let mut backends = Vec::new();
        let mut providers = Vec::new();
        let mut needs_account = None;
        for (item, rule) in rules(&body, modules) {
            let Some(span) = item.span() else {
                return Err(unscreenable(name, "an item has no position"));
            };

            match rule {
                Rule::Keep => {}
                Rule::Remove => backends.push(span),
                Rule::RemoveForPlanning => providers.push(span),
                Rule::NeedsAccount => {
                    needs_account.get_or_insert_with(|| describe(name, text, span.start));
                }
                Rule::Reject(why) => {
                    return Err(format!("{} {why}", describe(name, text, span.start)));
                }
            }
        }

        let for_validation = blank(text, &backends);
        Ok(Some(Self {
            for_planning: blank(&for_validation, &providers),
            for_validation,
            needs_account,
        }))
    }
}

fn unscreenable(name: &str, why: &str) -> String {
    format!("{name} uses syntax that backlings can't screen for network access ({why})")
}

/// Returns the location and the first line of the item at the offset `start`.
fn describe(name: &str, text: &str, start: usize) -> String {
    let line = text[..start].matches('\n').count() + 1;
    let header = text[start..].split(['{', '\n']).next().unwrap_or_default();

    format!("{name}:{line}: `{}`", header.trim())
}

/// Returns whether Terraform or OpenTofu would load a file that isn't a `.tf` file or variables,
/// such as `main.tf.json`, `main.tofu` or `main.tftest.hcl`.
fn is_other_format(name: &str) -> bool {
    let stem = name.strip_suffix(".json").or(name.strip_suffix(".hcl"));
    match stem.unwrap_or(name).rsplit_once('.') {
        Some((_, "tf")) => stem.is_some(),
        Some((_, "tfvars" | "tftpl")) | None => false,
        Some((_, kind)) => kind.starts_with("tf") || kind.starts_with("tofu"),
    }
}

/// Returns the rule for each top-level item and each of its direct children, in source order.
/// Anything deeper is kept.
fn rules<'a>(body: &'a Body, modules: &[&str]) -> Vec<(&'a Structure, Rule)> {
    let mut rules = Vec::new();
    for item in body {
        rules.push((item, top_level_rule(item)));

        if let Structure::Block(block) = item {
            for child in &block.body {
                rules.push((child, nested_rule(block.ident.as_str(), child, modules)));
            }
        }
    }

    rules
}

fn top_level_rule(item: &Structure) -> Rule {
    match (name_of(item), item) {
        ("terraform" | "variable" | "locals" | "output" | "module", _) => Rule::Keep,
        ("moved" | "removed" | "check", _) => Rule::Keep,
        ("provider", _) => Rule::RemoveForPlanning,
        ("import", _) => Rule::NeedsAccount,
        ("resource" | "data" | "ephemeral", Structure::Block(block)) => resource_rule(block),
        // Terraform reports a top-level attribute itself.
        (_, Structure::Attribute(_)) => Rule::Keep,
        (_, Structure::Block(_)) => Rule::Reject("is not a block type that backlings knows"),
    }
}

/// Returns the rule for an item in a top-level block of the type `parent`.
fn nested_rule(parent: &str, item: &Structure, modules: &[&str]) -> Rule {
    match (parent, name_of(item), item) {
        ("check", "data", Structure::Block(block)) => resource_rule(block),
        ("terraform", "backend" | "cloud", Structure::Block(_)) => Rule::Remove,
        ("terraform", "required_version" | "required_providers", _) => Rule::Keep,
        ("terraform", ..) => Rule::Reject("could reach a server or start a program"),
        ("provider", "alias", _) => Rule::NeedsAccount,
        ("module", "source", _) => match local_module_dir(item) {
            Some(dir) if modules.contains(&dir) => Rule::Keep,
            _ => Rule::Reject("is not one of this exercise's local modules"),
        },
        _ => Rule::Keep,
    }
}

/// Returns the rule for a `resource`, `data` or `ephemeral` block.
fn resource_rule(block: &Block) -> Rule {
    let resource_type = block.labels.first().map_or("", |label| label.as_str());

    match block.ident.as_str() {
        "resource" if resource_type == "terraform_data" => Rule::Keep,
        _ if !resource_type.starts_with("aws_") => {
            Rule::Reject("doesn't belong to the AWS provider")
        }
        "resource" => Rule::Keep,
        "data" if LOCAL_DATA_SOURCES.contains(&resource_type) => Rule::Keep,
        _ => Rule::NeedsAccount,
    }
}

/// Returns the directory in an attribute such as `source = "./network"`.
fn local_module_dir(source: &Structure) -> Option<&str> {
    let path = source.as_attribute()?.value.as_str()?;

    Some(path.strip_prefix("./")?.trim_end_matches('/'))
}

/// Returns a block's type or an attribute's name.
fn name_of(item: &Structure) -> &str {
    match item {
        Structure::Block(block) => block.ident.as_str(),
        Structure::Attribute(attribute) => attribute.key.as_str(),
    }
}

/// Replaces the text in `spans` with spaces, keeping every offset and line number.
fn blank(text: &str, spans: &[Range<usize>]) -> String {
    let mut bytes = text.as_bytes().to_vec();
    for span in spans {
        for byte in bytes[span.clone()].iter_mut().filter(|it| **it != b'\n') {
            *byte = b' ';
        }
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn configuration_in_other_formats_is_rejected() {
        let screen = |name| OfflineFile::new(name, "", &[]).map(|file| file.is_some());
        for name in [
            "main.tf.json",
            "main.tofu",
            "main.tofu.json",
            "main.tftest.hcl",
            "main.tofutest.json",
            "main.tfquery.hcl",
            "terraform.tfstate",
        ] {
            assert!(screen(name).is_err(), "{name}");
        }
        for name in ["dev.tfvars", "dev.tfvars.json", "policy.json", "init.tftpl"] {
            assert_eq!(screen(name), Ok(false), "{name}");
        }
        assert_eq!(screen("main.tf"), Ok(true));
    }

    #[test]
    fn removed_blocks_leave_the_rest_of_the_file_in_place() {
        let text = "terraform {\n  cloud { a = \"é\" } # b\n}\nprovider aws {\n}\n\
                    module c { source = \"./d/\" }\n";
        let file = OfflineFile::new("main.tf", text, &["d"]).unwrap().unwrap();

        let lines: Vec<&str> = file.for_planning.lines().map(str::trim).collect();
        let module = "module c { source = \"./d/\" }";
        assert_eq!(lines, ["terraform {", "# b", "}", "", "", module]);
        assert!(file.for_validation.contains("provider aws {\n}\n"));
    }
}
