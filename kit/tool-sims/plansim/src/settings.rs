//! The settings in a `terraform` block, and its version constraints.

use hcl_edit::structure::{Attribute, Body};
use sim_common::note;

use crate::config::only;
use crate::error::{Result, fail};
use crate::expr::Scope;

/// A major, minor and patch number.
type Version = [u64; 3];

/// The oldest release of Terraform that has everything that the simulator accepts.
const OLDEST_TERRAFORM: Version = [1, 9, 0];
/// The major version of the AWS provider that `schema.txt` describes.
const AWS_PROVIDER: u64 = 6;

pub(crate) fn check(body: &Body) -> Result<()> {
    only(
        body,
        "required_version experiments required_providers{} backend{} cloud{} encryption{} provider_meta{}",
    )?;
    for name in ["experiments", "cloud", "encryption", "provider_meta"] {
        if body.has_attribute(name) || body.has_blocks(name) {
            note::ignored(format!("`{name}` in the `terraform` block"));
        }
    }

    if let Some(line) = body.get_attribute("required_version") {
        check_terraform(&Scope::default().eval(&line.value)?.to_text()?)?;
    }
    body.get_blocks("required_providers")
        .flat_map(|block| block.body.attributes())
        .try_for_each(check_provider)
}

/// A team may pin any release of Terraform 1, so only a constraint that allows none is an error.
fn check_terraform(text: &str) -> Result<()> {
    let Some(newest) = Constraint::parse(text)?.newest_of_major(1) else {
        fail!(
            Invalid,
            "`required_version = {text:?}` rules out every release of Terraform 1; use a \
             constraint such as \">= 1.9\""
        );
    };
    if newest < OLDEST_TERRAFORM {
        note::ignored(format!(
            "`required_version = {text:?}`, which Terraform 1.9 and later would reject"
        ));
    }
    Ok(())
}

fn check_provider(provider: &Attribute) -> Result<()> {
    let is_aws = provider.key.as_str() == "aws";

    for (key, value) in provider.value.as_object().into_iter().flatten() {
        let text = || Scope::default().eval(value.expr())?.to_text();
        match Scope::default().key(key)?.str() {
            "configuration_aliases" => {}
            "source" => {
                let source = text()?;
                if is_aws && !source.to_lowercase().ends_with("hashicorp/aws") {
                    note::ignored(format!(
                        "the provider's source {source:?}, and uses \"hashicorp/aws\""
                    ));
                }
            }
            "version" => {
                let version = text()?;
                let constraint = Constraint::parse(&version)?;
                if is_aws && constraint.newest_of_major(AWS_PROVIDER).is_none() {
                    note::ignored(format!(
                        "the AWS provider's constraint {version:?}, and uses version {AWS_PROVIDER}"
                    ));
                }
            }
            other => fail!(Invalid, "got `{other}`, expected `source` or `version`"),
        }
    }
    Ok(())
}

/// A version constraint such as `>= 1.9, < 2.0`. All of its conditions have to hold.
struct Constraint(Vec<Condition>);

struct Condition {
    operator: &'static str,
    version: Version,
    /// How many of the version's numbers were written.
    precision: usize,
}

impl Constraint {
    fn parse(text: &str) -> Result<Self> {
        if text.is_empty() {
            return Ok(Self(Vec::new()));
        }
        match text.split(',').map(Condition::parse).collect() {
            Some(conditions) => Ok(Self(conditions)),
            None => fail!(
                Invalid,
                "expected a version constraint such as \"~> 1.9\", got {text:?}"
            ),
        }
    }

    /// Returns the newest version with this major number that the constraint allows.
    fn newest_of_major(&self, major: u64) -> Option<Version> {
        let minors = (0..200).rev();
        let mut versions =
            minors.flat_map(|minor| (0..20).rev().map(move |patch| [major, minor, patch]));
        versions.find(|version| self.0.iter().all(|condition| condition.allows(*version)))
    }
}

impl Condition {
    fn parse(text: &str) -> Option<Self> {
        let mut operators = ["~>", ">=", "<=", "!=", ">", "<", "=", ""].into_iter();
        let (operator, rest) =
            operators.find_map(|operator| Some((operator, text.trim().strip_prefix(operator)?)))?;
        let release = rest
            .trim()
            .trim_start_matches('v')
            .split(['-', '+'])
            .next()?;
        let numbers = release.split('.').map(|number| number.parse().ok());
        let numbers: Vec<u64> = numbers.collect::<Option<_>>()?;

        Some(Self {
            operator,
            version: [0, 1, 2].map(|index| numbers.get(index).copied().unwrap_or(0)),
            precision: numbers.len().min(3),
        })
    }

    fn allows(&self, version: Version) -> bool {
        match self.operator {
            "~>" => {
                let fixed = self.precision - 1;
                version >= self.version && version[..fixed] == self.version[..fixed]
            }
            ">=" => version >= self.version,
            "<=" => version <= self.version,
            "!=" => version != self.version,
            ">" => version > self.version,
            "<" => version < self.version,
            _ => version == self.version,
        }
    }
}
