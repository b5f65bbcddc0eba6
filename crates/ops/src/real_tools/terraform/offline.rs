//! Decides which parts of a Terraform file can be used offline. Anything that isn't known to be
//! harmless is rejected, because Terraform has many ways to reach a server or start a program.

use std::ops::Range;

use super::outline::{Item, Kind, outline};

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
    Reject(String),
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
        let items = outline(text).ok_or_else(|| {
            format!("{name} uses syntax that backlings can't screen for network access")
        })?;
        let (mut backends, mut providers, mut needs_account) = (Vec::new(), Vec::new(), None);
        for item in &items {
            let describe = || {
                let line = text[..item.span.start].matches('\n').count() + 1;
                let header = text[item.span.start..].split(['{', '\n']).next();
                format!("{name}:{line}: `{}`", header.unwrap_or_default().trim())
            };
            match rule(item, item.parent.map(|index| &items[index]), modules) {
                Rule::Keep => {}
                Rule::Remove => backends.push(item.span.clone()),
                Rule::RemoveForPlanning => providers.push(item.span.clone()),
                Rule::NeedsAccount => needs_account = needs_account.or_else(|| Some(describe())),
                Rule::Reject(why) => return Err(format!("{} {why}", describe())),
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

fn rule(item: &Item<'_>, parent: Option<&Item<'_>>, modules: &[&str]) -> Rule {
    let unknown = || Rule::Reject("could reach a server or start a program".into());
    let section = match parent {
        None => None,
        Some(parent) if parent.parent.is_none() => Some(parent.name),
        Some(_) => return Rule::Keep,
    };
    match (section, item.name, &item.kind) {
        (None, "terraform" | "variable" | "locals" | "output" | "module", _) => Rule::Keep,
        (None, "moved" | "removed" | "check", _) => Rule::Keep,
        (None, "provider", _) => Rule::RemoveForPlanning,
        (None, "import", _) => Rule::NeedsAccount,
        (None, "resource" | "data" | "ephemeral", Kind::Block(labels))
        | (Some("check"), "data", Kind::Block(labels)) => {
            match (item.name, labels.first().copied().unwrap_or_default()) {
                ("resource", "terraform_data") => Rule::Keep,
                (_, kind) if !kind.starts_with("aws_") => {
                    Rule::Reject("doesn't belong to the AWS provider".into())
                }
                ("resource", _) => Rule::Keep,
                ("data", kind) if LOCAL_DATA_SOURCES.contains(&kind) => Rule::Keep,
                _ => Rule::NeedsAccount,
            }
        }
        // Terraform reports a top-level attribute itself.
        (None, _, Kind::Attribute(_)) => Rule::Keep,
        (None, ..) => Rule::Reject("is not a block type that backlings knows".into()),
        (Some("terraform"), "backend" | "cloud", Kind::Block(_)) => Rule::Remove,
        (Some("terraform"), "required_version" | "required_providers", _) => Rule::Keep,
        (Some("terraform"), ..) => unknown(),
        (Some("provider"), "alias", _) => Rule::NeedsAccount,
        (Some("module"), "source", kind) => {
            let dir = match kind {
                Kind::Attribute(source) => source.and_then(|source| source.strip_prefix("./")),
                Kind::Block(_) => None,
            };
            if dir.is_some_and(|dir| modules.contains(&dir.trim_end_matches('/'))) {
                Rule::Keep
            } else {
                Rule::Reject("is not one of this exercise's local modules".into())
            }
        }
        _ => Rule::Keep,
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
}
