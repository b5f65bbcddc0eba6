//! Generates `kit/groups` from the dependencies in `info.toml`: one crate per dependency group, and
//! a shared lockfile.

use std::fs;
use std::path::Path;

use anyhow::{Context as _, ensure};
use backlings_base::fs_util::save;
use backlings_base::supervise::output;
use backlings_course::{Course, Group};
use backlings_judge::Toolchain;
use toml::{Table, Value};

/// The first line of every generated manifest. Manifests without it are never modified, so changing
/// this text would orphan those in existing courses.
const GENERATED_MARKER: &str =
    "# Made from info.toml by `backlings dev check`: commit it, and make changes there.";

/// Updates `kit/groups` in the course directory, keeping locked versions.
///
/// # Errors
/// Fails if a file cannot be written, a manifest is handwritten, or cargo cannot find a crate.
pub fn make(course: &Course, dir: &Path) -> anyhow::Result<()> {
    let groups_dir = dir.join("kit/groups");
    let declares_crates = |group: &&Group| group.declared().next().is_some();
    let generated_groups: Vec<&Group> = course.groups().iter().filter(declares_crates).collect();
    if generated_groups.is_empty() && !is_generated(&groups_dir) {
        return Ok(());
    }

    remove_unused_groups(&groups_dir, &generated_groups)?;
    write_root_package(course, &groups_dir)?;

    for group in generated_groups {
        let name = format!("group-{}", group.name);
        package(
            &groups_dir.join(&group.name),
            "",
            &name,
            &dependencies(group)?,
        )?;
    }

    update_lock_file(dir, &groups_dir)
}

/// Removes the generated packages that belong to none of `groups`.
fn remove_unused_groups(groups_dir: &Path, groups: &[&Group]) -> std::io::Result<()> {
    for dir in backlings_base::fs_util::entries(groups_dir) {
        let is_used = groups.iter().any(|group| dir.ends_with(&group.name));
        if !is_used && is_generated(&dir) {
            fs::remove_dir_all(dir)?;
        }
    }
    Ok(())
}

/// Writes the package that depends on every group with crates.
fn write_root_package(course: &Course, groups_dir: &Path) -> anyhow::Result<()> {
    let groups = course
        .groups()
        .iter()
        .filter(|group| !group.crates.is_empty());
    let names: Vec<&str> = groups.map(|group| group.name.as_str()).collect();

    let mut group_crates = Table::new();
    for name in &names {
        let path = Table::from_iter([("path".into(), (*name).into())]);
        group_crates.insert(format!("group-{name}"), path.into());
    }

    // With resolver 1 and no members, cargo unifies features across all groups.
    let workspace = format!("[workspace]\nresolver = \"1\"\nexclude = {names:?}\n\n");
    package(groups_dir, &workspace, "groups", &group_crates)
}

/// Resolves the dependencies. Unlike `cargo update`, `cargo tree` keeps the locked versions.
fn update_lock_file(course_dir: &Path, groups_dir: &Path) -> anyhow::Result<()> {
    let toolchain = Toolchain::find(course_dir)?;
    let mut cargo = toolchain.cargo_command();
    cargo.args(["tree", "--quiet", "--depth=0"]);

    let cargo_output = output(cargo.current_dir(groups_dir))?;
    ensure!(
        cargo_output.status.success(),
        "cargo cannot resolve the dependencies in info.toml: fix them, or check your network \
         connection\n{}",
        String::from_utf8_lossy(&cargo_output.stderr).trim_end()
    );
    Ok(())
}

fn is_generated(dir: &Path) -> bool {
    fs::read_to_string(dir.join("Cargo.toml")).is_ok_and(|text| text.starts_with(GENERATED_MARKER))
}

fn package(dir: &Path, head: &str, name: &str, dependencies: &Table) -> anyhow::Result<()> {
    let path = dir.join("Cargo.toml");
    ensure!(
        is_generated(dir) || !path.exists(),
        "{} is handwritten, but info.toml also declares `dependencies`: remove one or the other",
        path.display()
    );

    let mut text = format!(
        "{GENERATED_MARKER}\n{head}[package]\nname = \"{name}\"\nversion = \"0.1.0\"\nedition = \"2024\"\npublish = false\n\n[lib]\npath = \"lib.rs\"\n\n[dependencies]\n"
    );
    text.extend(
        dependencies
            .iter()
            .map(|(name, spec)| format!("{name} = {spec}\n")),
    );
    save(&path, &text)?;
    save(&dir.join("lib.rs"), "")
}

/// Returns a group's dependencies, with paths relative to the group's directory. A crate that is
/// declared twice gets the features of both declarations.
fn dependencies(group: &Group) -> anyhow::Result<Table> {
    let mut dependencies = Table::new();
    for (name, declaration) in group.declared() {
        let mut spec = match declaration {
            Value::Table(spec) => spec.clone(),
            version => Table::from_iter([("version".into(), version.clone())]),
        };

        if let Some(Value::String(path)) = spec.get_mut("path") {
            let path_in_kit = path.trim_start_matches("./").strip_prefix("kit/");
            let path_in_kit = path_in_kit.with_context(|| {
                format!(
                    "info.toml: learners only receive the crates in kit/, so move `{name}` \
                     there and set `path = \"kit/{name}\"`"
                )
            })?;
            *path = format!("../../{path_in_kit}");
        }

        let earlier_declaration = dependencies.remove(name);
        if let Some(Value::Table(earlier_spec)) = earlier_declaration {
            merge_features(&mut spec, &earlier_spec);
        }
        dependencies.insert(name.clone(), spec.into());
    }
    Ok(dependencies)
}

/// Adds the features of an earlier declaration of the same crate to `spec`.
fn merge_features(spec: &mut Table, earlier_spec: &Table) {
    let mut features: Vec<Value> = Vec::new();
    for declaration in [earlier_spec, spec] {
        if let Some(Value::Array(names)) = declaration.get("features") {
            features.extend_from_slice(names);
        }
    }
    spec.insert("features".into(), features.into());

    // The default features stay off only if both declarations turn them off.
    if earlier_spec.get("default-features") != Some(&Value::Boolean(false)) {
        spec.remove("default-features");
    }
}
