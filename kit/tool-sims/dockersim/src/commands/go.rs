//! Simulates the `go` command for `shop`, which has one package and one dependency, or for a
//! learner's own module.

use shellsim::among;
use sim_common::note;

use super::packages::{self, C_HEADERS};
use crate::base_images::{GO_VERSION, LIBC, minor_version};
use crate::error::{Result, refused, unsupported};
use crate::filesystem::{Content, File, Files, Linking, MB, Program, digest};
use crate::path;
use crate::project::Project;
use crate::project::go::{self as own, module_path};
use crate::shell::Shell;

/// The file that `go env -w` writes to.
const SETTINGS: &str = "/root/.config/go/env";

/// The minimum glibc version (2.N) that a binary with cgo requires.
const GLIBC_NEEDED: u32 = 34;
const VALUED: &str = "o p mod tags ldflags gcflags asmflags installsuffix buildmode pgo run count";
const PLAIN: &str = "a v x trimpath buildvcs modcacherw race cover short";

/// The top-level directories of the standard library, and the pattern for all of it.
const STANDARD_LIBRARY: &str = "std archive bufio bytes cmp compress container context crypto database \
    debug embed encoding errors expvar flag fmt go hash html image index io iter log maps math mime net \
    os path plugin reflect regexp runtime slices sort strconv strings structs sync syscall testing text \
    time unicode unique unsafe weak";

pub(super) fn go(shell: &mut Shell, words: &[&str]) -> Result<String> {
    read_settings(shell);
    if let ["env", name @ ("GOOS" | "GOARCH" | "GOPATH")] = words {
        return Ok(format!("{}\n", shell.var(name)));
    }

    let defaults = shell.var("GOFLAGS").to_string();
    let mut words = words.to_vec();
    if let Some(&("build" | "install")) = words.first() {
        words.splice(1..1, defaults.split_whitespace());
    }
    subcommand(shell, &words).map(|()| String::new())
}

/// Applies the settings from `go env -w`, which the environment overrides, and then the defaults.
fn read_settings(shell: &mut Shell) {
    let lines = shell.files.text(SETTINGS).unwrap_or_default().lines();
    for (name, value) in lines.rev().filter_map(|line| line.split_once('=')) {
        shell.vars.entry(name.into()).or_insert(value.into());
    }

    let gopath = path::join(shell.var("HOME"), "go");
    for (name, default) in [("GOOS", "linux"), ("GOARCH", "amd64"), ("GOPATH", &gopath)] {
        if shell.var(name).is_empty() {
            shell.vars.insert(name.into(), default.into());
        }
    }
}

fn subcommand(shell: &mut Shell, words: &[&str]) -> Result {
    match words {
        ["version"] | ["mod", "verify"] | ["generate"] | ["generate", "./..."] => Ok(()),
        ["mod", "download", ..] | ["get"] | ["get", .., "." | "./..."] => download(shell),
        ["mod", "tidy", ..] => tidy(shell),
        ["env", "-w", settings @ ..] => {
            let old = shell.files.text(SETTINGS).unwrap_or_default();
            let text = format!("{old}{}\n", settings.join("\n"));
            shell.write(SETTINGS, File::text(&text))
        }
        ["test" | "vet", ..] if shell.project.is_some() => download(shell),
        ["test" | "vet", args @ ..] => {
            // These subcommands also take flags after the packages.
            let mut flags = Flags::parse(args)?;
            let mut groups = flags.packages.split(|word| word.starts_with('-'));
            flags.packages = groups.next().unwrap_or_default();
            compile(shell, &flags).map(drop)
        }
        [subcommand @ ("build" | "install"), args @ ..] => {
            let flags = Flags::parse(args)?;
            if let Some(other) = flags.packages.iter().find(|it| it.contains('@')) {
                let rewrite = "The exercise can be solved without it, so remove it.";
                return unsupported(format!("installing {other}"), rewrite);
            }
            if flags.only_names_dependencies(shell) {
                return download(shell);
            }

            let (name, program) = match shell.project.clone() {
                Some(project) => compile_project(shell, &project, &flags)?,
                None if flags.names_file() => ("main".into(), compile(shell, &flags)?),
                None => ("shop".into(), compile(shell, &flags)?),
            };
            let output = match (*subcommand, flags.value("o"), shell.var("GOBIN")) {
                ("install", _, "") => format!("{}/bin/{name}", shell.var("GOPATH")),
                ("install", _, dir) => format!("{dir}/{name}"),
                (_, dir, _) if dir.ends_with('/') || shell.files.is_dir(&shell.path(dir)) => {
                    path::join(&shell.path(dir), &name)
                }
                (_, file, _) => file.into(),
            };
            shell.write(&output, program)
        }
        _ => unsupported(
            format!("`go {}`", words.join(" ")),
            "Use `go mod download` and `go build`.",
        ),
    }
}

