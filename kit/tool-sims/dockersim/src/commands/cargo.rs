//! Simulates `cargo` and its plugins. Like the real cargo, it treats a source file as
//! changed only if its modification time is later than the last build.

use shellsim::among;
use shellsim::cargo::{Invocation, MissingComponents};

use super::{Args, packages};
use crate::base_images::{CARGO_BIN, LIBC, RUST_VERSION, TARGETS, minor_version};
use crate::error::{Result, refused, unsupported};
use crate::filesystem::{Content, File, Linking, MB, Program, digest};
use crate::path;
use crate::project::rust;
use crate::shell::Shell;

/// The minimum glibc version (2.N) that `shop` requires.
const GLIBC_NEEDED: u32 = 34;

/// The oldest Rust (1.N) that compiles the dependencies in the project's Cargo.lock.
const RUST_NEEDED: u32 = 65;

/// The subcommands of plugins that only check the project.
const CHECKERS: &str = "audit deny machete nextest";

pub(super) fn cargo(shell: &mut Shell, words: &[&str]) -> Result {
    let call = Invocation::parse(words);
    let (subcommand, forwarded) = (call.subcommand, call.forwarded().to_vec());
    let is_plugin = among(subcommand, CHECKERS)
        || among(subcommand, "auditable binstall chef clippy fmt zigbuild");
    if is_plugin
        && shell
            .files
            .get(&format!("{CARGO_BIN}/cargo-{subcommand}"))
            .is_none()
    {
        let missing = MissingComponents::minimal_profile().error(subcommand);
        return refused(missing.unwrap_or(format!("cargo: no such command: `{subcommand}`")));
    }
    if let Some(error) = call.usage_error() {
        return refused(error);
    }
    match subcommand {
        "new" | "init" => return new(shell, &call.args),
        "auditable" => return cargo(shell, &call.words),
        "install" | "binstall" if !call.args.operands.is_empty() && !call.args.has("--path") => {
            let names = call
                .args
                .operands
                .iter()
                .filter_map(|name| name.split('@').next());
            return packages::tools(
                &mut shell.files,
                CARGO_BIN,
                &names.collect::<Vec<_>>().join(" "),
            );
        }
        "rustc" => {
            let flags = format!("{} {}", shell.var("RUSTFLAGS"), forwarded.join(" "));
            shell.vars.insert("RUSTFLAGS".into(), flags);
        }
        _ => {}
    }
    let mut args = call.args;
    args.operands.insert(0, subcommand);
    check_selection(shell, &args)?;
    if let Some(manifest) = args.value("--manifest-path") {
        shell.dir = path::parent(&shell.path(manifest));
    }
    let skips_binary =
        args.has("--lib --tests --examples --benches") && !args.has("--bin --bins --all-targets");
    match args.operands[..] {
        _ if args.values("--target").len() > 1 => unsupported(
            "several `--target` options",
            "Run cargo once for each target.",
        ),
        ["build"] if skips_binary => dependencies(shell, &args).map(drop),
        ["build" | "rustc" | "zigbuild"] => build(shell, &args).map(drop),
        ["fetch" | "tree"] => fetch(shell, &args),
        ["update" | "generate-lockfile", ..] => {
            fetch(shell, &args)?;
            shell.write_text("Cargo.lock", "# The latest versions\n", false)
        }
        ["" | "fmt" | "version", ..] => Ok(()),
        ["test" | "check" | "clippy" | "doc" | "nextest", ..] => {
            dependencies(shell, &args).map(drop)
        }
        ["clean"] => clean(shell, &args),
        ["run"] => {
            let program = build(shell, &args)?;
            shell
                .start(&[vec![program.as_str()], forwarded].concat())
                .map(drop)
        }
        ["install", ..] if !args.has("--git --list") => install(shell, &args),
        ["chef", step @ ("prepare" | "cook")] => chef(shell, step, &args),
        _ if among(subcommand, CHECKERS) => Ok(()),
        _ => unsupported(
            format!("`cargo {}`", args.operands.join(" ")),
            "Build with `cargo build`, `cargo install --path` or `cargo chef` instead.",
        ),
    }
}

