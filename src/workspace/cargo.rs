//! The generated part of a workspace: what cargo, rust-analyzer, VS Code and git need to just work.
//!
//! Each dependency group is a package of its own, so that `cargo test --test NAME` builds no more than that exercise needs.
//!
//! cargo does nothing in a workspace of which one package needs a crate that is neither on the machine nor to be had. So the
//! groups that need a registry have a workspace of their own in `.backlings/apart`, and in the learner's there is, for each of
//! their exercises, a test that calls cargo there. Once a judgement has shown that a group's crates are on this machine, its
//! package joins the learner's workspace, for rust-analyzer; git knows nothing of that, as another machine may lack them.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::{fs, io};

use super::Workspace;
use super::files::write;
use crate::track::{Bundle, Exercise, Group, Track};

const MANIFEST: &str = r#"# Made by backlings, so that `cargo test --test NAME` and rust-analyzer work on the exercises.
[workspace]
resolver = "3"
members = [".backlings/packages/*"]
exclude = [".backlings/kit"]

# As backlings compiles: without debug information.
[profile.dev]
debug = 0
"#;

const SETTINGS: &str = r#"{
    "rust-analyzer.check.workspace": false,
    "rust-analyzer.check.allTargets": true,
    "rust-analyzer.cargo.targetDir": true,
    "rust-analyzer.diagnostics.disabled": ["unused_variables", "unused_mut"],
    "files.watcherExclude": { "**/.backlings/**": true, "**/target/**": true },
    "search.exclude": { "**/.backlings/**": true }
}
"#;

/// For cargo on the workspace's clones. The kit belongs to them, whatever the `.gitignore` above says.
const OWN_IGNORED: &str = "!/kit\n";

const IGNORED: &str = "/target\n/.backlings/cache\n/.backlings/kit\n/.backlings/lock\n";

impl Workspace {
    /// The generated files that do not depend on a group, by their path from the root.
    pub(super) fn scaffold() -> [(&'static str, &'static str); 3] {
        [
            ("Cargo.toml", MANIFEST),
            (".vscode/settings.json", SETTINGS),
            (".gitignore", IGNORED),
        ]
    }

    /// Lays out the track's kit.
    pub(super) fn lay_kit(&self, track: &Track) -> Result<(), anyhow::Error> {
        crate::judge::lay_kit(track.bundle(), &self.state().join("kit"))
    }

    /// Makes what cargo needs for every group. Packages that have joined leave again: a newer track may want crates that are not
    /// on this machine.
    pub(super) fn lay_packages(&self, track: &Track) -> Result<(), anyhow::Error> {
        let (apart, here): (Vec<&Group>, Vec<&Group>) = track
            .groups()
            .iter()
            .filter(|group| exercises(track, group).next().is_some())
            .partition(|group| needs_registry(track.bundle(), group));
        // Written last: while it is missing, all this is to be done again.
        let _ = fs::remove_file(self.own_ignored());
        let _ = fs::remove_dir_all(self.state().join(PACKAGES));
        let _ = fs::remove_dir_all(self.state().join(APART));
        for group in here {
            self.lay_package(track, group, PACKAGES)?;
        }
        let mut ignored = OWN_IGNORED.to_string();
        if !apart.is_empty() {
            self.lay_apart(track, &apart)?;
            for (name, _) in apart.iter().flat_map(|group| packages(track, group)) {
                let _ = writeln!(ignored, "/{PACKAGES}/{name}");
            }
        }
        Ok(write(&self.own_ignored(), ignored.as_bytes())?)
    }

    fn own_ignored(&self) -> PathBuf {
        self.state().join(".gitignore")
    }

