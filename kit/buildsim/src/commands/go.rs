//! Simulates the `go` command for a module with one package and one dependency.

use shellsim::among;

use crate::base_images::LIBC;
use crate::error::{Result, refused, unsupported};
use crate::filesystem::{Content, File, Linking, MB, Program, digest};
use crate::path;
use crate::shell::Shell;

/// The minimum glibc version (2.N) that a binary with cgo requires.
const GLIBC_NEEDED: u32 = 34;
const VALUED: &str = "o p mod tags ldflags gcflags asmflags installsuffix buildmode pgo run count";
const PLAIN: &str = "a v x trimpath buildvcs modcacherw race cover short";

pub(super) fn go(shell: &mut Shell, words: &[&str]) -> Result {
    match words {
        ["version"] | ["mod", "verify"] => Ok(()),
        ["mod", "download" | "tidy", ..] => download(shell),
        ["env", "-w", ..] => unsupported("`go env -w`", "Set the variable with `ENV` instead."),
        ["test" | "vet", args @ ..] => compile(shell, &Flags::parse(args)?).map(drop),
        [subcommand @ ("build" | "install"), args @ ..] => {
            let flags = Flags::parse(args)?;
            let program = compile(shell, &flags)?;
            let name = if flags.names_file() { "main" } else { "shop" };
            let output = match (*subcommand, flags.value("o"), shell.var("GOBIN")) {
                ("install", _, "") => format!("{}/bin/{name}", shell.var("GOPATH")),
                ("install", _, dir) => format!("{dir}/{name}"),
                (_, dir, _) if dir.ends_with('/') || shell.files.is_dir(&shell.path(dir)) => {
                    path::join(&shell.path(dir), name)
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

    fn names_file(&self) -> bool {
        self.packages.iter().any(|it| it.ends_with(".go"))
    }
}

fn download(shell: &mut Shell) -> Result {
    let Some(manifest) = shell.files.text(&shell.path("go.mod")) else {
        return refused(format!("go: go.mod file not found in {}", shell.dir));
    };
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
    if let Some(other) =
        (flags.packages.iter()).find(|it| **it != "shop" && !own.contains(&shell.path(it)))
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
    if lock.is_none() && flags.value("mod") != "mod" {
        return refused("go: missing go.sum entry for a module that main.go imports");
    }
    if !matches!(shell.var("GOOS"), "" | "linux") {
        return refused("go: a binary for this GOOS can't run in a Linux container");
    }
    let program = Program {
        source,
        lock,
        release: !flags.value("gcflags").contains("-N"),
        linking: linking(shell, flags)?,
    };
    Ok(File::new(Content::Program(program), 8 * MB))
}

/// The `net` package uses the C library if cgo is enabled, which is the default if there is a C
/// compiler.
fn linking(shell: &Shell, flags: &Flags) -> Result<Linking> {
    let uses_cgo = match (shell.var("CGO_ENABLED"), shell.files.get("/usr/bin/gcc")) {
        ("1", None) => return refused("cgo: C compiler \"gcc\" not found"),
        ("0", _) | (_, None) => false,
        _ => !flags.value("tags").contains("netgo"),
    };
    Ok(match shell.files.content(LIBC) {
        _ if !uses_cgo || flags.value("ldflags").contains("-static") => Linking::Static,
        Some(Content::Glibc(version)) => Linking::Glibc(GLIBC_NEEDED.min(*version)),
        _ => Linking::Musl,
    })
}
