//! Simulates `pip install` and `pip wheel`.

use super::environment::{Environment, Package, SYSTEM, module, script, user_base};
use crate::commands::{Args, packages};
use crate::error::{Result, refused, unsupported};
use crate::path;
use crate::shell::Shell;

const VALUED: &str = "-r --requirement -w --wheel-dir -f --find-links -t --target --prefix \
    --cache-dir --root-user-action --progress-bar --timeout --default-timeout";
const PLAIN: &str = "-q --quiet -v -U --upgrade -I --ignore-installed --user --no-cache-dir \
    --no-cache --no-deps --no-index --no-compile --compile --prefer-binary --no-input \
    --no-warn-script-location --disable-pip-version-check --break-system-packages";

pub(super) fn pip(shell: &mut Shell, python: &Environment, words: &[&str]) -> Result {
    if let ["--version" | "check" | "list"] | ["cache", "purge"] = words {
        return Ok(());
    }
    let args = Args::only(words, VALUED, PLAIN)?;
    let [subcommand @ ("install" | "wheel"), named @ ..] = &args.operands[..] else {
        let what = format!("`pip {}`", words.join(" "));
        return unsupported(what, "Use `pip install` or `pip wheel`.");
    };
    let mut wanted = Vec::from_iter(named.iter().map(|it| it.to_string()));
    for file in args.values("-r --requirement") {
        let Some(text) = shell.readable_text(file) else {
            return refused(format!(
                "pip: could not open the requirements file {}",
                shell.path(file)
            ));
        };
        wanted.extend(text.lines().map(String::from));
    }
    for requirement in wanted {
        let package = obtain(shell, python, &args, &requirement)?;
        if *subcommand == "wheel" {
            let dir = args.value("-w --wheel-dir").unwrap_or(".");
            shell.write(&wheel(dir, &package.requirement), package.file())?;
        } else {
            install(shell, python, &args, &package)?;
        }
        shell.events.compiled_dependencies = true;
    }
    Ok(())
}

fn wheel(dir: &str, requirement: &str) -> String {
    format!("{dir}/{}.whl", requirement.replace("==", "-"))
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
    if args.has("--no-index")
        || requirement.starts_with(['.', '/'])
        || requirement.ends_with(".txt")
    {
        return refused(format!(
            "pip: found no package or wheel for `{requirement}`"
        ));
    }
    // psycopg2 has no wheels for Linux.
    if module(requirement) == "psycopg2" && !requirement.contains("-binary") {
        if !packages::has_any(&shell.files, packages::LIBPQ_HEADERS) {
            return refused("pip: building psycopg2 failed: pg_config executable not found");
        }
        if shell.files.get("/usr/bin/gcc").is_none() {
            return refused("pip: building psycopg2 failed: command 'gcc' not found");
        }
    }
    Ok(Package {
        requirement: requirement.into(),
        platform: python.platform(shell),
    })
}

fn install(shell: &mut Shell, python: &Environment, args: &Args, package: &Package) -> Result {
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
    if name != "psycopg2" {
        let command = path::join(&prefix, &format!("bin/{name}"));
        shell.write(&command, script(&python.interpreter(), name))?;
    }
    Ok(())
}
