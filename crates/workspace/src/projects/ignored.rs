//! Keeps the learner's ignored files ignored when new code brings its own `.gitignore` files.

use std::collections::{BTreeMap, BTreeSet};

use backlings_base::encoding::decode_lossy;
use backlings_base::fs_util::entries;
use backlings_course::File;
use backlings_course::project::config::ProjectConfig;
use backlings_judge::gitignore::{GITIGNORE, Rules, exact_line, parents};
use backlings_judge::{ProjectListing, ProjectTree};

/// Returns `new` with the rules that it lacks for the ignored files that exist now, and for those
/// that are `returning` with it.
pub(super) fn keep_ignored(
    current: &ProjectListing,
    mut new: ProjectTree,
    returning: &[String],
) -> ProjectTree {
    for (dir, lines) in missing_rules(current, &new, returning) {
        new = append_rules(new, &dir, &lines);
    }
    new
}

/// Returns `new` with the rules that it lacks from the project's top-level `.gitignore`. A rule that
/// matches nothing here may be keeping a secret out of Git on another computer.
pub(super) fn keep_rules(current: &ProjectTree, new: ProjectTree) -> ProjectTree {
    // Another language's rules are mostly about its build output.
    let language = |tree: &ProjectTree| ProjectConfig::among(&tree.files).ok()?.language;
    if language(&new) != language(current) || new.attributes.links.contains_key(GITIGNORE) {
        return new;
    }

    let current_rules = decode_lossy(current.contents(GITIGNORE).unwrap_or_default());
    let new_rules = decode_lossy(new.contents(GITIGNORE).unwrap_or_default());
    let names: Vec<&String> = new.names().collect();

    let mut lines = String::new();
    for line in current_rules.lines() {
        let is_rule = !line.trim().is_empty() && !line.starts_with('#');
        let is_missing = !new_rules.lines().any(|other| other == line);
        if is_rule && is_missing && !ignores_any(line, "", &names) {
            lines.push_str(line);
            lines.push('\n');
        }
    }

    if lines.is_empty() {
        return new;
    }
    append_rules(new, "", &lines)
}

/// Appends `lines` to the `.gitignore` of `dir`.
fn append_rules(mut tree: ProjectTree, dir: &str, lines: &str) -> ProjectTree {
    let name = format!("{dir}{GITIGNORE}");
    let mut text = decode_lossy(tree.contents(&name).unwrap_or_default()).into_owned();
    if !text.is_empty() && !text.ends_with('\n') {
        text.push('\n');
    }

    tree.retain(|other| other != name);
    let bytes = (text + lines).into_bytes();
    tree.files.push(File { name, bytes });
    ProjectTree::new(tree.files, tree.attributes)
}

/// Returns the lines to append to each directory's `.gitignore`.
fn missing_rules(
    current: &ProjectListing,
    new: &ProjectTree,
    returning: &[String],
) -> BTreeMap<String, String> {
    let mut rules = rules_after(current, new);
    let code_names: Vec<&String> = new
        .names()
        .filter(|name| !rules.ignores(name) && !returning.contains(name))
        .collect();

    let mut lines_by_dir: BTreeMap<String, String> = BTreeMap::new();
    let mut pending_paths = BTreeSet::from_iter(current.ignored.iter().chain(returning).cloned());
    while let Some(path) = pending_paths.pop_first() {
        if rules.ignores(&path) {
            continue;
        }

        if path.ends_with('/') && code_names.iter().any(|name| name.starts_with(&path)) {
            // The new code uses this directory too, so only what it has now stays ignored.
            pending_paths.extend(children(current, &path));
            continue;
        }

        // The line goes into the innermost `.gitignore`, because that takes precedence.
        let has_rules = |dir: &&str| new.contents(&format!("{dir}{GITIGNORE}")).is_some();
        let dir = parents(&path).rfind(has_rules).unwrap_or_default();
        let line = match current.rules.line_for(&path, dir) {
            Some(original_line) if !ignores_any(&original_line, dir, &code_names) => original_line,
            _ => exact_line(&path[dir.len()..]),
        };
        let line = line + "\n";

        rules.add(dir, line.as_bytes());
        lines_by_dir.entry(dir.into()).or_default().push_str(&line);
    }
    lines_by_dir
}

/// Returns whether a `line` in the `.gitignore` of `dir` would ignore any of these files.
fn ignores_any(line: &str, dir: &str, names: &[&String]) -> bool {
    let mut rules = Rules::default();
    rules.add(dir, line.as_bytes());
    names.iter().any(|name| rules.ignores(name))
}

/// Lists a directory of the project. Like `dir`, the paths of directories end with a slash.
fn children(project: &ProjectListing, dir: &str) -> Vec<String> {
    let mut paths = Vec::new();
    for entry in entries(&project.root.join(dir)) {
        let name = entry.file_name().unwrap_or_default().display();
        let is_dir = entry.is_dir() && !entry.is_symlink();
        let slash = if is_dir { "/" } else { "" };
        paths.push(format!("{dir}{name}{slash}"));
    }
    paths
}

/// Returns the rules that would apply if `new` replaced the project as it is.
fn rules_after(current: &ProjectListing, new: &ProjectTree) -> Rules {
    let mut rules = current.rules.clone();
    for (name, _) in &current.files {
        if let Some(dir) = governed_dir(name) {
            rules.remove(dir);
        }
    }

    for name in new.names() {
        let Some(dir) = governed_dir(name) else {
            continue;
        };

        let link_target = new.attributes.links.get(name);
        let linked_contents =
            link_target.and_then(|target| std::fs::read(current.root.join(dir).join(target)).ok());
        let contents = new.contents(name).or(linked_contents.as_deref());
        rules.add(dir, contents.unwrap_or_default());
    }
    rules
}

/// If `name` is a `.gitignore` file, returns its directory.
fn governed_dir(name: &str) -> Option<&str> {
    let dir = name.strip_suffix(GITIGNORE)?;
    (dir.is_empty() || dir.ends_with('/')).then_some(dir)
}
