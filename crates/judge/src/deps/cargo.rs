//! Builds a dependency group with cargo.

use std::collections::HashSet;
use std::path::{Path, PathBuf};
use std::sync::Mutex;
use std::time::Duration;

use backlings_base::supervise::{Cancel, ExitKind, Job, Limits, Outcome, Supervisor, Termination};
use backlings_base::sync::lock;
use serde::Deserialize;

use super::build::Build;
use super::build_script;
use super::cargo_config::{self, Place};
use super::first_builds::State;
use crate::EnvironmentError;
use crate::external::line_buffer::by_line;
use crate::toolchains::rust::artifacts::Artifacts;
use crate::verdict::environment_error::{INSTALL_C_TOOLCHAIN, is_offline, remedy};

/// A build that takes longer than this is considered stuck.
const WALL: Duration = Duration::from_secs(30 * 60);

/// A package in the group's dependency tree.
#[derive(Debug, PartialEq, Eq)]
struct Package {
    depth: usize,
    name: String,
    version: String,
}

/// Builds the group, running cargo in `place`. Reports the progress in `state`.
pub fn build(
    supervisor: &Supervisor,
    build: &Build,
    place: &Place,
    quit: &Cancel,
    state: &Mutex<State>,
) -> Result<Artifacts, EnvironmentError> {
    let tree_args = ["tree", "--edges=normal,build", "--prefix=depth"];
    let tree_output = run(supervisor, build, place, &tree_args, quit, &mut |_| {})?;
    let tree = packages(&tree_output);

    let total = tree
        .iter()
        .map(|package| (&package.name, &package.version))
        .collect::<HashSet<_>>()
        .len();
    let report = |done, name| *lock(state) = State::Building { done, total, name };
    report(0, String::new());

    let jobs = build.jobs.map(|jobs| format!("--jobs={jobs}"));
    let mut args = vec![
        "build",
        "--quiet",
        "--message-format=json-render-diagnostics",
    ];
    args.extend(jobs.as_deref());

    let mut built_packages = HashSet::new();
    let mut artifacts = Artifacts::default();
    let mut found_crates = Vec::new();
    run(supervisor, build, place, &args, quit, &mut |line| {
        let Ok(message) = serde_json::from_str::<Message>(line) else {
            return;
        };
        if let Some(name) = message.compiled_library() {
            built_packages.insert(message.package_id.clone());
            report(built_packages.len(), name.into());
        }
        let crate_name = collect(
            &mut artifacts,
            &message,
            &tree,
            &build.crates,
            &build.renamed,
        );
        found_crates.extend(crate_name);
    })?;
    drop_host_duplicates(&mut artifacts, &build.target.join(&build.toolchain.host));

    let mut listed_crates = build.crates.iter();
    if let Some(missing) = listed_crates.find(|name| !found_crates.contains(name)) {
        return Err(EnvironmentError::new(
            format!(
                "dependency group \"{}\" lists the crate `{missing}`, but its Cargo.toml has no \
                 such dependency",
                build.group
            ),
            "this is an error in the course; run `backlings dev check` in it, then fix `crates` \
             in info.toml or the group's Cargo.toml",
        ));
    }
    Ok(artifacts)
}

/// Returns the options that select the group's package.
fn manifest(build: &Build) -> [String; 4] {
    let groups = build.kit.join("groups");
    let (dir, option) = if build.is_local() {
        (groups.join(&build.group), "--offline".into())
    } else {
        (groups, format!("--package=group-{}", build.group))
    };
    let manifest = format!("--manifest-path={}", dir.join("Cargo.toml").display());
    // Passing the target explicitly overrides any `build.target` setting.
    let target = format!("--target={}", build.toolchain.host);
    ["--locked".into(), manifest, option, target]
}

/// Runs cargo on the group, and passes each line that it prints to `on`. Returns its stdout.
fn run(
    supervisor: &Supervisor,
    build: &Build,
    place: &Place,
    args: &[&str],
    quit: &Cancel,
    on: &mut dyn FnMut(&str),
) -> Result<String, EnvironmentError> {
    let options = manifest(build).map(Into::into);
    let job = Job {
        program: build.toolchain.cargo.clone(),
        args: args.iter().map(Into::into).chain(options).collect(),
        dir: place.dir.clone(),
        env: cargo_config::environment(build, place),
        limits: Limits {
            kept_output: 1 << 20,
            ..Limits::timeout(WALL)
        },
        scratch: None,
    };

    let outcome = by_line(|_, line| on(line), |sink| supervisor.run(&job, quit, sink))?;
    match outcome.termination {
        Termination::Exited(ExitKind::Code(0)) => Ok(outcome.stdout.text()),
        _ => Err(failure(build, &outcome)),
    }
}