/// A command line in Go's style, where flags have one dash and come before the packages.
struct Flags<'a> {
    values: Vec<(&'a str, &'a str)>,
    packages: &'a [&'a str],
}

impl<'a> Flags<'a> {
    fn parse(mut words: &'a [&'a str]) -> Result<Self> {
        let mut values = Vec::new();
        while let [word, rest @ ..] = words
            && word.starts_with('-')
        {
            let flag = word.trim_start_matches('-');
            let (name, value);
            ((name, value), words) = match (flag.split_once('='), rest) {
                (None, [value, rest @ ..]) if among(flag, VALUED) => ((flag, *value), rest),
                (pair, _) => (pair.unwrap_or((flag, "")), rest),
            };
            if !among(name, VALUED) && !among(name, PLAIN) {
                return unsupported(
                    format!("go's flag `-{name}`"),
                    "Check its spelling, or remove it.",
                );
            }
            values.push((name, value));
        }
        Ok(Self {
            values,
            packages: words,
        })
    }

    fn value(&self, name: &str) -> &'a str {
        self.values
            .iter()
            .rfind(|it| it.0 == name)
            .map_or("", |it| it.1)
    }

    /// Returns whether the command only compiles dependencies, in order to cache them.
    fn only_names_dependencies(&self, shell: &Shell) -> bool {
        let manifest = shell.files.text(&shell.path("go.mod")).unwrap_or_default();
        let words = manifest.split_whitespace();
        let modules = words.filter(|it| it.contains('/') && *it != module_path(manifest));
        let is_dependency = |name: &&str| {
            let has_package = |module: &str| module != "//" && path::below(module, name).is_some();
            let directory = name.split('/').next().unwrap_or_default();
            among(directory, STANDARD_LIBRARY) || modules.clone().any(has_package)
        };
        !self.packages.is_empty() && self.packages.iter().all(is_dependency)
    }

    fn names_file(&self) -> bool {
        self.packages.iter().any(|it| it.ends_with(".go"))
    }
}

/// Returns the text of go.mod, if the toolchain is recent enough for it.
fn manifest(shell: &Shell) -> Result<&str> {
    let Some(manifest) = shell.files.text(&shell.path("go.mod")) else {
        let mut manifests = shell.files.0.keys().filter(|it| it.ends_with("/go.mod"));
        if manifests.any(|it| path::below(&path::parent(it), &shell.dir).is_some()) {
            return unsupported("running go in a subdirectory", "Run it next to go.mod.");
        }
        return refused(format!("go: go.mod file not found in {}", shell.dir));
    };

    let required = manifest.lines().find_map(|line| line.strip_prefix("go "));
    let running = shell.files.text(GO_VERSION);
    if let (Some(required), Some(running)) = (
        required.and_then(minor_version),
        running.and_then(minor_version),
    ) {
        // Since 1.21, Go can download a later toolchain, but the official images turn that off.
        let upgrades = running >= 21 && shell.var("GOTOOLCHAIN") != "local";
        if running < required && !upgrades {
            return refused(format!(
                "go: go.mod requires go >= 1.{required} (running go 1.{running}). Use a later \
                 `golang` image"
            ));
        }
    }
    Ok(manifest)
}

/// Simulates `go mod tidy`, which keeps only the modules that the source code imports.
fn tidy(shell: &mut Shell) -> Result {
    let lines = manifest(shell)?.lines();
    let kept = Vec::from_iter(lines.filter(|line| !line.starts_with("require "))).join("\n");

    let files = shell.files.subtree(&shell.dir);
    if !files.iter().any(|(name, _)| name.ends_with(".go")) {
        shell.write_text("go.mod", &kept, false)?;
        return shell.write_text("go.sum", "", false);
    }
    if shell
        .files
        .text(&shell.path("go.sum"))
        .is_none_or(str::is_empty)
    {
        shell.write_text("go.sum", "# The latest versions\n", false)?;
    }
    download(shell)
}

