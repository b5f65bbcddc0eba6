use std::collections::VecDeque;

use semver::{Version, VersionReq};
use sha2::{Digest, Sha256};

#[derive(Clone, Debug)]
pub struct Package {
    pub name: String,
    pub version: Version,
    pub checksum: Option<String>,
    /// Each entry is an index into the lock file and this package's version requirement for that
    /// dependency.
    pub dependencies: Vec<(usize, VersionReq)>,
}

#[derive(Clone, Debug)]
pub struct Range {
    pub from: Version,
    pub below: Option<Version>,
}

impl Range {
    /// Given, and called by the tests.
    pub fn contains(&self, version: &Version) -> bool {
        self.from <= *version && self.below.as_ref().is_none_or(|end| version < end)
    }
}

#[derive(Clone, Debug)]
pub struct Advisory {
    pub id: String,
    pub package: String,
    pub patched: Vec<Range>,
    pub unaffected: Vec<Range>,
    pub withdrawn: bool,
}

/// Year, month and day.
pub type Date = (u16, u8, u8);

#[derive(Clone, Debug)]
pub struct Ignore {
    pub advisory: String,
    pub package: String,
    /// Blank if it contains only whitespace.
    pub reason: String,
    pub last_day: Option<Date>,
}

/// Packages are identified by their index in the lock file, and the advisory by its ID.
#[derive(Clone, Debug, PartialEq)]
pub struct Finding {
    pub advisory: String,
    pub package: usize,
    pub path: Vec<usize>,
    pub upgrade: Option<Version>,
}

pub trait Registry {
    /// Returns all published versions of a package, in any order.
    fn versions(&self, name: &str) -> Vec<Version>;
    fn download(&self, package: &Package) -> Vec<u8>;
}

/// Given, and called by the tests: returns the checksum of a download, in lock file format.
pub fn checksum(bytes: &[u8]) -> String {
    Sha256::digest(bytes)
        .iter()
        .map(|byte| format!("{byte:02x}"))
        .collect()
}

fn affects(advisory: &Advisory, name: &str, version: &Version) -> bool {
    // Any version that isn't known to be safe is affected, even if there is no patch yet.
    let mut safe = advisory.patched.iter().chain(&advisory.unaffected);
    !advisory.withdrawn && advisory.package == name && !safe.any(|range| range.contains(version))
}

fn path(lock: &[Package], target: usize) -> Vec<usize> {
    // Breadth-first search (BFS) from the program at index 0 finds shortest paths. A nonempty path
    // marks a package as visited, which also handles cycles.
    let mut paths = vec![Vec::new(); lock.len()];
    paths[0].push(0);
    let mut queue = VecDeque::from([0]);

    while let Some(current) = queue.pop_front() {
        for &(next, _) in &lock[current].dependencies {
            if paths[next].is_empty() {
                paths[next] = [&paths[current][..], &[next]].concat();
                queue.push_back(next);
            }
        }
    }
    paths.swap_remove(target)
}

fn upgrade(
    lock: &[Package],
    target: usize,
    advisories: &[Advisory],
    registry: &dyn Registry,
) -> Option<Version> {
    let Package { name, version, .. } = &lock[target];

    // Every dependent has to accept the new version, or the vulnerable one would stay in the lock
    // file.
    let edges = lock.iter().flat_map(|package| &package.dependencies);
    let incoming: Vec<_> = edges.filter(|(index, _)| *index == target).collect();
    let is_accepted = |new: &Version| incoming.iter().all(|(_, range)| range.matches(new));

    // Don't trade one vulnerability for another.
    let is_vulnerable = |new: &Version| advisories.iter().any(|other| affects(other, name, new));

    registry
        .versions(name)
        .into_iter()
        .filter(|new| new > version && new.pre.is_empty())
        .filter(|new| is_accepted(new) && !is_vulnerable(new))
        .min()
}

pub fn audit(
    lock: &[Package],
    advisories: &[Advisory],
    ignores: &[Ignore],
    today: Date,
    registry: &dyn Registry,
) -> Vec<Finding> {
    // An exception needs a reason and an expiration date, or it would hide a finding forever.
    let is_ignored = |advisory: &Advisory| {
        ignores.iter().any(|ignore| {
            ignore.advisory == advisory.id
                && ignore.package == advisory.package
                && !ignore.reason.trim().is_empty()
                && ignore.last_day.is_some_and(|last| today <= last)
        })
    };

    let mut findings = Vec::new();
    for advisory in advisories.iter().filter(|advisory| !is_ignored(advisory)) {
        // A lock file can contain several versions of one package, so check them all.
        for (index, package) in lock.iter().enumerate() {
            if affects(advisory, &package.name, &package.version) {
                findings.push(Finding {
                    advisory: advisory.id.clone(),
                    package: index,
                    path: path(lock, index),
                    upgrade: upgrade(lock, index, advisories, registry),
                });
            }
        }
    }
    findings
}

pub fn tampered(lock: &[Package], registry: &dyn Registry) -> Vec<usize> {
    let differs = |package: &Package| {
        package
            .checksum
            .as_ref()
            .is_some_and(|locked| *locked != checksum(&registry.download(package)))
    };
    (0..lock.len()).filter(|&i| differs(&lock[i])).collect()
}

#[cfg(test)]
mod tests;
