//! Checks the parts of the layering that the compiler doesn't. It rejects cycles between crates, but
//! would allow a new dependency within a layer, or any import between the modules of one crate.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::process::Command;

use super::{files, root, succeed};

/// Names in layers, from the highest to the lowest. Each one may only use those in lower layers.
type Layers = &'static [&'static [&'static str]];

/// The directories in `crates`.
const LAYERS: Layers = &[
    // Only dev-dependencies may name this crate, because it isn't published.
    &["test-support"],
    &["watch", "dev", "grade", "migrate", "report"],
    &["ui", "workspace"],
    &["diagnosis", "study", "ops"],
    &["judge", "progress"],
    &["course"],
    &["base"],
];

/// The top-level modules of the crates that are grouped by job.
const MODULE_LAYERS: [(&str, Layers); 7] = [
    ("course", COURSE),
    ("diagnosis", DIAGNOSIS),
    ("judge", JUDGE),
    ("progress", PROGRESS),
    ("study", STUDY),
    ("watch", WATCH),
    ("workspace", WORKSPACE),
];

const COURSE: Layers = &[
    &["chapters"],
    &["exercise_files", "guide", "load", "verification"],
    &["project", "roadmap", "statement"],
    &["course"],
    &["manifest"],
    &["advice", "exercise"],
    &["languages"],
    &["bundle"],
    &["names"],
];

const DIAGNOSIS: Layers = &[
    &["explain"],
    &["choice", "limits"],
    &["blocked_writes", "mistakes", "remedy", "traces"],
    &["compiler_errors", "file_notes", "learner_line", "project"],
    &["failure_order", "starting_code"],
    &["explained"],
    &["explanation"],
];

const JUDGE: Layers = &[
    &["pipeline"],
    &["project"],
    &["languages"],
    &["runner"],
    &["prebuilt"],
    &["context"],
    &["deps"],
    &["cache"],
    &["sources"],
    &["labs", "toolchains"],
    &["external"],
    &["cleanup", "verdict"],
];

const PROGRESS: Layers = &[
    &["spaced_repetition", "store"],
    &["history_views", "progress_file"],
    &["auxiliary_files", "history", "snapshots"],
    &["file_io", "format_1"],
    &["error", "model"],
];

const STUDY: Layers = &[
    &["agenda", "mock_interview"],
    &["interview_plan"],
    &["assessment"],
    &["next_exercise", "reviews", "schedule"],
    &["roadmap"],
    &["completion"],
    &["activity", "inclusion", "note"],
];

const WATCH: Layers = &[
    &["event_loop"],
    &["effects"],
    &["options", "threads", "view"],
    &["serve", "session"],
    &["file_watcher"],
    &["notice"],
    &["exercise_list", "keybindings", "workspace_guard"],
];

const WORKSPACE: Layers = &[
    &["judging", "repair", "sync"],
    &[
        "export",
        "feedback",
        "incidents",
        "languages",
        "rewind",
        "update",
    ],
    &["setup"],
    &["answers", "planning", "reading"],
    &["interviews", "projects"],
    &["context", "git"],
    &["files"],
    &["working_copy"],
    &["workspace"],
];

/// The types that the whole `workspace` crate shares, each with its file.
const WORKSPACE_TYPES: [(&str, &str); 3] = [
    ("Context", "context.rs"),
    ("WorkingCopy", "working_copy.rs"),
    ("Workspace", "workspace.rs"),
];

/// Modules that the rest of their crate must not use, each with the crate's source directory.
const TOP_MODULES: [(&str, &str); 5] = [
    ("src", "cli"),
    ("crates/report/src", "book"),
    ("crates/ui/src", "editor"),
    ("crates/watch/src", "serve"),
    ("crates/base/src", "supervise"),
];

fn layer(name: &str) -> usize {
    let found = LAYERS.iter().position(|layer| layer.contains(&name));
    found.unwrap_or_else(|| {
        panic!(
            "crates/{name} has no layer: add it to `LAYERS` in {}",
            file!()
        )
    })
}

#[test]
fn crates_depend_only_on_lower_layers() {
    let mut paths = BTreeSet::new();
    files("crates", &mut paths);
    let names = paths
        .iter()
        .filter_map(|path| path.strip_prefix("crates/")?.strip_suffix("/Cargo.toml"));
    let names: Vec<&str> = names.collect();
    assert_eq!(names.len(), LAYERS.concat().len(), "{names:?}");
    for name in names {
        let manifest =
            fs::read_to_string(root().join(format!("crates/{name}/Cargo.toml"))).unwrap();
        let manifest: toml::Table = manifest.parse().unwrap();
        let dependencies = manifest["dependencies"].as_table().unwrap().keys();
        let internal = dependencies.filter_map(|key| match key.as_str() {
            "test-support" => Some("test-support"),
            key => key.strip_prefix("backlings-"),
        });
        // The kit's published crates have no dependencies, so they are below every layer.
        for used in internal.filter(|used| !["capacity", "offline"].contains(used)) {
            assert!(
                layer(used) > layer(name),
                "{name} depends on {used}, which isn't in a lower layer"
            );
        }
    }
}

#[test]
fn the_top_modules_of_a_crate_are_not_used_by_the_rest_of_it() {
    let mut violations = Vec::new();
    for (dir, module) in TOP_MODULES {
        let mut paths = BTreeSet::new();
        files(dir, &mut paths);
        let inside = format!("{dir}/{module}");
        assert!(
            paths.iter().any(|path| path.starts_with(&inside)),
            "{inside}"
        );
        for path in paths.iter().filter(|path| !path.starts_with(&inside)) {
            let text = fs::read_to_string(root().join(path)).unwrap();
            if text.contains(&format!("crate::{module}")) {
                violations.push(format!("{path} uses crate::{module}"));
            }
        }
    }
    assert!(violations.is_empty(), "{violations:#?}");
}

/// Returns a file's code without its comment lines and its inline tests.
fn code_of(path: &str) -> String {
    let text = fs::read_to_string(root().join(path)).unwrap();
    let lines = text
        .lines()
        .take_while(|line| *line != "mod tests {")
        .filter(|line| !line.trim_start().starts_with("//"));
    Vec::from_iter(lines).join("\n")
}

/// Returns the code of a crate's modules, by path within its `src`. Tests may use any module, so
/// they are left out.
fn module_sources(name: &str) -> BTreeMap<String, String> {
    let dir = format!("crates/{name}/src");
    let mut paths = BTreeSet::new();
    files(&dir, &mut paths);

    let mut sources = BTreeMap::new();
    for path in &paths {
        let inner = &path[dir.len() + 1..];
        let is_module = inner.ends_with(".rs") && inner != "lib.rs";
        let is_test = inner
            .split(['/', '.'])
            .any(|name| ["fixture", "tests", "panel_tests"].contains(&name));
        if is_module && !is_test {
            sources.insert(inner.to_string(), code_of(path));
        }
    }
    sources
}

fn words(code: &str) -> impl Iterator<Item = &str> {
    code.split(|it: char| !it.is_alphanumeric() && it != '_')
        .filter(|word| !word.is_empty())
}

/// Returns the module behind each name that a crate's `lib.rs` exports.
fn reexports(lib: &str) -> BTreeMap<&str, &str> {
    let mut modules = BTreeMap::new();
    for statement in lib.split("pub use ").skip(1) {
        let import = statement.split(';').next().unwrap();
        let module = words(import).next().unwrap();

        for path in import.split(',') {
            if let Some(name) = words(path).filter(|word| *word != "self").last() {
                modules.insert(name, module);
            }
        }
    }
    modules
}

#[test]
fn reexports_are_found_in_groups_and_under_other_names() {
    let lib = "pub use cache::keys::{self, Key};\npub use labs::{\n    run as run_lab,\n};";

    assert_eq!(
        Vec::from_iter(reexports(lib)),
        [("Key", "cache"), ("keys", "cache"), ("run_lab", "labs")]
    );
}

/// Returns the first name of each path in `import`, which may be a group in braces.
fn first_names(import: &str) -> Vec<&str> {
    if !import.starts_with('{') {
        return Vec::from_iter(words(import).next());
    }

    let mut names = Vec::new();
    let mut depth = 0;
    for (index, character) in import.char_indices() {
        match character {
            '{' => depth += 1,
            '}' => depth -= 1,
            _ => {}
        }
        if depth == 0 {
            break;
        }

        let rest = import[index + character.len_utf8()..].trim_start();
        if depth == 1 && ['{', ','].contains(&character) && !rest.starts_with('}') {
            names.extend(words(rest).next());
        }
    }
    names
}

/// Returns the names that `code` takes from the root of its crate.
fn names_from_crate_root<'c>(path: &str, code: &'c str) -> Vec<&'c str> {
    let depth = path.trim_end_matches("/mod.rs").split('/').count();
    let relative_root = "super::".repeat(depth);

    let absolute = code.split("crate::").skip(1);
    let relative = code.split(&relative_root).skip(1);
    absolute.chain(relative).flat_map(first_names).collect()
}

