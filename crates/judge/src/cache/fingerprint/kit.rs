//! Fingerprints a dependency group: its kit crates and the registry versions locked for them.

use std::collections::BTreeSet;

use backlings_course::{Bundle, ContentHash, CourseError, Group};

use super::{hash, text};

/// The parts of a crate that its dependents never see.
const IGNORED: [&str; 5] = ["tests/", "benches/", "examples/", "Cargo.lock", "README.md"];

/// Hashes everything that a group provides to its exercises. Anything used only by other groups is
/// excluded.
pub(super) fn of_group(bundle: &Bundle, group: &Group) -> Result<ContentHash, CourseError> {
    if group.crates.is_empty() {
        return Ok(ContentHash::of([]));
    }
    let (crates, lock) = crates_and_lock_file(bundle, group)?;
    let mut parts = read_all(bundle, library_paths(bundle, &crates)?)?;
    if bundle.contains(&lock) {
        let text = bundle.text(&lock)?;
        let locked = locked(&text, &format!("group-{}", group.name));
        // If the lock file can't be parsed, hash all of it.
        parts.push(("locked".into(), locked.unwrap_or_else(|| text.to_string())));
    }
    Ok(hash(&group.crates.join(","), parts))
}

/// Returns the path and exact text of each file that a group's crates are built from.
pub(super) fn files_of_group(
    bundle: &Bundle,
    group: &Group,
) -> Result<Vec<(String, String)>, CourseError> {
    let (crates, lock) = crates_and_lock_file(bundle, group)?;
    let mut paths = Vec::new();
    if bundle.contains(&lock) {
        paths.push(lock);
    }
    paths.extend(library_paths(bundle, &crates)?);
    read_all(bundle, paths)
}

/// Returns the paths of the files that the crates' libraries are built from.
fn library_paths(bundle: &Bundle, crates: &BTreeSet<String>) -> Result<Vec<String>, CourseError> {
    let mut paths = Vec::new();
    for dir in crates {
        let is_used = |path: &String| !is_ignored(&path[dir.len() + 1..]);
        paths.extend(bundle.list(dir)?.into_iter().filter(is_used));
    }
    Ok(paths)
}

fn read_all(bundle: &Bundle, paths: Vec<String>) -> Result<Vec<(String, String)>, CourseError> {
    let read = |path: String| bundle.read(&path).map(|bytes| (path, text(&bytes)));
    paths.into_iter().map(read).collect()
}

/// Returns the directories of a group's kit crates, and the path that its lock file would have.
fn crates_and_lock_file(
    bundle: &Bundle,
    group: &Group,
) -> Result<(BTreeSet<String>, String), CourseError> {
    let own = format!("kit/groups/{}", group.name);
    let mut crates = BTreeSet::new();
    add_path_dependencies(bundle, &own, &mut crates)?;

    let own_lock = format!("{own}/Cargo.lock");
    if bundle.contains(&own_lock) {
        return Ok((crates, own_lock));
    }
    Ok((crates, "kit/groups/Cargo.lock".to_string()))
}

fn is_ignored(path_in_crate: &str) -> bool {
    IGNORED.iter().any(|part| path_in_crate.starts_with(part))
}

/// Adds a crate's directory to `dirs`, along with those of its transitive path dependencies.
fn add_path_dependencies(
    bundle: &Bundle,
    dir: &str,
    dirs: &mut BTreeSet<String>,
) -> Result<(), CourseError> {
    let manifest_path = format!("{dir}/Cargo.toml");
    if !bundle.contains(&manifest_path) || dirs.contains(dir) {
        return Ok(());
    }
    dirs.insert(dir.to_string());

    // Cargo reports an invalid manifest later.
    let manifest: toml::Table = toml::from_str(&bundle.text(&manifest_path)?).unwrap_or_default();
    for table in ["dependencies", "build-dependencies"] {
        let Some(dependencies) = manifest.get(table).and_then(toml::Value::as_table) else {
            continue;
        };
        for dependency in dependencies.values() {
            if let Some(path) = dependency.get("path").and_then(toml::Value::as_str) {
                add_path_dependencies(bundle, &Bundle::join(dir, path), dirs)?;
            }
        }
    }
    Ok(())
}