    /// The workspace of the groups that need a registry, and the tests that lead there.
    fn lay_apart(&self, track: &Track, groups: &[&Group]) -> Result<(), anyhow::Error> {
        let packages: Vec<_> = groups
            .iter()
            .flat_map(|group| packages(track, group))
            .collect();
        let names: Vec<&String> = packages.iter().map(|(name, _)| name).collect();
        let manifest = format!(
            "# Made by backlings: exercises whose crates come from a registry.\n[workspace]\nresolver = \"3\"\nmembers = {names:?}\n\n[profile.dev]\ndebug = 0\n"
        );
        let apart = self.state().join(APART);
        write(&apart.join("Cargo.toml"), manifest.as_bytes())?;
        if let Ok(lock) = track.bundle().read(GROUPS_LOCK) {
            write(&apart.join("Cargo.lock"), &lock)?;
        }
        let there = self.state().join(PACKAGES).join(APART);
        let mut manifest = String::from(
            "# Made by backlings: the way to the exercises in `.backlings/apart`.\n[package]\nname = \"exercises-apart\"\nversion = \"0.0.0\"\nedition = \"2024\"\npublish = false\nautotests = false\n",
        );
        for group in groups {
            self.lay_package(track, group, APART)?;
        }
        for (name, exercises) in &packages {
            let source = format!("{name}.rs");
            let text = include_str!("apart.rs.txt").replace("GROUP_NAME", name);
            write(&there.join(&source), text.as_bytes())?;
            for exercise in exercises {
                let _ = write!(
                    manifest,
                    "\n[[test]]\nname = \"{}\"\npath = \"{source}\"\nharness = false\n",
                    exercise.name
                );
            }
        }
        Ok(write(&there.join("Cargo.toml"), manifest.as_bytes())?)
    }

    /// Takes a group whose crates are on this machine into the learner's workspace, for rust-analyzer.
    ///
    /// # Errors
    /// When the track lacks the group, or the workspace cannot be written.
    pub fn activate(&self, track: &Track, group: &Group) -> Result<(), anyhow::Error> {
        if self.is_newer_than(track) {
            return Ok(());
        }
        if !self.own_ignored().is_file() {
            // Made by a version that had no workspace apart.
            self.lay_packages(track)?;
        }
        let joined = |name: &String| {
            self.state()
                .join(PACKAGES)
                .join(name)
                .join("Cargo.toml")
                .is_file()
        };
        if !needs_registry(track.bundle(), group) || packages(track, group).keys().all(joined) {
            return Ok(());
        }
        // cargo drops what is not used from a lock file, so each new group needs the whole of it again.
        let lock = track.bundle().read(GROUPS_LOCK)?;
        write(&self.root.join("Cargo.lock"), &lock)?;
        self.lay_package(track, group, PACKAGES)
    }

    /// Has the packages that have joined take the kit from another folder. cargo tells such crates apart by their paths, so only then
    /// does it use what was built from there.
    ///
    /// # Errors
    /// When the folder or the workspace cannot be written.
    pub(crate) fn share_kit(&self, track: &Track, kit: &Path) -> Result<(), anyhow::Error> {
        crate::judge::lay_kit(track.bundle(), kit)?;
        let kit = std::path::absolute(kit)?;
        for package in fs::read_dir(self.state().join(PACKAGES))? {
            let file = package?.path().join("Cargo.toml");
            let mut manifest: toml::Table = fs::read_to_string(&file)?.parse()?;
            let dependencies = manifest
                .get_mut("dependencies")
                .and_then(toml::Value::as_table_mut);
            for (_, dependency) in dependencies.into_iter().flatten() {
                if let Some(toml::Value::String(path)) = dependency.get_mut("path")
                    && let Some(name) = path.strip_prefix(KIT)
                {
                    *path = kit.join(name).display().to_string();
                }
            }
            write(&file, manifest.to_string().as_bytes())?;
        }
        Ok(())
    }

    /// Makes a group's packages in a folder of ours.
    fn lay_package(&self, track: &Track, group: &Group, home: &str) -> Result<(), anyhow::Error> {
        for (name, exercises) in packages(track, group) {
            let dir = self.state().join(home).join(&name);
            // cargo runs tests in their package's folder.
            for file in &exercises[0].data {
                let bytes = track.bundle().file(&exercises[0].dir(), file)?.bytes;
                write(&dir.join(file), &bytes)?;
            }
            let manifest = package_manifest(track, group, &name, &exercises)?;
            write(&dir.join("Cargo.toml"), manifest.as_bytes())?;
        }
        Ok(())
    }
}

