//! Keeps the learner's Go settings from breaking a project, and finds out when they have.
//!
//! The settings that decide *what* is built are overridden. Those for caches, proxies and the C
//! compiler still apply, because the machine may need them. See `go help environment`.

pub(crate) mod for_exercises;

use std::collections::HashMap;
use std::io::Read as _;
use std::path::{Path, PathBuf};
use std::process::Command;

use backlings_base::fs_util;
use backlings_base::supervise::{self, Cancel, Supervisor};
use backlings_base::syntax::{Syntax, Token};
use backlings_course::File;
use backlings_course::project::config::ProjectConfig;

use super::sample::{Sample, shell_settings};
use crate::external::tool::Version;
use crate::{EnvironmentError, INSTALL_C_TOOLCHAIN, JudgeError, Overrides, set_env};

pub(crate) const INSTALL: &str = "install Go from https://go.dev/dl, and put it first on your PATH";
/// The first release with all the flags that are used here.
const OLDEST: Version = Version(1, 20, 0);
/// Flags in `GOFLAGS` with which Go doesn't build the project's executable, run all of its tests or
/// report errors as text.
const DROPPED_FLAGS: [&str; 8] = [
    "n",
    "o",
    "buildmode",
    "modfile",
    "list",
    "run",
    "skip",
    "json",
];
/// Keeps flags such as `-json` from changing a query's output. An empty value wouldn't override
/// `go env -w`.
const NO_FLAGS: (&str, &str) = ("GOFLAGS", " ");
/// The imports that only work with cgo.
const CGO_IMPORTS: [&str; 2] = ["C", "github.com/mattn/go-sqlite3"];
/// Keeps a query from switching to another toolchain.
pub(crate) const LOCAL: (&str, &str) = ("GOTOOLCHAIN", "local");
/// Lets a query switch toolchains, but not download one.
pub(crate) const OFFLINE: (&str, &str) = ("GOPROXY", "off");

/// The `go` command, as one project uses it.
pub struct Go<'a> {
    pub(crate) program: PathBuf,
    dir: &'a Path,
    files: &'a [File],
}

impl<'a> Go<'a> {
    /// Finds Go for the project that has these files and runs its commands in `dir`.
    ///
    /// # Errors
    /// Fails if Go isn't installed.
    pub fn find(dir: &'a Path, files: &'a [File]) -> Result<Self, EnvironmentError> {
        let config = ProjectConfig::among(files).ok();
        let name = config.as_ref().and_then(named_in).unwrap_or("go");
        let program = which::which_in(name, std::env::var_os("PATH"), dir)
            .map_err(|_| EnvironmentError::new("`go` was not found on your PATH", INSTALL))?;
        Ok(Self {
            program,
            dir,
            files,
        })
    }

    /// Checks the installation without downloading anything, and returns its version and path.
    ///
    /// # Errors
    /// Fails if it can't build the project.
    pub fn check(&self, supervisor: &Supervisor) -> Result<String, EnvironmentError> {
        self.check_responds()?;
        self.check_requirements()?;
        if let Err(JudgeError::Environment(error)) = self.run_sample(supervisor, &Cancel::new()) {
            return Err(error);
        }
        let version = self.version(OFFLINE).or_else(|| self.version(LOCAL));
        let version = version.map(|it| format!("{it}, ")).unwrap_or_default();
        Ok(format!("{version}{}", self.program.display()))
    }