/// Returns the name of the package and its binary.
fn package(shell: &Shell) -> String {
    let project = shell.project.as_ref();
    let manifest = project.and_then(|project| project.files.text("/Cargo.toml"));
    let name = manifest.and_then(|manifest| rust::setting(manifest, "name"));
    name.unwrap_or("shop").into()
}

/// Checks that the project has the package, the binary and the features that the options select.
fn check_selection(shell: &Shell, args: &Args) -> Result {
    let package = package(shell);
    if args
        .values("--bin -p --package")
        .iter()
        .any(|name| *name != package)
    {
        return refused(format!("cargo: the only package and binary is `{package}`"));
    }
    let lists = args.values("-F --features");
    let mut features = lists.iter().flat_map(|list| list.split([',', ' ']));
    match features.find(|name| !matches!(*name, "" | "default") && !name.contains('/')) {
        Some(name) => refused(format!(
            "cargo: `{package}` does not contain the feature `{name}`"
        )),
        None => Ok(()),
    }
}

/// Returns the lines of the `.cargo/config.toml` files that apply, the nearest file first.
fn configuration(shell: &Shell) -> Vec<&str> {
    let parents = std::iter::successors(Some(shell.dir.clone()), |dir| {
        (dir != "/").then(|| path::parent(dir))
    });
    let dirs = parents
        .map(|dir| path::join(&dir, ".cargo"))
        .chain([shell.var("CARGO_HOME").into()]);
    let paths = dirs.flat_map(|dir| ["config", "config.toml"].map(|name| path::join(&dir, name)));
    let texts = paths.filter_map(|path| shell.files.text(&path));
    texts
        .flat_map(str::lines)
        .filter(|line| !line.trim_start().starts_with('#'))
        .collect()
}

/// Returns a setting from the command line, the environment or the configuration, in that order.
fn setting<'a>(shell: &'a Shell, args: &Args<'a>, key: &str, variable: &str) -> &'a str {
    let in_file = configuration(shell).into_iter().find_map(|line| {
        let (name, value) = line.split_once('=')?;
        (name.trim() == key).then(|| value.trim().trim_matches(['"', '\'']))
    });
    let in_env = shell.vars.get(variable).map(String::as_str);
    args.value(&format!("--{key}"))
        .or(in_env)
        .or(in_file)
        .unwrap_or_default()
}

fn read(shell: &Shell, path: &str) -> Option<String> {
    shell.files.text(&shell.path(path)).map(String::from)
}

fn new(shell: &mut Shell, args: &Args) -> Result {
    shell.dir = shell.path(args.operands.first().unwrap_or(&"."));
    if read(shell, "Cargo.toml").is_some() {
        return refused("`cargo init` cannot be run on existing Cargo packages");
    }
    shell.write("Cargo.toml", File::text("[package]"))?;
    if args.has("--lib") {
        return shell.write("src/lib.rs", File::text(""));
    }
    shell.write(
        "src/main.rs",
        File::text("fn main() { println!(\"Hello, world!\"); }"),
    )
}

fn fetch(shell: &mut Shell, args: &Args) -> Result {
    if read(shell, "Cargo.toml").is_none() {
        return refused(format!(
            "cargo: could not find `Cargo.toml` in `{}`",
            shell.dir
        ));
    }
    if read(shell, "src/main.rs")
        .or(read(shell, "src/lib.rs"))
        .is_none()
    {
        return refused(format!(
            "cargo: no targets specified in the manifest: `{}` has neither src/main.rs nor src/lib.rs",
            shell.dir
        ));
    }
    if args.has("--locked --frozen") && read(shell, "Cargo.lock").is_none() {
        return refused("cargo: Cargo.lock is missing, and --locked prevents creating it");
    }
    let crates = format!("{}/registry/cache/crates", shell.var("CARGO_HOME"));
    if shell.files.get(&crates).is_some() {
        return Ok(());
    }
    if args.has("--offline --frozen") || shell.var("CARGO_NET_OFFLINE") == "true" {
        return refused(
            "cargo: the dependencies have not been downloaded, and this build is offline",
        );
    }
    shell.write(&crates, File::new(Content::Data, 10 * MB))
}