/// Explains why a cargo command failed, with a remedy that fits cargo's output.
fn failure(build: &Build, outcome: &Outcome) -> EnvironmentError {
    let text = outcome.stderr.text();
    let mentions = |chunk: &str| text.contains(chunk);
    let known_remedy = remedy(&text);
    if known_remedy.is_none()
        && let Some(error) = build_script::failure(&text, &build.target)
    {
        return error;
    }

    let help = if let Some(known_remedy) = &known_remedy {
        known_remedy.as_str()
    } else if mentions("could not parse TOML") || mentions("could not load Cargo configuration") {
        "fix the cargo config file named above; no cargo command will work until you do"
    } else if is_offline(&text) {
        "these crates must be downloaded once: connect to the network, then save again \
         (exercises in other dependency groups still work)"
    } else if mentions("linker") {
        INSTALL_C_TOOLCHAIN
    } else {
        "see cargo's message above, or run `backlings doctor` to check the toolchain"
    };

    let lines: Vec<&str> = text
        .lines()
        .map(str::trim_end)
        .filter(|line| !line.is_empty())
        .collect();
    let last_lines = lines[lines.len().saturating_sub(6)..].join("\n");

    let what = match outcome.termination {
        Termination::TimedOut => format!(
            "the build of dependency group \"{}\" timed out",
            build.group
        ),
        _ => format!(
            "dependency group \"{}\" failed to build:\n{last_lines}",
            build.group
        ),
    };
    EnvironmentError::new(what, help)
}

#[derive(Deserialize)]
pub(crate) struct Message {
    reason: String,
    #[serde(default)]
    pub(crate) package_id: String,
    target: Option<Target>,
    #[serde(default)]
    filenames: Vec<PathBuf>,
    #[serde(default)]
    linked_paths: Vec<String>,
    pub(crate) executable: Option<PathBuf>,
    pub(crate) message: Option<crate::toolchains::rust::rustc::Message>,
}

#[derive(Deserialize)]
struct Target {
    name: String,
    kind: Vec<String>,
}

impl Message {
    /// Returns the name of the target that was compiled, unless it is a build script.
    pub(crate) fn compiled(&self) -> Option<&str> {
        let target = self.target.as_ref()?;
        (self.reason == "compiler-artifact" && target.kind != ["custom-build"])
            .then_some(&target.name)
    }

    /// Returns the name of the target that was compiled, if it is a library.
    fn compiled_library(&self) -> Option<&str> {
        if !self.is_library() {
            return None;
        }
        self.compiled()
    }

    fn is_library(&self) -> bool {
        let library = |kind: &String| kind == "proc-macro" || kind.ends_with("lib");
        self.target
            .as_ref()
            .is_some_and(|target| target.kind.iter().any(library))
    }

    /// Returns the package name from an ID like `…#name@1.2.3` or `…/name#1.2.3`.
    fn package(&self) -> &str {
        let mut parts = self.package_id.rsplit(['#', '@', '/']);
        let name = parts.nth(1).unwrap_or_default();
        name.split('?').next().unwrap_or_default()
    }

    /// Returns the version from an ID like `…#name@1.2.3` or `…#1.2.3`.
    fn version(&self) -> &str {
        self.package_id
            .rsplit(['#', '@'])
            .next()
            .unwrap_or_default()
    }
}

