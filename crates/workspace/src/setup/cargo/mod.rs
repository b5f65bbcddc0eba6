//! The generated cargo packages that make `cargo test --test NAME` and rust-analyzer work in a
//! workspace.
//!
//! rust-analyzer only finds a file's cargo target if the target's path has no `..` in it. The
//! exercises that need no registry therefore form one package, `exercises/Cargo.toml`, whose
//! relative paths survive moving and cloning the workspace.
//!
//! cargo can't build anything in a workspace if one member's dependencies are unavailable. The
//! dependency groups that need a registry therefore have their own *registry workspace* in
//! `.backlings/apart`, and each of their exercises has a forwarding test that runs cargo there.
//! Once the judge has built a group, its package *joins* the learner's workspace. Joined packages
//! use absolute paths and are ignored by git, because another machine may not have their crates.

mod kit_crates;
mod lock_file;
pub(super) mod packages;
pub(super) mod parent_workspace;
mod repair;

use std::collections::HashSet;
use std::fmt::Write as _;
use std::fs;
use std::path::{Component, Path, PathBuf};

use backlings_base::fs_util::{entries, move_to, replace};
use backlings_base::paths;
use backlings_course::{Course, Exercise, File, Group};
use backlings_progress::is_conflict_marker;

use super::config_files::add_exercises_member;
use crate::Workspace;
use crate::files::{self, Contents};
use packages::{GENERATED, LOCAL, Package, header, lists, needs_registry, packages};

/// The directory of the workspace members other than `exercises`.
const PACKAGES: &str = "packages";

/// The name of both the cargo workspace for groups that need a registry and the package of
/// forwarding tests.
const REGISTRY_WORKSPACE: &str = "apart";

/// The `exercises` directory, relative to a package in [`PACKAGES`] or [`REGISTRY_WORKSPACE`].
const RELATIVE_EXERCISES: &str = "../../../exercises";

/// The installed kit, relative to `exercises`.
const KIT_FROM_EXERCISES: &str = "../.backlings/kit";

/// The installed kit, relative to a package in [`PACKAGES`] or [`REGISTRY_WORKSPACE`].
const KIT_FROM_PACKAGE: &str = "../../kit";

/// The manifest of the exercises that need no registry, relative to the workspace root.
const LOCAL_MANIFEST: &str = "exercises/Cargo.toml";

/// The lock file for all registry crates.
const GROUPS_LOCK: &str = "kit/groups/Cargo.lock";

/// Overrides the root `.gitignore`, which excludes the kit. A workspace that has this rule keeps it, or
/// its clones would get only the part of the kit that Git already tracks.
const TRACK_KIT: &str = "!/kit";

/// An empty library, because cargo rejects both a package that has no targets and a `members` glob
/// that matches nothing.
const PLACEHOLDER: &str = "packages/empty.rs";

/// What happens to the existing packages when the packages are written again.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum OldPackages {
    /// They gain the new exercises, and those that have joined stay in the learner's workspace.
    Keep,
    /// They are removed first, because a newer course may need crates that aren't on this machine.
    Remove,
}

/// The cargo packages of a workspace, and the kit that they depend on.
pub struct CargoPackages<'a> {
    workspace: &'a Workspace,
    course: &'a Course,
}

impl<'a> CargoPackages<'a> {
    pub fn new(workspace: &'a Workspace, course: &'a Course) -> Self {
        Self { workspace, course }
    }

    /// Installs the course's kit in the workspace.
    pub(super) fn install_kit(&self) -> anyhow::Result<()> {
        backlings_judge::install_kit(self.course.bundle(), &self.workspace.state().join("kit"))
    }

    /// Installs the kit in a clone of the workspace, because Git ignores it.
    pub(crate) fn restore_kit(&self) -> anyhow::Result<()> {
        let workspace = self.workspace;
        let is_missing =
            files::layout(workspace).has_cargo() && !workspace.state().join("kit").exists();
        if is_missing && !files::is_newer_than(workspace, self.course) {
            log::info!("installing the kit, because it is missing");
            self.install_kit()?;
        }
        Ok(())
    }