/// The build settings selected by options and environment variables.
struct Plan {
    target_dir: String,
    out: String,
    release: bool,
    linking: Linking,
    lock: Option<String>,
}

/// Returns whether a profile is built in, or whether the Dockerfile may have defined it.
fn may_have_profile(shell: &Shell, name: &str) -> bool {
    let variable = format!(
        "CARGO_PROFILE_{}_INHERITS",
        name.to_uppercase().replace('-', "_")
    );
    let settings = configuration(shell).concat() + &read(shell, "Cargo.toml").unwrap_or_default();

    among(name, "bench test")
        || shell.vars.contains_key(&variable)
        || settings.contains(&format!("profile.{name}"))
}

fn plan(shell: &Shell, args: &Args) -> Result<Plan> {
    let installing = args.operands[0] == "install";
    let release = match args.value("--profile") {
        None => args.has("-r --release") || installing && !args.has("--debug"),
        Some(profile @ ("release" | "dev")) => profile == "release",
        Some(other) if may_have_profile(shell, other) => {
            return unsupported(format!("cargo's profile `{other}`"), "Use `--release`.");
        }
        Some(other) => return refused(format!("cargo: profile `{other}` is not defined")),
    };
    let target = setting(shell, args, "target", "CARGO_BUILD_TARGET");
    if shell.files.get(&path::join(TARGETS, target)).is_none() {
        return refused(format!(
            "cargo: can't find crate for `core`: the target {target} is not installed (`rustup target add`)"
        ));
    }
    let flag = |flag| {
        let variables = shell
            .vars
            .iter()
            .filter(|(name, _)| name.ends_with("RUSTFLAGS"));
        let mut texts = variables
            .map(|(_, value)| value.as_str())
            .chain(configuration(shell));
        texts.any(|text| text.contains(flag))
    };
    let linking = match shell.files.content(LIBC) {
        _ if flag("+crt-static") => Linking::Static,
        Some(Content::Glibc(version)) if !target.ends_with("musl") => {
            Linking::Glibc(GLIBC_NEEDED.min(*version))
        }
        _ if flag("-crt-static") => Linking::Musl,
        _ => Linking::Static,
    };
    let target_dir = shell.path(
        match setting(shell, args, "target-dir", "CARGO_TARGET_DIR") {
            "" => "target",
            dir => dir,
        },
    );
    let out = path::join(
        &path::join(&target_dir, target),
        if release { "release" } else { "debug" },
    );
    let lock = read(shell, "Cargo.lock").filter(|_| !installing || args.has("--locked --frozen"));
    Ok(Plan {
        target_dir,
        out,
        release,
        linking,
        lock,
    })
}

/// Compiles the dependencies unless they are already built. The returned number is a fingerprint of
/// their inputs.
fn dependencies(shell: &mut Shell, args: &Args) -> Result<(Plan, u64)> {
    fetch(shell, args)?;
    let version = shell.files.text(RUST_VERSION).and_then(minor_version);
    if let Some(minor @ ..RUST_NEEDED) = version {
        return refused(format!(
            "cargo: the dependencies require rustc 1.{RUST_NEEDED} or newer, but this image has \
             1.{minor}. Use a later `rust` image"
        ));
    }

    let plan = plan(shell, args)?;
    let settings: Vec<_> = shell
        .vars
        .iter()
        .filter(|(name, _)| name.ends_with("RUSTFLAGS") || name.starts_with("CARGO_PROFILE_"))
        .collect();
    let only_checked = matches!(args.operands[0], "check" | "clippy");
    let id = digest((
        read(shell, "Cargo.toml"),
        &plan.lock,
        settings,
        plan.linking,
        only_checked,
    ));
    let parts = [
        format!("{}/deps/libhttparse-{id}.rlib", plan.out),
        format!("{}/.fingerprint/httparse-{id}/lib", plan.out),
    ];
    for part in parts {
        if shell.files.get(&part).is_none() {
            shell.events.compiled_dependencies = true;
            shell.write(&part, File::new(Content::Data, 10 * MB))?;
        }
    }
    Ok((plan, id))
}