    /// Returns the settings for the project's commands. Each has a value, because a variable that is
    /// unset or empty doesn't override `go env -w`.
    pub(crate) fn overrides(&self) -> Overrides {
        let mut env = Overrides::new();
        let args = [
            "env",
            "GOHOSTOS",
            "GOHOSTARCH",
            "GOCACHE",
            "GOMODCACHE",
            "GOPATH",
            "GOWORK",
            "GOVERSION",
        ];
        let settings = self.query(&args, LOCAL).unwrap_or_default();
        let settings: Vec<&str> = settings.lines().collect();
        let [os, arch, cache, modules, path, workspace, version] = settings[..] else {
            return env;
        };

        set_env(&mut env, "GOOS", os);
        set_env(&mut env, "GOARCH", arch);
        // These tell us where `go run` has to be able to write.
        set_env(&mut env, "GOCACHE", cache);
        set_env(&mut env, "GOMODCACHE", modules);
        set_env(&mut env, "GOPATH", path);
        let is_too_old = Version::find(version).is_some_and(|version| version < OLDEST);
        if self.text("go.mod").is_none() || is_too_old {
            return env;
        }
        set_env(&mut env, "GO111MODULE", "on");

        let configured_flags = self.flags().unwrap_or_default();
        // Debug information takes a third of a rebuild, and stack traces don't need it. This comes
        // first, so that the learner's own `-ldflags` replaces it.
        let mut flags = vec!["-ldflags=-w"];
        let configured = configured_flags.split_whitespace();
        flags.extend(configured.filter(|flag| self.keeps(flag)));
        // Stamping fails in a repository that is damaged or belongs to another user.
        flags.push("-buildvcs=false");
        set_env(&mut env, "GOFLAGS", flags.join(" "));

        if self.updates_go_mod(&flags) {
            set_env(&mut env, "GOWORK", "off");
        } else if self.text("go.work").is_some() {
            set_env(&mut env, "GOWORK", "auto");
        } else if workspace.is_empty() || !self.builds_in_workspace() {
            set_env(&mut env, "GOWORK", "off");
        }
        env
    }

    /// Returns the learner's `GOFLAGS`. They also apply to this query, so it overrides those that
    /// would change its output.
    fn flags(&self) -> Option<String> {
        let args = ["env", "-json", "-w=false", "-u=false", "GOFLAGS"];
        let output = supervise::probe(&mut self.command(&args, LOCAL)).ok()?;
        let mut settings: HashMap<String, String> = serde_json::from_slice(&output.stdout).ok()?;
        settings.remove("GOFLAGS")
    }

    fn keeps(&self, flag: &str) -> bool {
        let flag = flag.trim_start_matches('-');
        match flag.split_once('=').unwrap_or((flag, "")) {
            ("mod", "vendor") => self.dir.join("vendor").is_dir(),
            (name, _) => !DROPPED_FLAGS.contains(&name),
        }
    }

    /// Returns whether the project is built with `-mod=mod`, which Go rejects in a workspace.
    fn updates_go_mod(&self, flags: &[&str]) -> bool {
        let config = ProjectConfig::among(self.files);
        let words = config.map(|it| [it.build, it.start].concat().join("="));
        flags.contains(&"-mod=mod") || words.is_ok_and(|it| it.contains("-mod=mod"))
    }

    /// Returns whether a surrounding `go.work` is valid and lists the project, which may then depend
    /// on its other modules.
    fn builds_in_workspace(&self) -> bool {
        let modules = self.query(&["list", "-m", "-f={{.Dir}}"], OFFLINE);
        let own = self.dir.canonicalize().ok();
        modules.is_ok_and(|all| {
            all.lines()
                .any(|it| Path::new(it).canonicalize().ok() == own)
        })
    }

    /// Fails if `go` hangs, which a build would only find out after its much longer timeout.
    pub(crate) fn check_responds(&self) -> Result<(), EnvironmentError> {
        match supervise::probe(&mut self.command(&["version"], LOCAL)) {
            Err(error) if supervise::is_timeout(&error) => Err(EnvironmentError::new(
                format!("cannot run {}: {error}", self.program.display()),
                "run `go version` in the project's directory to see what it is waiting for",
            )),
            _ => Ok(()),
        }
    }