/// Adds a cargo message's search paths to `artifacts`, and also its files if it describes a direct
/// dependency of the group. If the tree has two versions of a crate, only the direct one is added.
/// Returns the matching entry of `crates`.
fn collect<'c>(
    artifacts: &mut Artifacts,
    message: &Message,
    tree: &[Package],
    crates: &'c [String],
    renamed: &[(String, String)],
) -> Option<&'c String> {
    let mut add_search_path = |path: String| {
        if !artifacts.search.contains(&path) {
            artifacts.search.push(path);
        }
    };
    if message.reason == "build-script-executed" {
        for path in &message.linked_paths {
            add_search_path(path.clone());
        }
    }
    let library = message.compiled_library()?;
    for dir in message.filenames.iter().filter_map(|path| path.parent()) {
        add_search_path(format!("dependency={}", dir.display()));
    }

    let dependency = tree.iter().find(|package| {
        package.depth == 1
            && package.name == message.package()
            && package.version == message.version()
    })?;

    // A library's name can differ from its package's: the package `md-5` provides `md5`.
    let package = dependency.name.replace('-', "_");
    let name = match renamed.iter().find(|(original, _)| *original == package) {
        Some((_, name)) => name.clone(),
        None => library.replace('-', "_"),
    };
    let crate_name = crates
        .iter()
        .find(|entry| **entry == name || **entry == package)?;

    // The metadata may be in a separate file from the library, so pass both to rustc, as cargo
    // does.
    for path in &message.filenames {
        if is_library_file(path) {
            artifacts.crates.push((name.clone(), path.clone()));
        }
    }
    Some(crate_name)
}

fn is_library_file(path: &Path) -> bool {
    const EXTENSIONS: [&str; 5] = ["rlib", "rmeta", "so", "dylib", "dll"];
    let extension = path.extension().unwrap_or_default();
    EXTENSIONS.iter().any(|known| extension == *known)
}

/// Removes the host builds of crates that were built twice because a macro or build script also
/// uses them. Only the output directory distinguishes the two (see "Build cache" in the Cargo
/// Book).
fn drop_host_duplicates(artifacts: &mut Artifacts, target: &Path) {
    let built_for_target: Vec<String> = artifacts
        .crates
        .iter()
        .filter(|(_, path)| path.starts_with(target))
        .map(|(name, _)| name.clone())
        .collect();

    artifacts
        .crates
        .retain(|(name, path)| path.starts_with(target) || !built_for_target.contains(name));
}

/// Parses the output of `cargo tree --prefix depth`, whose lines look like `1rusqlite v0.41.1 (*)`.
fn packages(tree: &str) -> Vec<Package> {
    tree.lines()
        .filter_map(|line| {
            let digits = line.bytes().take_while(u8::is_ascii_digit).count();
            let mut parts = line[digits..].split_whitespace();
            Some(Package {
                depth: line[..digits].parse().ok()?,
                name: parts.next()?.to_string(),
                version: parts.next()?.strip_prefix('v')?.to_string(),
            })
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_cargo_tree_output() {
        let tree = "0group-sql v0.1.0 (/x)\n1rusqlite v0.41.1\n2smallvec v1.16.6 (*)\n\n";
        let found = packages(tree);
        assert_eq!(found.len(), 3);
        assert_eq!(
            found[1],
            Package {
                depth: 1,
                name: "rusqlite".into(),
                version: "0.41.1".into()
            }
        );
    }

    #[test]
    fn collects_only_the_directly_used_version() {
        let tree = packages("0group-x v0.1.0\n1rand v0.10.3\n2rand v0.8.5\n1counted v0.1.0 (/k)\n");
        let crates = ["rand".to_string(), "counted".to_string()];
        let message = |id: &str, name: &str, file: &str| {
            let json = format!(
                r#"{{"reason":"compiler-artifact","package_id":"{id}","target":{{"name":"{name}","kind":["lib"]}},"filenames":["{file}.rlib","{file}.rmeta"]}}"#
            );
            serde_json::from_str::<Message>(&json).unwrap()
        };
        let mut artifacts = Artifacts::default();
        for (id, name, file) in [
            ("registry+https://x#rand@0.8.5", "rand", "a/old"),
            ("registry+https://x#rand@0.10.3", "rand", "b/new"),
            ("path+file:///k/counted#0.1.0", "counted", "b/counted"),
        ] {
            collect(
                &mut artifacts,
                &message(id, name, file),
                &tree,
                &crates,
                &[],
            );
        }
        let found: Vec<_> = artifacts
            .crates
            .iter()
            .map(|(name, path)| (name.as_str(), path.display().to_string()))
            .collect();
        assert_eq!(
            found,
            [
                ("rand", "b/new.rlib".to_string()),
                ("rand", "b/new.rmeta".to_string()),
                ("counted", "b/counted.rlib".to_string()),
                ("counted", "b/counted.rmeta".to_string()),
            ]
        );
        assert_eq!(artifacts.search, ["dependency=a", "dependency=b"]);
    }
}
