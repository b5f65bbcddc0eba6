//! Simulates `pip install` and `pip wheel`.

use shellsim::among;
use sim_common::{limitation, note};

use super::environment::{Environment, Package, SYSTEM, module, script, user_base};
use super::uv;
use crate::commands::Args;
use crate::commands::packages::{self, C_HEADERS, PG_CONFIG};
use crate::error::{Result, refused, unsupported};
use crate::path;
use crate::shell::Shell;

const VALUED: &str = "-r --requirement -w --wheel-dir -f --find-links -t --target --prefix \
    --cache-dir --root-user-action --progress-bar --timeout --default-timeout";
const PLAIN: &str = "-q --quiet -v -U --upgrade -I --ignore-installed --user --no-cache-dir \
    --no-cache --no-deps --no-index --no-compile --compile --prefer-binary --no-input \
    --no-warn-script-location --disable-pip-version-check --break-system-packages";
const SKIPPED_VALUED: &str = "-i --index-url --extra-index-url --trusted-host --proxy --retries \
    --cert --no-binary --upgrade-strategy --use-feature --exists-action --log";
const SKIPPED_PLAIN: &str = "--verbose --no-color --isolated --pre --force-reinstall --use-pep517 \
    --no-warn-conflicts --no-clean";

/// The options that matter even if they aren't on the command line.
const SETTINGS: [&str; 6] = [
    "prefix",
    "target",
    "user",
    "find-links",
    "no-index",
    "wheel-dir",
];

/// The oldest Python (3.N) that the project's version of Gunicorn supports.
const GUNICORN_NEEDS: (&str, u32) = ("gunicorn==27.", 10);

pub(super) fn pip(shell: &mut Shell, python: &Environment, words: &[&str]) -> Result {
    if let ["--version" | "check" | "list"] | ["cache", "purge"] = words {
        return Ok(());
    }

    record_configuration(shell);
    let from_env = options_from_env(shell);
    let all = Vec::from_iter(
        from_env
            .iter()
            .map(String::as_str)
            .chain(words.iter().copied()),
    );
    let valued = format!("{VALUED} {SKIPPED_VALUED}");
    let args = Args::only(&all, &valued, &format!("{PLAIN} {SKIPPED_PLAIN}"))?;
    args.note_other_options("pip", &format!("{VALUED} {PLAIN}"));

    let [subcommand @ ("install" | "wheel"), named @ ..] = &args.operands[..] else {
        let what = format!("`pip {}`", words.join(" "));
        return unsupported(what, "Use `pip install` or `pip wheel`.");
    };
    let wanted = requirements(shell, named, &args.values("-r --requirement"))?;
    if *subcommand == "install" {
        return install(shell, python, &args, &wanted);
    }

    let dir = args.value("-w --wheel-dir").unwrap_or(".");
    for requirement in wanted {
        let package = obtain(shell, python, &args, &requirement)?;
        let wheel = format!("{dir}/{}.whl", package.requirement.replace("==", "-"));
        shell.write(&wheel, package.file())?;
        shell.events.compiled_dependencies = true;
    }
    Ok(())
}

/// The simulator doesn't read pip.conf, which matters if it moves the packages elsewhere.
fn record_configuration(shell: &Shell) {
    let paths = shell.files.0.keys();
    for path in paths.filter(|path| path::name(path) == "pip.conf") {
        let mut lines = shell.files.text(path).unwrap_or_default().lines();
        let names = |line: &str| {
            line.split([' ', '='])
                .next()
                .is_some_and(|key| SETTINGS.contains(&key))
        };
        if lines.any(names) {
            limitation::unmodeled(path, "Pass those settings to pip as options instead.");
        } else {
            note::ignored(path.clone());
        }
    }
}

/// Returns the options that are set by variables such as `PIP_PREFIX`.
fn options_from_env(shell: &Shell) -> Vec<String> {
    let option = |name: &str| {
        let value = shell.var(&format!("PIP_{}", name.to_uppercase().replace('-', "_")));
        let is_off = value.is_empty() || among(&value.to_lowercase(), "0 false no off");
        (!is_off).then(|| format!("--{name}={value}"))
    };
    SETTINGS.into_iter().filter_map(option).collect()
}

/// Returns the requirements that are `named` on the command line, followed by those in `files`.
pub(super) fn requirements(shell: &Shell, named: &[&str], files: &[&str]) -> Result<Vec<String>> {
    let mut wanted = Vec::from_iter(named.iter().map(|name| name.to_string()));
    for file in files {
        let Some(text) = shell.readable_text(file) else {
            return refused(format!(
                "pip: could not open the requirements file {}",
                shell.path(file)
            ));
        };
        wanted.extend(text.replace("\\\n", "").lines().filter_map(requirement_in));
    }

    for requirement in &mut wanted {
        if !requirement.contains('/') && !requirement.ends_with(".whl") {
            *requirement = requirement.to_lowercase().replace('_', "-");
        }
    }
    // FastAPI's extras include its server.
    if wanted.iter().any(|it| it.starts_with("fastapi[")) {
        wanted.push("uvicorn".into());
    }
    Ok(wanted)
}

