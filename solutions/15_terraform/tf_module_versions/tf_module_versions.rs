mod model;

use model::{
    InvalidConstraint, Lock, Module, Registry, Release, Requirement, SelectError, Tampered,
};
use semver::Version;
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;

/// Major, minor and patch.
const VERSION_PARTS: usize = 3;

enum Operator {
    Equal,
    NotEqual,
    Greater,
    AtLeast,
    Less,
    AtMost,
    /// `~> 1.2`
    SameMajor,
    /// `~> 1.2.0`
    SameMinor,
}

impl Operator {
    fn holds(&self, version: &Version, bound: &Version) -> bool {
        let same_major = version.major == bound.major;
        let same_minor = same_major && version.minor == bound.minor;
        match self {
            Operator::Equal => version == bound,
            Operator::NotEqual => version != bound,
            Operator::Greater => version > bound,
            Operator::AtLeast => version >= bound,
            Operator::Less => version < bound,
            Operator::AtMost => version <= bound,
            Operator::SameMajor => version >= bound && same_major,
            Operator::SameMinor => version >= bound && same_minor,
        }
    }
}

fn parse_condition(text: &str) -> Option<(Operator, Version)> {
    let (symbol, version) = text.split_at(text.find(|c: char| c.is_ascii_digit())?);
    let version = version.trim_end();
    // A prerelease suffix can contain dots, so cap the count. `Version::parse` rejects a suffix
    // after fewer than three numbers.
    let numbers = version.split('.').count().min(VERSION_PARTS);
    let operator = match (symbol.trim(), numbers) {
        ("" | "=", _) => Operator::Equal,
        ("!=", _) => Operator::NotEqual,
        (">", _) => Operator::Greater,
        (">=", _) => Operator::AtLeast,
        ("<", _) => Operator::Less,
        ("<=", _) => Operator::AtMost,
        ("~>", 2) => Operator::SameMajor,
        ("~>", 3) => Operator::SameMinor,
        _ => return None,
    };

    // `Version` needs all three numbers, so fill in the missing ones with zeros.
    let padding = ".0".repeat(VERSION_PARTS - numbers);
    let version = Version::parse(&format!("{version}{padding}")).ok()?;
    // `Version::parse` accepts build metadata, such as `+linux`, but a constraint can't have any.
    version.build.is_empty().then_some((operator, version))
}

pub struct Constraint {
    conditions: Vec<(Operator, Version)>,
}

impl Constraint {
    pub fn parse(text: &str) -> Result<Constraint, InvalidConstraint> {
        let conditions: Option<_> = text.split(',').map(parse_condition).collect();
        Ok(Constraint {
            conditions: conditions.ok_or(InvalidConstraint)?,
        })
    }

    pub fn allows(&self, version: &Version) -> bool {
        // A prerelease is opt-in, so a range alone never selects one. Finding any `=` is enough
        // here, because the check below requires it to name this exact version.
        let is_pinned = self
            .conditions
            .iter()
            .any(|(operator, _)| matches!(operator, Operator::Equal));
        if !version.pre.is_empty() && !is_pinned {
            return false;
        }

        self.conditions
            .iter()
            .all(|(operator, bound)| operator.holds(version, bound))
    }
}

pub fn select(
    root: &Module,
    registry: &Registry,
    lock: &Lock,
    upgrade: bool,
) -> Result<Lock, SelectError> {
    // All modules share one version of each provider, so collect the whole tree's requirements
    // first.
    let mut required: BTreeMap<String, Vec<Requirement>> = BTreeMap::new();
    let mut modules = vec![root];
    while let Some(module) = modules.pop() {
        for (provider, constraint) in &module.providers {
            required
                .entry(provider.clone())
                .or_default()
                .push(Requirement {
                    module: module.name.clone(),
                    constraint: constraint.clone(),
                });
        }
        modules.extend(&module.children);
    }

    let mut selected = Lock::new();
    for (provider, requirements) in required {
        // A locked version stays, so a new release can't change a run until someone upgrades.
        let locked = if upgrade { None } else { lock.get(&provider) };
        let release = match locked {
            Some(locked) if combine(&requirements).allows(&locked.version) => locked,
            Some(_) => return Err(SelectError::Locked { provider }),
            None => match newest(&registry[&provider], &requirements) {
                Some(release) => release,
                None => {
                    let requirements = minimal_conflict(&registry[&provider], requirements);
                    return Err(SelectError::Conflict {
                        provider,
                        requirements,
                    });
                }
            },
        };
        selected.insert(provider, release.clone());
    }
    Ok(selected)
}

fn combine(requirements: &[Requirement]) -> Constraint {
    let mut conditions = Vec::new();
    for requirement in requirements {
        let parsed = Constraint::parse(&requirement.constraint).expect("constraints are valid");
        conditions.extend(parsed.conditions);
    }
    Constraint { conditions }
}

fn newest<'a>(releases: &'a [Release], requirements: &[Requirement]) -> Option<&'a Release> {
    let constraint = combine(requirements);
    releases
        .iter()
        .filter(|release| constraint.allows(&release.version))
        .max_by_key(|release| &release.version)
}

fn minimal_conflict(releases: &[Release], mut requirements: Vec<Requirement>) -> Vec<Requirement> {
    // Sort, so that the result doesn't depend on the order of the modules.
    requirements.sort();

    // Drop any requirement that the conflict doesn't need. Start over each time, because dropping
    // an exact version can rule out a prerelease, which can make another requirement unnecessary.
    while let Some(smaller) = smaller_conflict(releases, &requirements) {
        requirements = smaller;
    }
    requirements
}

/// Returns the requirements without the first one that the conflict doesn't need, if there is one.
fn smaller_conflict(
    releases: &[Release],
    requirements: &[Requirement],
) -> Option<Vec<Requirement>> {
    for index in 0..requirements.len() {
        let mut rest = requirements.to_vec();
        rest.remove(index);
        if newest(releases, &rest).is_none() {
            return Some(rest);
        }
    }
    None
}

pub fn verify_package(package: &[u8], entry: &Release) -> Result<(), Tampered> {
    let digest: String = Sha256::digest(package)
        .iter()
        .map(|byte| format!("{byte:02x}"))
        .collect();

    if entry.hashes.contains(&digest) {
        Ok(())
    } else {
        Err(Tampered)
    }
}

#[cfg(test)]
mod tests;
