//! Checks that `go build` gets everything that a learner's main package refers to.

use std::collections::BTreeSet;

use super::Project;
use crate::error::{Result, refused, unsupported};
use crate::path;
use crate::shell::Shell;

/// The SQLite driver that calls C code. Without cgo, it compiles to a stub.
const CGO_DRIVER: &str = "\"github.com/mattn/go-sqlite3\"";

pub(crate) struct MainPackage {
    /// The default name of the binary.
    pub name: String,
    /// The file with `func main`.
    pub source: String,
    pub needs_cgo: bool,
}

/// Returns the path that go.mod declares.
pub(crate) fn module_path(manifest: &str) -> &str {
    let line = manifest.lines().find_map(|it| it.strip_prefix("module "));
    line.unwrap_or_default().trim()
}

/// Loads the package that the operands of `go build` name, in the module at the current directory.
pub(crate) fn load(shell: &Shell, project: &Project, operands: &[&str]) -> Result<MainPackage> {
    let module = module_path(shell.files.text(&shell.path("go.mod")).unwrap_or_default());
    let (dir, name) = select(shell, project, module, operands)?;

    let mut sources = Vec::new();
    let mut pending = vec![dir.clone()];
    let mut seen = BTreeSet::new();
    while let Some(dir) = pending.pop() {
        if !seen.insert(dir.clone()) {
            continue;
        }
        for source in read_package(shell, project, &dir)? {
            let strings = source.split('"');
            let imported = strings.filter_map(|it| it.strip_prefix(module)?.strip_prefix('/'));
            let dirs = imported.map(|it| path::join("/", it));
            pending.extend(dirs.filter(|it| !files_of(project, it).is_empty()));
            sources.push(source);
        }
    }

    let own = read_package(shell, project, &dir)?;
    let Some(source) = own.iter().find(|it| it.contains("func main()")) else {
        return refused(format!("go: no main package in {}", shell.path(&dir[1..])));
    };
    Ok(MainPackage {
        name,
        source: source.to_string(),
        needs_cgo: sources.iter().any(|it| it.contains(CGO_DRIVER)),
    })
}

/// Returns the package's directory in the project, and the binary's name.
fn select(
    shell: &Shell,
    project: &Project,
    module: &str,
    operands: &[&str],
) -> Result<(String, String)> {
    let in_project = |operand: &str| match path::below(&shell.dir, &shell.path(operand)) {
        Some(rest) => Ok(path::join("/", rest)),
        None => unsupported(
            format!("building {operand}, which is outside the module"),
            "",
        ),
    };
    let is_flat = project
        .sources(".go")
        .all(|(it, _)| path::parent(it) == "/");

    let dir = match operands {
        [] => "/".into(),
        ["./..."] if is_flat => "/".into(),
        [first, ..] if first.ends_with(".go") => {
            let listed: Vec<_> = operands
                .iter()
                .map(|it| in_project(it))
                .collect::<Result<_>>()?;
            let dir = path::parent(&listed[0]);
            let files = files_of(project, &dir);
            if let Some(other) = files.iter().find(|it| !listed.contains(it)) {
                return refused(format!(
                    "go: only the named files are compiled, so everything in {} is undefined. \
                     Build the package instead, as in `go build .`",
                    &other[1..]
                ));
            }
            return Ok((dir, path::name(first).trim_end_matches(".go").into()));
        }
        [only] if !only.contains("...") => match path::below(module, only) {
            Some(rest) => path::join("/", rest),
            None if only.starts_with(['.', '/']) => in_project(only)?,
            None => return refused(format!("go: package {only} is not in std")),
        },
        _ if operands.iter().any(|it| it.starts_with('-')) => {
            return refused("go: flags go before the package");
        }
        _ => return unsupported("building several Go packages at once", ""),
    };

    let name = path::name(&format!("{module}{dir}")).into();
    Ok((dir, name))
}

/// Returns the project's files that are always compiled into the package in `dir`.
fn files_of(project: &Project, dir: &str) -> Vec<String> {
    let is_conditional = |path: &str, text: &str| {
        let endings = ["_test.go", "_windows.go", "_darwin.go"];
        endings.iter().any(|it| path.ends_with(it)) || text.contains("//go:build ")
    };
    let sources = project.sources(".go");
    let own = sources.filter(|(it, text)| path::parent(it) == dir && !is_conditional(it, text));
    own.map(|(path, _)| path.into()).collect()
}

/// Returns the build's copies of a package's files, after checking what they embed.
fn read_package<'a>(shell: &'a Shell, project: &Project, dir: &str) -> Result<Vec<&'a str>> {
    let mut sources = Vec::new();
    for file in files_of(project, dir) {
        let copy = shell.path(&file[1..]);
        let Some(source) = shell.files.text(&copy) else {
            return refused(format!("go: the program needs {copy}, which is missing"));
        };

        let lines = source.lines().map(str::trim);
        let directives = lines.filter_map(|line| line.strip_prefix("//go:embed "));
        for pattern in directives.flat_map(str::split_whitespace) {
            let name = pattern.trim_matches(['"', '`']).trim_start_matches("all:");
            let matches = shell.files.glob(&path::join(&path::parent(&copy), name));
            if matches.is_empty() {
                return refused(format!(
                    "go: {copy}: pattern {name}: no matching files found"
                ));
            }
        }
        sources.push(source);
    }
    Ok(sources)
}