/// The packages of the learner's workspace.
const PACKAGES: &str = "packages";
/// The workspace of the groups that need a registry; and, among the packages, the one that leads there.
const APART: &str = "apart";
/// The kit, as seen from a package.
const KIT: &str = "../../kit/";
/// What the versions of a registry's crates are.
const GROUPS_LOCK: &str = "kit/groups/Cargo.lock";

fn exercises<'t>(track: &'t Track, group: &'t Group) -> impl Iterator<Item = &'t Exercise> {
    track
        .exercises()
        .iter()
        .filter(|exercise| track.group(exercise).name == group.name)
}

/// The package of an exercise, without `exercises-`: that of its group, or one of its own if it has features or data.
pub fn package_of(track: &Track, exercise: &Exercise) -> String {
    let group = &track.group(exercise).name;
    match exercise.features.is_empty() && exercise.data.is_empty() {
        true => group.clone(),
        false => format!("{group}-{}", exercise.name),
    }
}

/// The table of a manifest that turns an exercise's features on; empty without any.
pub fn features_of(exercise: &Exercise) -> String {
    let mut text = String::new();
    let features = &exercise.features;
    if !features.is_empty() {
        let _ = writeln!(text, "[features]\ndefault = {features:?}");
        text.extend(features.iter().map(|feature| format!("{feature:?} = []\n")));
    }
    text
}

fn packages<'t>(track: &'t Track, group: &'t Group) -> BTreeMap<String, Vec<&'t Exercise>> {
    let mut packages: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for exercise in exercises(track, group) {
        packages
            .entry(package_of(track, exercise))
            .or_default()
            .push(exercise);
    }
    packages
}

/// A group with a lock file of its own needs no other crates than the kit's.
fn needs_registry(bundle: &Bundle, group: &Group) -> bool {
    !group.crates.is_empty() && !bundle.contains(&format!("kit/groups/{}/Cargo.lock", group.name))
}

fn package_manifest(
    track: &Track,
    group: &Group,
    name: &str,
    exercises: &[&Exercise],
) -> Result<String, anyhow::Error> {
    let mut text = format!(
        "# Made by backlings: the exercises that use {}.\n[package]\nname = \"exercises-{name}\"\nversion = \"0.0.0\"\nedition = \"2024\"\npublish = false\nautotests = false\n\n",
        group.about.replace(['\r', '\n'], " ")
    );
    for exercise in exercises {
        let _ = write!(
            text,
            "[[test]]\nname = \"{}\"\npath = \"../../../{}\"\n\n",
            exercise.name,
            exercise.root_path()
        );
    }
    text.push_str(&features_of(exercises[0]));
    text.push_str("[lints.rust]\n");
    for lint in track.allowed_lints() {
        let _ = writeln!(text, "{lint} = \"allow\"");
    }
    if !group.crates.is_empty() {
        text.push_str("\n[dependencies]\n");
        text.push_str(&dependencies(track.bundle(), group)?);
    }
    Ok(text)
}

/// The group's own dependencies, with the kit's paths as seen from the package.
fn dependencies(bundle: &Bundle, group: &Group) -> Result<String, anyhow::Error> {
    let path = format!("kit/groups/{}/Cargo.toml", group.name);
    let manifest: toml::Table = toml::from_str(&bundle.text(&path)?).map_err(|error| {
        io::Error::other(format!("{}: {}", bundle.describe(&path), error.message()))
    })?;
    let mut text = String::new();
    for (name, dependency) in manifest
        .get("dependencies")
        .and_then(toml::Value::as_table)
        .into_iter()
        .flatten()
    {
        let mut dependency = dependency.clone();
        if let Some(path) = dependency.get_mut("path") {
            let seen = path.as_str().unwrap_or_default().replacen("../../", KIT, 1);
            *path = toml::Value::String(seen);
        }
        let _ = writeln!(text, "{name} = {dependency}");
    }
    Ok(text)
}