    /// Checks that Go is as new as `go.mod` asks for, and that cgo is enabled if the code needs it.
    pub(crate) fn check_requirements(&self) -> Result<(), EnvironmentError> {
        let mut directives = self.text("go.mod").unwrap_or_default().lines();
        let required = directives.find_map(|it| Version::find(it.trim().strip_prefix("go ")?));
        if let (Some(required), Some(installed)) = (required, self.version(OFFLINE))
            && installed < required
        {
            let what = format!(
                "the project needs a newer Go: go.mod asks for {required}, but {} is {installed}",
                self.program.display()
            );
            let help = format!("{INSTALL}; if you have already, check `go env GOTOOLCHAIN`");
            return Err(EnvironmentError::new(what, help));
        }

        if self.lacks_cgo() {
            return Err(EnvironmentError::new(
                "the project uses C code, such as SQLite, but cgo is disabled (CGO_ENABLED=0)",
                format!(
                    "run `unset CGO_ENABLED` and `go env -w CGO_ENABLED=1`; if you have no C \
                     compiler, {INSTALL_C_TOOLCHAIN}"
                ),
            ));
        }
        Ok(())
    }

    /// Returns whether the code needs cgo, and the build would run without it.
    fn lacks_cgo(&self) -> bool {
        if !self.imports(&CGO_IMPORTS) {
            return false;
        }

        // If a script runs `go`, that script may enable cgo itself.
        let runs_go_directly =
            ProjectConfig::among(self.files).is_ok_and(|config| named_in(&config).is_some());
        let enables_cgo = |file: &File| file.text().contains("CGO_ENABLED=1");
        if !runs_go_directly && self.files.iter().any(enables_cgo) {
            return false;
        }

        self.query(&["env", "CGO_ENABLED"], LOCAL).as_deref() == Ok("0\n")
    }

    fn imports(&self, packages: &[&str]) -> bool {
        self.files
            .iter()
            .filter(|file| file.name.ends_with(".go"))
            .filter_map(|file| str::from_utf8(&file.bytes).ok())
            .filter(|source| !source.contains("//go:build"))
            .flat_map(imported_packages)
            .any(|path| packages.contains(&path.as_str()))
    }

    /// Builds and runs an empty program, which finds any other setting that is broken.
    pub(crate) fn run_sample(
        &self,
        supervisor: &Supervisor,
        cancel: &Cancel,
    ) -> Result<(), JudgeError> {
        if self.version(LOCAL).is_some_and(|it| it < OLDEST) {
            return Ok(());
        }

        let module = tempfile::tempdir()?;
        let mut code = String::from("package main\n");
        // If cgo is enabled, `net` needs a working C compiler.
        if self.imports(&["net", "net/http"]) || self.imports(&CGO_IMPORTS) {
            code += "import _ \"net\"\n";
        }
        code += "func main() {}\n";
        fs_util::write(&module.path().join("main.go"), code)?;
        fs_util::write(&module.path().join("go.mod"), "module sample\n\ngo 1.20\n")?;

        let mut env = self.overrides();
        set_env(&mut env, "GOWORK", "off");
        set_env(&mut env, OFFLINE.0, OFFLINE.1);
        let dir_option = format!("-C={}", module.path().display());
        let sample = Sample {
            language: "Go",
            program: self.program.clone(),
            args: vec!["run".into(), dir_option, ".".into()],
            env,
            help: format!(
                "check the settings that `go env -changed` lists{}, and remove the wrong one with \
                 `unset NAME` or `go env -u NAME`",
                shell_settings(&["GO", "CGO_", "CC"])
            ),
        };
        sample.run(supervisor, self.dir, cancel)
    }

    fn version(&self, setting: (&str, &str)) -> Option<Version> {
        Version::find(&self.query(&["version"], setting).ok()?)
    }

    /// Returns the output of a quick command, or why it failed.
    pub(crate) fn query(&self, args: &[&str], setting: (&str, &str)) -> Result<String, String> {
        let mut go = self.command(args, setting);
        let output = supervise::probe(go.envs([NO_FLAGS])).map_err(|error| error.to_string())?;
        if output.status.success() {
            return Ok(String::from_utf8_lossy(&output.stdout).into());
        }

        let errors = String::from_utf8_lossy(&output.stderr);
        let cause = errors.trim().lines().next();
        Err(cause.map_or_else(|| output.status.to_string(), String::from))
    }