/// Returns the lock file entries reachable from the package `root`, one per line.
fn locked(lock: &str, root: &str) -> Option<String> {
    let lock: toml::Table = toml::from_str(lock).ok()?;
    let packages = lock.get("package")?.as_array()?;
    let field = |package: &toml::Value, key: &str| {
        let value = package.get(key).and_then(toml::Value::as_str);
        value.unwrap_or_default().to_string()
    };

    let mut pending = vec![root.to_string()];
    let mut entries = BTreeSet::new();
    while let Some(dependency) = pending.pop() {
        // A dependency is `name`, or `name version` if several versions are locked.
        let mut words = dependency.split(' ');
        let name = words.next()?;
        let version = words.next();
        let is_match = |package: &&toml::Value| {
            field(package, "name") == name
                && version.is_none_or(|version| field(package, "version") == version)
        };
        let package = packages.iter().find(is_match)?;

        let entry = ["name", "version", "checksum"].map(|key| field(package, key));
        let is_new = entries.insert(entry.join(" "));
        if is_new && let Some(toml::Value::Array(dependencies)) = package.get("dependencies") {
            let names = dependencies.iter().filter_map(toml::Value::as_str);
            pending.extend(names.map(String::from));
        }
    }
    Some(entries.into_iter().collect::<Vec<_>>().join("\n"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_change_invalidates_only_the_groups_that_depend_on_it() {
        let dir = tempfile::tempdir().unwrap();
        let write = |path: &str, text: &str| {
            let path = dir.path().join(path);
            std::fs::create_dir_all(path.parent().unwrap()).unwrap();
            std::fs::write(path, text).unwrap();
        };
        let package = |name: &str, version: &str, needs: &str| {
            format!(
                "[[package]]\nname = \"{name}\"\nversion = \"{version}\"\ndependencies = [{needs}]\n"
            )
        };
        let lock = |other: &str| {
            [
                package("group-one", "0.1.0", "\"base\", \"far 1.0.0\""),
                package("group-two", "0.1.0", "\"far 2.0.0\""),
                package("base", "0.1.0", "\"deep\""),
                package("deep", "0.1.0", ""),
                package("far", "1.0.0", ""),
                package("far", "2.0.0", other),
            ]
            .concat()
        };
        write("info.toml", "");
        write("kit/groups/Cargo.lock", &lock(""));
        write(
            "kit/groups/one/Cargo.toml",
            "[dependencies]\nfar = \"1\"\nbase = { path = \"../../base\" }\n",
        );
        write("kit/groups/two/Cargo.toml", "[dependencies]\nfar = \"2\"\n");
        write(
            "kit/base/Cargo.toml",
            "[dependencies]\ndeep = { path = \"../deep\" }\n",
        );
        write("kit/base/src/lib.rs", "");
        write("kit/deep/Cargo.toml", "");
        write("kit/deep/src/lib.rs", "");
        let hashes = || {
            let bundle = Bundle::folder(dir.path()).unwrap();
            ["one", "two"].map(|name| {
                let group = Group {
                    name: name.into(),
                    crates: vec!["far".into()],
                    ..Group::default()
                };
                of_group(&bundle, &group).unwrap()
            })
        };
        let mut last = hashes();
        let mut changed = |path: &str, text: &str| {
            write(path, text);
            let now = hashes();
            let changed = [last[0] != now[0], last[1] != now[1]];
            last = now;
            changed
        };
        let lib = "kit/deep/src/lib.rs";
        assert_eq!(changed(lib, "fn f() {}\n"), [true, false]);
        assert_eq!(changed(lib, "fn f() {}\r\n"), [false; 2]);
        assert_eq!(changed("kit/deep/README.md", "x"), [false; 2]);
        assert_eq!(changed("kit/deep/src/schema.txt", "x"), [true, false]);
        assert_eq!(changed("kit/deep/tests/all.rs", "x"), [false; 2]);
        assert_eq!(changed("kit/other/src/lib.rs", "x"), [false; 2]);
        assert_eq!(
            changed("kit/groups/Cargo.lock", &lock("\"deep\"")),
            [false, true]
        );
    }
}
