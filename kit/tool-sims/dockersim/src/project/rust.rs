//! Checks that cargo gets everything that a learner's package refers to.

use sim_common::note;

use super::Project;
use crate::base_images::{RUST_VERSION, minor_version};
use crate::error::{Result, refused, unsupported};
use crate::filesystem::{Linking, Program};
use crate::path;
use crate::shell::Shell;

/// The first Rust (1.N) that supports the 2024 edition.
const EDITION_2024: u32 = 85;

/// The longest program, in lines, that counts as a placeholder for caching the dependencies.
const PLACEHOLDER_LINES: usize = 5;

/// The macros that read a file at compile time.
const INCLUDES: [&str; 2] = ["include_str!(\"", "include_bytes!(\""];

/// Returns the first value of a key in a Cargo.toml.
pub(crate) fn setting<'a>(manifest: &'a str, key: &str) -> Option<&'a str> {
    manifest.lines().find_map(|line| {
        let (name, value) = line.split_once('=')?;
        (name.trim() == key).then(|| value.split(['"', '\'']).nth(1))?
    })
}

pub(super) fn check_layout(project: &Project) -> Result {
    let files = &project.files;
    let manifest = files.text("/Cargo.toml").unwrap_or_default();
    let mut lines = manifest.lines();
    let is_complex = lines.any(|line| {
        let starts = ["[[bin]]", "members", "[features]"];
        starts.iter().any(|start| line.starts_with(start))
    });

    if is_complex || files.get("/src/main.rs").is_none() || files.is_dir("/src/bin") {
        return unsupported(
            "workspaces, features or other binaries than src/main.rs",
            "",
        );
    }
    Ok(())
}

/// Checks the toolchain and the source files in the current directory.
pub(crate) fn check_build(shell: &Shell, project: &Project, linking: Linking) -> Result {
    check_toolchain(shell)?;
    if !matches!(linking, Linking::Glibc(_)) {
        note::ignored(
            "whether C code, such as SQLite, builds with musl or links statically".into(),
        );
    }
    check_module(shell, project, "/src/main.rs")?;
    check_module(shell, project, "/src/lib.rs")
}

/// Checks that a container doesn't run the placeholder that an earlier step compiled.
pub(super) fn check_program(project: &Project, program: &Program) -> Result {
    let own = project.files.text("/src/main.rs");
    let is_short = program.source.lines().count() <= PLACEHOLDER_LINES;
    if is_short && own.is_some_and(|own| own != program.source) {
        return refused(
            "the program was built from a placeholder instead of your code. Cargo only rebuilds a \
             file that is newer than its last build, so `touch src/main.rs` after you copy it",
        );
    }
    Ok(())
}

fn check_toolchain(shell: &Shell) -> Result {
    let read = |name| shell.files.text(&shell.path(name));
    if read("rust-toolchain.toml")
        .or(read("rust-toolchain"))
        .is_some()
    {
        return Ok(());
    }

    let manifest = read("Cargo.toml").unwrap_or_default();
    let for_edition = (setting(manifest, "edition") == Some("2024")).then_some(EDITION_2024);
    let declared = setting(manifest, "rust-version").and_then(minor_version);
    match (
        read(RUST_VERSION).and_then(minor_version),
        declared.max(for_edition),
    ) {
        (Some(running), Some(required)) if running < required => refused(format!(
            "cargo: Cargo.toml requires rustc 1.{required}, but this image has 1.{running}. Use a \
             later `rust` image"
        )),
        _ => Ok(()),
    }
}

/// Checks the modules and the files that the build's copy of `file` refers to, if it has one.
fn check_module(shell: &Shell, project: &Project, file: &str) -> Result {
    let copy = |file: &str| shell.path(&file[1..]);
    let source = shell.files.text(&copy(file)).unwrap_or_default();
    let dir = path::parent(file);
    let is_root = matches!(path::name(file), "main.rs" | "lib.rs" | "mod.rs");
    let modules = if is_root {
        &dir
    } else {
        file.trim_end_matches(".rs")
    };

    // Whatever follows `#[cfg(test)]` may not be part of the program.
    let lines = source.lines().map(str::trim);
    for line in lines.take_while(|line| *line != "#[cfg(test)]") {
        if line.starts_with("//") {
            continue;
        }

        let mut needed = Vec::new();
        if let Some(name) = module_name(line) {
            needed.extend([
                format!("{modules}/{name}.rs"),
                format!("{modules}/{name}/mod.rs"),
            ]);
        }
        let included = INCLUDES
            .iter()
            .filter_map(|it| line.split_once(it)?.1.split('"').next());
        needed.extend(included.map(|name| path::join(&dir, name)));

        for other in needed.iter().filter(|it| project.files.get(it).is_some()) {
            if shell.files.get(&copy(other)).is_none() {
                return refused(format!(
                    "cargo: {} needs {}, which is missing",
                    &file[1..],
                    copy(other)
                ));
            }
            if module_name(line).is_some() && other != file {
                check_module(shell, project, other)?;
            }
        }
    }
    Ok(())
}

fn module_name(line: &str) -> Option<&str> {
    let words = Vec::from_iter(line.strip_suffix(';')?.split_whitespace());
    match words[..] {
        [.., "mod", name] => Some(name),
        _ => None,
    }
}