fn download(shell: &mut Shell) -> Result {
    let manifest = manifest(shell)?;
    let module = match shell.var("GOMODCACHE") {
        "" => format!("{}/pkg/mod/{}", shell.var("GOPATH"), digest(manifest)),
        cache => format!("{cache}/{}", digest(manifest)),
    };
    if shell.files.get(&module).is_none() {
        shell.events.compiled_dependencies = true;
        shell.write(&module, File::new(Content::Data, MB))?;
    }
    Ok(())
}

fn compile(shell: &mut Shell, flags: &Flags) -> Result<File> {
    download(shell)?;
    let own = [".", "...", "main.go"].map(|it| shell.path(it));
    if let Some(other) = (flags.packages.iter())
        .find(|it| !among(it, "all shop shop/...") && !own.contains(&shell.path(it)))
    {
        return refused(format!(
            "go: `{other}` is not a package. The only one is `.`, and flags go before it"
        ));
    }
    let read = |name| shell.files.text(&shell.path(name)).map(String::from);
    let Some(source) = read("main.go") else {
        return refused(format!("go: no Go files in {}", shell.dir));
    };
    let lock = read("go.sum");
    if lock.as_deref() == Some("") && flags.value("mod") != "mod" {
        return refused(
            "go: no required module provides a package that main.go imports. `go mod tidy` removed \
             the requirement because it ran before main.go was copied, so use `go mod download` there",
        );
    }
    if lock.is_none() && flags.value("mod") != "mod" {
        return refused("go: missing go.sum entry for a module that main.go imports");
    }
    if shell.var("GOOS") != "linux" {
        return refused("go: a binary for this GOOS can't run in a Linux container");
    }
    if shell.var("GOARCH") != "amd64" {
        note::ignored(format!("`GOARCH={}`", shell.var("GOARCH")));
    }
    let program = Program {
        source,
        lock,
        release: !flags.value("gcflags").contains("-N"),
        linking: linking(shell, flags, false)?,
    };
    Ok(File::new(Content::Program(program), 8 * MB))
}

/// Returns the binary's default name and its contents.
fn compile_project(shell: &mut Shell, project: &Project, flags: &Flags) -> Result<(String, File)> {
    download(shell)?;
    let package = own::load(shell, project, flags.packages)?;

    let sums = |files: &Files, path: &str| files.text(path).is_some_and(|it| !it.is_empty());
    let lacks_sums = sums(&project.files, "/go.sum") && !sums(&shell.files, &shell.path("go.sum"));
    if lacks_sums && flags.value("mod").is_empty() && !shell.files.is_dir(&shell.path("vendor")) {
        return refused("go: missing go.sum entry for a module that your code imports");
    }
    if shell.var("GOOS") != "linux" {
        return refused("go: a binary for this GOOS can't run in a Linux container");
    }

    let linking = linking(shell, flags, package.needs_cgo)?;
    let program = Program {
        source: package.source,
        lock: None,
        release: true,
        linking,
    };
    Ok((package.name, File::new(Content::Program(program), 8 * MB)))
}

/// The `net` package uses the C library if cgo is enabled, which is the default if there is a C
/// compiler.
fn linking(shell: &Shell, flags: &Flags, needs_cgo: bool) -> Result<Linking> {
    let uses_cgo = match (shell.var("CGO_ENABLED"), shell.files.get("/usr/bin/gcc")) {
        ("1", None) => return refused("cgo: C compiler \"gcc\" not found"),
        ("0", _) | (_, None) => false,
        _ => needs_cgo || !flags.value("tags").contains("netgo"),
    };
    if needs_cgo && !uses_cgo {
        return refused(
            "go: go-sqlite3 requires cgo, so this program would fail at startup. Build it with a C \
             compiler, and without CGO_ENABLED=0",
        );
    }
    if uses_cgo && shell.files.get(C_HEADERS).is_none() {
        return packages::missing_c_headers(&shell.files, "go: compiling runtime/cgo failed");
    }
    Ok(match shell.files.content(LIBC) {
        _ if !uses_cgo || flags.value("ldflags").contains("-static") => Linking::Static,
        Some(Content::Glibc(version)) => Linking::Glibc(GLIBC_NEEDED.min(*version)),
        _ => Linking::Musl,
    })
}