/// Builds the binary and returns its path.
fn build(shell: &mut Shell, args: &Args) -> Result<String> {
    let (
        Plan {
            out,
            release,
            linking,
            lock,
            ..
        },
        id,
    ) = dependencies(shell, args)?;
    let name = package(shell);
    let (compiled, stamp, program) = (
        format!("{out}/deps/{}-{id}", name.replace('-', "_")),
        format!("{out}/.fingerprint/{name}-{id}/bin-{name}"),
        format!("{out}/{name}"),
    );
    let Some(source) = read(shell, "src/main.rs") else {
        return Ok(program);
    };
    let time = |path: &str| shell.files.get(&shell.path(path)).map(|file| file.modified);
    if time(&compiled).is_none() || time("src/main.rs") > time(&stamp) {
        if !source.contains("fn main") {
            return refused("cargo: `main` function not found in src/main.rs");
        }
        if let Some(project) = &shell.project {
            rust::check_build(shell, project, linking)?;
        }
        shell.write(
            &compiled,
            File::new(
                Content::Program(Program {
                    source,
                    lock,
                    release,
                    linking,
                }),
                MB,
            ),
        )?;
        shell.write(&stamp, File::text(""))?;
    }
    shell.write(&program, shell.files.need(&compiled)?.clone())?;
    Ok(program)
}

fn install(shell: &mut Shell, args: &Args) -> Result {
    let root = shell.path(args.value("--root").unwrap_or(shell.var("CARGO_HOME")));
    let Some(project) = args.value("--path") else {
        return refused("cargo: use `cargo install --path .` to install this package");
    };
    shell.dir = shell.path(project);
    let program = build(shell, args)?;
    shell.write(
        &path::join(&root, &format!("bin/{}", package(shell))),
        shell.files.need(&program)?.clone(),
    )
}

fn clean(shell: &mut Shell, args: &Args) -> Result {
    let Plan {
        target_dir, out, ..
    } = plan(shell, args)?;
    let patterns = if args.has("-p --package") {
        let name = package(shell);
        vec![format!("{out}/{name}"), format!("{out}/*/{name}-*")]
    } else if args.has("-r --release --profile") {
        vec![out]
    } else {
        vec![target_dir]
    };
    for pattern in patterns {
        for path in shell.files.glob(&pattern) {
            shell.files.remove(&path);
        }
    }
    Ok(())
}

/// Simulates `cargo chef`. A recipe contains the manifest and the lockfile, but no source code.
fn chef(shell: &mut Shell, step: &str, args: &Args) -> Result {
    const FILES: [&str; 2] = ["Cargo.toml", "Cargo.lock"];
    let recipe = args.value("--recipe-path").unwrap_or("recipe.json");
    if step == "prepare" {
        fetch(shell, args)?;
        let texts: Vec<String> = FILES.iter().filter_map(|file| read(shell, file)).collect();
        return shell.write_text(recipe, &texts.join("\0"), false);
    }
    for (file, text) in FILES
        .iter()
        .zip(shellsim::Host::read(shell, &shell.path(recipe))?.split('\0'))
    {
        shell.write_text(file, text, false)?;
    }
    shell.write("src/main.rs", File::text("fn main() {}"))?;
    dependencies(shell, args).map(drop)
}