    fn packages(&self) -> Vec<Package<'a>> {
        packages(self.course, |exercise| {
            files::has_base_copy(self.workspace, exercise, exercise.root_file())
        })
    }

    /// Writes all packages. Returns notes about the files that were saved.
    pub(super) fn write_packages(&self, old_packages: OldPackages) -> anyhow::Result<Vec<String>> {
        let workspace = self.workspace;
        let (registry_packages, offline_packages): (Vec<_>, Vec<_>) = self
            .packages()
            .into_iter()
            .partition(|package| package.needs_registry);

        let old_gitignore = fs::read_to_string(self.state_gitignore()).unwrap_or_default();
        let mut gitignore = String::new();
        if old_gitignore.contains(TRACK_KIT) {
            let _ = writeln!(gitignore, "{TRACK_KIT}");
        }

        // This file is written last, so its absence means that the packages are incomplete.
        let _ = fs::remove_file(self.state_gitignore());
        if old_packages == OldPackages::Remove {
            let _ = fs::remove_dir_all(workspace.state().join(PACKAGES));
            let _ = fs::remove_dir_all(workspace.state().join(REGISTRY_WORKSPACE));
        }
        write_changed(&workspace.state().join(PLACEHOLDER), b"")?;

        let mut notes = Vec::new();
        for package in &offline_packages {
            if package.name == LOCAL {
                notes = self.write_local_package(package)?;
            } else {
                self.write_package(package, PACKAGES, RELATIVE_EXERCISES)?;
            }
        }

        if !registry_packages.is_empty() {
            self.write_registry_workspace(&registry_packages)?;
            self.write_forwarding_tests(&registry_packages)?;
            for package in &registry_packages {
                let _ = writeln!(gitignore, "/{PACKAGES}/{}", package.name);
            }
        }

        if registry_packages.iter().any(|it| self.is_outdated(it)) {
            self.write_joined(&[])?;
        }
        self.write_launcher(offline_packages.iter().chain(&registry_packages))?;
        replace(&self.state_gitignore(), gitignore.as_bytes())?;
        Ok(notes)
    }

    /// Returns whether a package has joined, but lacks one of its exercises.
    fn is_outdated(&self, package: &Package<'_>) -> bool {
        let manifest = fs::read_to_string(self.manifest_path(PACKAGES, &package.name));
        manifest.is_ok_and(|text| !package.exercises.iter().all(|it| lists(&text, it)))
    }

    fn manifest_path(&self, parent: &str, package: &str) -> PathBuf {
        let dir = self.workspace.state().join(parent).join(package);
        dir.join("Cargo.toml")
    }

    /// Writes the workspace's only binary, which is what `cargo run` starts.
    fn write_launcher<'p>(
        &self,
        packages: impl Iterator<Item = &'p Package<'p>>,
    ) -> std::io::Result<()> {
        let dir = self.workspace.state().join(PACKAGES).join("launcher");
        let target = "[[bin]]\nname = \"start-backlings\"\npath = \"main.rs\"\ntest = false\n";
        let mut manifest = header("launcher") + target;
        if files::layout(self.workspace).is_on_demand() {
            // rust-analyzer only looks for a new package when a manifest that it knows has changed.
            manifest.push_str("\n# The packages of the installed exercises:\n");
            manifest.extend(packages.map(|package| format!("# {}\n", package.name)));
        }

        let source = include_str!("../../templates/launcher.rs.txt");
        write_changed(&dir.join("main.rs"), source)?;
        write_changed(&dir.join("Cargo.toml"), manifest)
    }

    fn state_gitignore(&self) -> PathBuf {
        self.workspace.state().join(".gitignore")
    }

    /// Writes `exercises/Cargo.toml`, and adds it to the cargo workspace. Returns notes about the files
    /// that were saved.
    fn write_local_package(&self, package: &Package<'_>) -> anyhow::Result<Vec<String>> {
        let workspace = self.workspace;
        let mut manifest = package.manifest(self.course, ".", KIT_FROM_EXERCISES)?;
        if package.exercises.is_empty() {
            let _ = write!(
                manifest,
                "\n[lib]\npath = \"../.backlings/{PLACEHOLDER}\"\n"
            );
        }

        let path = local_manifest(workspace);
        let mut notes = Vec::new();
        // Earlier releases had no manifest here, so one that we didn't generate is the learner's.
        let current_text = Contents::of(&path).text();
        let is_learners = current_text.is_some_and(|text| !text.contains(GENERATED));
        if is_learners {
            let was_renamed = move_to(&path, &path.with_extension("toml.orig"))?;
            if was_renamed {
                let name = paths::shown(LOCAL_MANIFEST);
                notes.push(format!("Your {name} was renamed to {name}.orig"));
            }
        }

        notes.extend(write_manifest(workspace, &path, manifest)?);
        notes.extend(add_exercises_member(workspace)?);
        Ok(notes)
    }

    /// Writes a package into `.backlings/{parent}`. Its manifest refers to the `exercises`
    /// directory by the given path.
    fn write_package(
        &self,
        package: &Package<'_>,
        parent: &str,
        exercises: &str,
    ) -> anyhow::Result<()> {
        let course = self.course;
        let dir = self.workspace.state().join(parent).join(&package.name);

        // Copy the data files, because cargo runs tests in their package's directory.
        for exercise in &package.exercises {
            for file in &exercise.data {
                let bytes = course.bundle().file(&exercise.dir(), file)?.bytes;
                write_changed(&dir.join(file), &bytes)?;
            }
        }

        let manifest = package.manifest(course, exercises, KIT_FROM_PACKAGE)?;
        Ok(write_changed(&dir.join("Cargo.toml"), manifest.as_bytes())?)
    }

    fn write_registry_workspace(&self, packages: &[Package<'_>]) -> anyhow::Result<()> {
        let names: Vec<&String> = packages.iter().map(|package| &package.name).collect();
        let profile = include_str!("../../templates/profile.toml.txt");
        let manifest =
            format!("{GENERATED}\n[workspace]\nresolver = \"3\"\nmembers = {names:?}\n\n{profile}");
        let dir = self.workspace.state().join(REGISTRY_WORKSPACE);
        replace(&dir.join("Cargo.toml"), manifest.as_bytes())?;
        if let Ok(lock) = self.course.bundle().read(GROUPS_LOCK) {
            replace(&dir.join("Cargo.lock"), &lock)?;
        }
        packages.iter().try_for_each(|package| {
            self.write_package(package, REGISTRY_WORKSPACE, RELATIVE_EXERCISES)
        })
    }

    /// Writes the forwarding tests. Each gets its own source file, because cargo warns about a file
    /// that several targets share.
    fn write_forwarding_tests(&self, packages: &[Package<'_>]) -> anyhow::Result<()> {
        let dir = self.forwarding_dir();
        // A file watcher can miss a file in a newly created directory, so create the record's
        // directory up front.
        let gitignore = self.joined_record().with_file_name(".gitignore");
        write_changed(&gitignore, b"/Cargo.toml\n")?;

        let mut manifest = header(REGISTRY_WORKSPACE);
        for package in packages {
            let source = include_str!("../../templates/forward_test.rs.txt")
                .replace("GROUP_NAME", &package.name);
            for Exercise { name, .. } in &package.exercises {
                write_changed(&dir.join(format!("forward/{name}.rs")), source.as_bytes())?;
                let _ = write!(
                    manifest,
                    "[[test]]\nname = \"{name}\"\npath = \"forward/{name}.rs\"\nharness = false\n\n"
                );
            }
        }
        Ok(write_changed(&dir.join("Cargo.toml"), manifest.as_bytes())?)
    }

    /// Adds a dependency group to the learner's cargo workspace, so that rust-analyzer sees it. Its
    /// crates must already be on this machine. Returns notes about the files that were saved.
    ///
    /// # Errors
    /// Fails if the group's files are missing from the course, or the workspace isn't writable.
    pub fn activate(&self, group: &Group) -> anyhow::Result<Vec<String>> {
        let workspace = self.workspace;
        let course = self.course;

        let mut notes = Vec::new();
        if !files::layout(workspace).has_cargo() || files::is_newer_than(workspace, course) {
            return Ok(notes);
        }
        if !self.state_gitignore().is_file() {
            // The first release had no `.backlings/apart`.
            notes = self.write_packages(OldPackages::Remove)?;
        }

        let in_group = |exercise: &Exercise| course.group(exercise).name == group.name;
        let first_member = course.exercises().iter().find(|it| in_group(it));
        let uses_registry = first_member.is_some_and(|it| needs_registry(course, it));
        if !uses_registry {
            return Ok(notes);
        }

        let mut new_packages = self.packages();
        new_packages.retain(|package| {
            package.needs_registry && in_group(package.exercises[0]) && !self.has_joined(package)
        });
        if new_packages.is_empty() {
            return Ok(notes);
        }

        // cargo prunes unused entries from a lock file, so each new group needs the complete file
        // again.
        let lock_files = [File::new("Cargo.lock", course.bundle().read(GROUPS_LOCK)?)];
        let is_untouched = |_: &str, current: &Contents| {
            current
                .bytes()
                .is_some_and(|bytes| lock_file::is_subset(bytes, &lock_files[0].bytes))
        };
        log::info!(
            "adding the dependency group {} to the cargo workspace",
            group.name
        );

        notes.extend(files::write_from_root(
            workspace,
            &lock_files,
            "dependencies",
            &is_untouched,
        )?);
        self.write_joined(&new_packages)?;
        Ok(notes)
    }

    /// Rewrites the absolute paths of the joined packages if the workspace has been moved or
    /// copied.
    ///
    /// # Errors
    /// Fails if the workspace isn't writable.
    pub fn follow_move(&self) -> anyhow::Result<()> {
        let Ok(record) = fs::read_to_string(self.joined_record()) else {
            return Ok(());
        };
        if record.starts_with(&self.joined_header()?)
            || files::is_newer_than(self.workspace, self.course)
        {
            return Ok(());
        }

        log::info!("rewriting the joined packages, because the workspace has moved");
        self.write_joined(&[])
    }

    fn has_joined(&self, package: &Package<'_>) -> bool {
        self.manifest_path(PACKAGES, &package.name).is_file()
    }

    /// Writes the newly joined packages and rewrites the previously joined ones.
    fn write_joined(&self, joining: &[Package<'_>]) -> anyhow::Result<()> {
        let exercises = self.absolute_exercises()?;
        let mut joined = self.packages();
        joined.retain(|package| package.needs_registry && self.has_joined(package));

        let mut record = self.joined_header()?;
        for package in joined.iter().chain(joining) {
            self.write_package(package, PACKAGES, &exercises)?;
            let _ = writeln!(record, "# {}", package.name);
        }
        Ok(replace(&self.joined_record(), record.as_bytes())?)
    }

    /// Returns the path of the file that records which packages have joined and where the workspace
    /// was at the time. cargo never reads this file. It is named `Cargo.toml` because rust-analyzer
    /// reloads when such a file changes inside a package that it already knows.
    fn joined_record(&self) -> PathBuf {
        self.forwarding_dir().join("joined").join("Cargo.toml")
    }

    /// Returns the directory of the package of forwarding tests.
    fn forwarding_dir(&self) -> PathBuf {
        self.workspace
            .state()
            .join(PACKAGES)
            .join(REGISTRY_WORKSPACE)
    }

    fn joined_header(&self) -> std::io::Result<String> {
        Ok(format!(
            "# Joined packages for {:?}:\n",
            self.absolute_exercises()?
        ))
    }

    /// Returns the absolute path of the `exercises` directory, without `..` and with forward
    /// slashes.
    fn absolute_exercises(&self) -> std::io::Result<String> {
        let mut root = std::path::absolute(self.workspace.root())?;
        if root.components().any(|part| part == Component::ParentDir) {
            root = fs::canonicalize(root)?;
        }
        let path = root.join("exercises").display().to_string();
        Ok(path.replace(std::path::MAIN_SEPARATOR, "/"))
    }

    /// Points all packages at a kit in another directory. cargo identifies path dependencies by
    /// their location, so this lets it reuse earlier builds of that kit.
    ///
    /// # Errors
    /// Fails if that directory or the workspace isn't writable.
    pub fn share_kit(&self, kit: &Path) -> anyhow::Result<()> {
        let workspace = self.workspace;
        backlings_judge::install_kit(self.course.bundle(), kit)?;
        let kit = std::path::absolute(kit)?;

        for file in manifests(workspace) {
            let mut manifest: toml::Table = fs::read_to_string(&file)?.parse()?;
            let dependencies = manifest
                .get_mut("dependencies")
                .and_then(toml::Value::as_table_mut);
            for (_, dependency) in dependencies.into_iter().flatten() {
                if let Some(toml::Value::String(path)) = dependency.get_mut("path")
                    && let Some((_, name)) = path.split_once("/kit/")
                {
                    *path = kit.join(name).display().to_string();
                }
            }
            write_manifest(workspace, &file, manifest.to_string())?;
        }
        Ok(())
    }
}

/// Leaves an identical file alone, so that cargo rebuilds nothing.
fn write_changed(path: &Path, contents: impl AsRef<[u8]>) -> std::io::Result<()> {
    if Contents::of(path).is(contents.as_ref()) {
        return Ok(());
    }
    replace(path, contents)
}

fn local_manifest(workspace: &Workspace) -> PathBuf {
    workspace.root().join(LOCAL_MANIFEST)
}

/// Returns the manifests of all members of the learner's cargo workspace.
pub(crate) fn manifests(workspace: &Workspace) -> impl Iterator<Item = PathBuf> {
    let packages = entries(&workspace.state().join(PACKAGES)).into_iter();
    packages
        .map(|package| package.join("Cargo.toml"))
        .chain([local_manifest(workspace)])
        .filter(|manifest| manifest.is_file())
}

/// Replaces one of [`manifests`]. Returns notes about the files that were saved.
pub(crate) fn write_manifest(
    workspace: &Workspace,
    path: &Path,
    text: String,
) -> anyhow::Result<Vec<String>> {
    if path != local_manifest(workspace) {
        replace(path, text.as_bytes())?;
        return Ok(Vec::new());
    }

    // Git may have brought the file from another computer, which had installed fewer exercises.
    let new_lines: HashSet<&str> = text.lines().collect();
    let is_ours = |line: &str| new_lines.contains(line) || is_conflict_marker(line.as_bytes());
    let is_untouched = |name: &str, current: &Contents| {
        files::is_as_generated(workspace, name, current)
            || current.text().is_some_and(|it| it.lines().all(is_ours))
    };

    let manifest = [File::new(LOCAL_MANIFEST, &*text)];
    Ok(files::write_generated_over(
        workspace,
        &manifest,
        "update",
        &is_untouched,
    )?)
}