/// Returns the requirement on a line of a requirements file, without its marker and hashes.
fn requirement_in(line: &str) -> Option<String> {
    let line = line.split(['#', ';']).next()?.trim();
    if line.starts_with('-') {
        limitation::unmodeled(
            &format!("`{line}` in a requirements file"),
            "Pass that option on the command line instead.",
        );
        return None;
    }

    let words = line.split_whitespace();
    let requirement = String::from_iter(words.take_while(|word| !word.starts_with("--")));
    (!requirement.is_empty()).then_some(requirement)
}

pub(super) fn install(
    shell: &mut Shell,
    python: &Environment,
    args: &Args,
    wanted: &[String],
) -> Result {
    let may_keep = !args.has("-U --upgrade -I --ignore-installed -t --target --prefix");
    for requirement in wanted {
        let is_satisfied = python
            .find(shell, module(requirement))
            .is_some_and(|found| {
                found.requirement == *requirement || module(&found.requirement) == requirement
            });
        if may_keep && is_satisfied {
            continue;
        }

        let package = obtain(shell, python, args, requirement)?;
        unpack(shell, python, args, &package)?;
        shell.events.compiled_dependencies = true;
    }
    Ok(())
}

/// Finds a local wheel, or else downloads the package and builds it.
fn obtain(shell: &Shell, python: &Environment, args: &Args, requirement: &str) -> Result<Package> {
    let links = args.values("-f --find-links");
    let mut wheels = links.iter().flat_map(|dir| {
        shell
            .files
            .glob(&shell.path(&format!("{dir}/{}*.whl", module(requirement))))
    });
    let local = wheels.next().unwrap_or(requirement.into());
    if let Some(package) = Package::read(shell, &local) {
        return Ok(package);
    }
    let is_local = requirement.starts_with(['.', '/']) && !requirement.ends_with(".whl");
    if is_local && shell.project.is_some() && shell.files.is_dir(&shell.path(module(requirement))) {
        return unsupported("installing the project itself with pip", "");
    }
    if args.has("--no-index")
        || requirement.starts_with(['.', '/'])
        || requirement.ends_with(".txt")
    {
        return refused(format!(
            "pip: found no package or wheel for `{requirement}`"
        ));
    }

    let (gunicorn, oldest) = GUNICORN_NEEDS;
    if requirement.starts_with(gunicorn) && python.minor_version() < oldest {
        return refused(format!(
            "pip: {requirement} requires Python 3.{oldest} or later, but this image has {}",
            python.version
        ));
    }
    // psycopg2 has no wheels for Linux.
    if module(requirement) == "psycopg2" && !requirement.contains("-binary") {
        check_build_tools(shell)?;
    }
    Ok(Package {
        requirement: requirement.into(),
        platform: python.platform(shell),
    })
}

fn check_build_tools(shell: &Shell) -> Result {
    let files = &shell.files;
    if files.get(PG_CONFIG).is_none() {
        packages::suspect_unknown(files, &["pq", "postg", "gdal"], "libpq-dev");
        return refused("pip: building psycopg2 failed: pg_config executable not found");
    }
    if files.get("/usr/bin/gcc").is_none() {
        packages::suspect_unknown(files, &["build", "pip", "postgresql"], "gcc");
        return refused("pip: building psycopg2 failed: command 'gcc' not found");
    }
    if files.get(C_HEADERS).is_none() {
        return packages::missing_c_headers(files, "pip: building psycopg2 failed");
    }
    Ok(())
}

fn unpack(shell: &mut Shell, python: &Environment, args: &Args, package: &Package) -> Result {
    let (target, is_system) = (args.value("-t --target"), python.prefix == SYSTEM);
    let prefix = match target.or(args.value("--prefix")) {
        Some(dir) => shell.path(dir),
        None if args.has("--user") && !is_system => {
            return refused("pip: can not perform a '--user' install in a virtual environment");
        }
        None if args.has("--user") || is_system && shell.may_write(SYSTEM).is_err() => {
            user_base(shell)
        }
        None => python.prefix.clone(),
    };
    let dir = target.map_or_else(|| python.site_packages(&prefix), |_| prefix.clone());
    let name = module(&package.requirement);
    shell.write(&path::join(&dir, name), package.file())?;

    let command = path::join(&prefix, &format!("bin/{name}"));
    match name {
        "psycopg2" => Ok(()),
        "uv" => shell.write(&command, uv::executable()),
        _ => shell.write(&command, script(&python.interpreter(), name)),
    }
}