#[test]
fn imports_are_found_in_groups_and_in_relative_paths() {
    let code = "use crate::{\n    Context, files::{Saved, git},\n};\nuse super::setup;\ncrate::rewind::undo();";

    assert_eq!(
        names_from_crate_root("update/mod.rs", code),
        ["Context", "files", "rewind", "setup"]
    );
    assert_eq!(
        names_from_crate_root("update/renames.rs", code),
        ["Context", "files", "rewind"]
    );
}

/// Describes each import in a crate that doesn't lead to a lower layer.
fn upward_imports(name: &str, layers: Layers) -> Vec<String> {
    let layer_of = |module: &str| layers.iter().position(|it| it.contains(&module));
    let lib = code_of(&format!("crates/{name}/src/lib.rs"));
    let reexports = reexports(&lib);

    let mut violations = Vec::new();
    let mut modules = BTreeSet::new();
    for (path, code) in module_sources(name) {
        let module = path.split(['/', '.']).next().unwrap();
        let Some(own_layer) = layer_of(module) else {
            panic!("add {name}::{module} to its crate's layers in {}", file!());
        };
        modules.insert(module.to_string());

        for imported in names_from_crate_root(&path, &code) {
            let used = reexports.get(imported).copied().unwrap_or(imported);
            if used != module && layer_of(used).is_some_and(|layer| layer <= own_layer) {
                violations.push(format!(
                    "crates/{name}/src/{path} uses {used}, which isn't in a lower layer"
                ));
            }
        }
    }
    assert_eq!(modules.len(), layers.concat().len(), "{name}: {modules:?}");
    violations
}