    fn command(&self, args: &[&str], setting: (&str, &str)) -> Command {
        let mut go = Command::new(&self.program);
        go.args(args).current_dir(self.dir);
        go.envs([setting, ("GO111MODULE", "on")]);
        go
    }

    fn text(&self, name: &str) -> Option<&str> {
        let file = self.files.iter().find(|it| it.name == name)?;
        str::from_utf8(&file.bytes).ok()
    }
}

/// Returns the strings before a file's first declaration, which are its imports.
fn imported_packages(source: &str) -> Vec<String> {
    let mut packages = Vec::new();
    for token in Syntax::GO.tokenize(source) {
        match token {
            Token::Quoted(_, path) => packages.push(path),
            Token::Word(word) if ["const", "func", "type", "var"].contains(&word.as_str()) => break,
            _ => {}
        }
    }
    packages
}

/// Returns the `go` that the build or start command runs directly.
pub(crate) fn named_in(config: &ProjectConfig) -> Option<&str> {
    let program = config.build.first().or(config.start.first())?;
    Path::new(program).ends_with("go").then_some(program)
}

/// Explains why `path` is no executable, if `go build` has written a package's archive there.
pub(crate) fn not_main(path: &Path) -> Option<&'static str> {
    let mut magic = [0; 17];
    std::fs::File::open(path)
        .ok()?
        .read_exact(&mut magic)
        .ok()?;
    (&magic == b"!<arch>\n__.PKGDEF").then_some(
        "Go built a library instead of an executable, because the package isn't named `main`. Start \
         each of its files with `package main`. If your `main` function is in another directory, \
         such as ./cmd/server, name that one in the build command.",
    )
}

/// Recognizes the output of a build that couldn't get its toolchain or its modules.
pub(crate) fn download_error(output: &str) -> Option<EnvironmentError> {
    const CAUSES: [(&[&str], &str); 4] = [
        (
            &["dial tcp", "proxyconnect", "x509: ", "TLS handshake"],
            "connect to the network once, then save again; behind a proxy, check HTTPS_PROXY and \
             `go env GOPROXY`",
        ),
        (
            &[
                "GOPROXY",
                "proxy URL",
                "GOAUTH",
                ": 401 ",
                ": 403 ",
                ": 407 ",
                ": 502 ",
                ": 503 ",
            ],
            "check the module proxy in `go env GOPROXY GOAUTH`, then save again",
        ),
        (
            &["GOSUMDB", "verifying module: ", "GOVCS", "exec: \"git\""],
            "check `go env GOSUMDB GOPRIVATE GOVCS`, then save again",
        ),
        (
            &["GOMODCACHE", "module cache", "go.mod cache"],
            "check that `go env GOMODCACHE` is a directory that you can write to, then save again",
        ),
    ];

    let is_too_old = |line: &&str| {
        line.starts_with("go: ")
            && (line.ends_with("toolchain not available") || line.contains("requires go >="))
    };
    if let Some(line) = output.lines().find(is_too_old) {
        return Some(EnvironmentError::new(
            format!("the project needs a newer Go than the one that is installed: {line}"),
            "install it from https://go.dev/dl or, to let Go download it, check `go env \
             GOTOOLCHAIN` and name a full version in go.mod, such as `go 1.24.0`",
        ));
    }
    if !output.contains("go:") {
        return None;
    }

    // The compiler's errors, which quote the learner's code, follow a line with the package's name.
    let lines: Vec<&str> = output
        .lines()
        .take_while(|line| !line.starts_with("# "))
        .filter(|line| line.contains("go:") || line.starts_with('\t'))
        .collect();
    for (signs, help) in CAUSES {
        let has_sign = |line: &str| signs.iter().any(|sign| line.contains(sign));
        if let Some(line) = lines.iter().find(|line| has_sign(line)) {
            let what = format!(
                "the project's modules could not be downloaded: {}",
                line.trim()
            );
            return Some(EnvironmentError::new(what, help));
        }
    }
    None
}