#[test]
fn modules_use_only_lower_layers_of_their_crate() {
    let mut violations = Vec::new();
    for (name, layers) in MODULE_LAYERS {
        violations.extend(upward_imports(name, layers));
    }
    assert!(violations.is_empty(), "{violations:#?}");
}

#[test]
fn the_workspaces_shared_types_are_each_implemented_in_one_file() {
    let types = BTreeMap::from(WORKSPACE_TYPES);

    for (path, code) in module_sources("workspace") {
        for line in code
            .lines()
            .filter(|it| it.starts_with("impl") && !it.contains(" for "))
        {
            for file in words(line).filter_map(|word| types.get(word)) {
                assert_eq!(path, *file, "write a function instead of `{line}`");
            }
        }
    }
}

#[test]
fn no_layer_below_ui_names_a_key() {
    let mut paths = BTreeSet::new();
    for name in LAYERS[layer("ui")..].concat() {
        if name != "ui" {
            files(&format!("crates/{name}/src"), &mut paths);
        }
    }
    assert!(paths.contains("crates/workspace/src/lib.rs"));
    for path in paths.iter().filter(|path| path.ends_with(".rs")) {
        let text = fs::read_to_string(root().join(path)).unwrap();
        for line in text.lines().filter(|it| !it.trim_start().starts_with("//")) {
            let mut words = line.split(|it: char| !it.is_alphanumeric());
            assert!(
                !words.any(|word| word.eq_ignore_ascii_case("press")),
                "{path} names a key, so return a `Note` and word it in `ui::note`: {line}"
            );
        }
    }
}

#[test]
fn the_command_layer_has_no_unit_tests_because_they_would_not_run() {
    let mut paths = BTreeSet::new();
    files("src", &mut paths);
    assert!(paths.contains("src/cli.rs"));
    paths.retain(|path| {
        let text = fs::read_to_string(root().join(path)).unwrap();
        text.contains("#[test]")
    });
    assert!(paths.is_empty(), "move the tests in {paths:?} to `tests`");
}

#[test]
fn the_tests_reuse_every_crate_that_cargo_run_built() {
    let crates = |selection: &[&str]| {
        let mut tree = Command::new(env!("CARGO"));
        tree.args(["tree", "--frozen", "--prefix=none", "--format={p} {f}"]);
        tree.args(selection);
        let output = String::from_utf8(succeed(tree.current_dir(root())).stdout).unwrap();
        BTreeSet::from_iter(output.lines().map(|line| line.replace(" (*)", "")))
    };
    let rebuilt = &crates(&["--edges=no-dev", "--package=backlings"]) - &crates(&["--workspace"]);
    assert!(
        rebuilt.is_empty(),
        "the tests add features to {rebuilt:?}: enable those in Cargo.toml too"
    );
}

#[test]
fn plain_cargo_test_covers_every_member_of_the_workspace() {
    let manifest: toml::Table = include_str!("../../Cargo.toml").parse().unwrap();
    let list = |key: &str| manifest["workspace"][key].as_array().unwrap();

    for member in list("members") {
        assert!(
            list("default-members").contains(member),
            "add {member} to `default-members` in Cargo.toml"
        );
    }
}
