//! Models of the commands that a Dockerfile runs.

mod accounts;
mod cargo;
mod files;
mod go;
pub(crate) mod loader;
pub(crate) mod modes;
mod options;
pub(crate) mod packages;
pub(crate) mod postgres_clients;
pub(crate) mod probes;
pub(crate) mod python;
mod rustup;
pub(crate) mod users;

pub(crate) use shellsim::Args;
use shellsim::{among, utilities};
use sim_common::note;

use crate::error::{Result, refused, unsupported};
use crate::shell::Shell;
use packages::Distribution;

/// The commands available in every image that has a shell, in addition to shellsim's utilities.
pub(crate) const BASIC: &str = "sh true false test ls hostname uname arch nproc id whoami sleep mkdir touch rm rmdir cp mv install ln find chmod chown chgrp date du ldd mktemp sync truncate";

/// The commands that only some images have. The base image models record which ones.
pub(crate) const OPTIONAL: &str = "bash ash curl wget cargo rustc rustup gcc strip apt apt-get apk useradd groupadd usermod groupmod adduser addgroup tini dumb-init update-ca-certificates pg_isready psql sudo nc dpkg upx shop go python pip gunicorn uv";

/// Runs a command and returns its output.
pub(crate) fn run(shell: &mut Shell, name: &str, args: &[&str]) -> Result<String> {
    match (name, args) {
        ("sh" | "ash" | "bash", []) if shell.input.is_empty() => {
            refused("the command only starts a shell, which has nothing to run")
        }
        ("sh" | "ash" | "bash", _) => {
            shell.events.ran_shell = true;
            // On Debian and Ubuntu, `sh` is dash. BusyBox's has most of bash's extensions.
            let posix = name == "sh" && Distribution::Debian.is_base_of(&shell.files);
            shell.delegate(name, args, |call, host| {
                shellsim::Shell::spawn(call, posix, host)
            })
        }
        _ if among(name, utilities::NAMES) => shell.delegate(name, args, utilities::run),
        ("test", _) => run(
            shell,
            "sh",
            &[&["-c", "test \"$@\"", "test"], args].concat(),
        ),
        // These init processes forward signals to their child.
        ("tini" | "dumb-init", _) => {
            shell.start(&args[args.iter().take_while(|arg| arg.starts_with('-')).count()..])
        }
        ("uname", ["-m"]) | ("arch", []) | ("apk", ["--print-arch"]) => Ok("x86_64\n".into()),
        ("uname", [] | ["-s"]) => Ok("Linux\n".into()),
        ("dpkg", ["--print-architecture"]) => Ok("amd64\n".into()),
        ("date", _) => Ok(utilities::date(args)),
        ("id", _) => users::identify(shell, args),
        ("whoami", []) => users::name(shell),
        ("ls", _) => files::list(shell, args),
        ("find", _) => files::find(shell, args),
        ("mktemp", _) => files::temporary(shell, args),
        ("rustc", _) => rustup::rustc(shell, args),
        ("ldd", [file]) => loader::describe(shell, file),
        ("nc", ["-z" | "-zv" | "-vz", .., host, port]) => probes::connect(shell, host, port),
        ("nproc", []) => Ok("2".into()),
        ("hostname", []) => Ok(shell.var("HOSTNAME").into()),
        ("hostname", ["-i" | "-I"]) => Ok(probes::CONTAINER_ADDRESS.into()),
        ("curl" | "wget" | probes::ALPINE_WGET, _) if args != ["--version"] => {
            probes::http(shell, name, args)
        }
        ("pg_isready" | "psql", ["--version" | "-V" | "--help" | "-?"]) => Ok(String::new()),
        ("pg_isready" | "psql", _) => postgres_clients::run(shell, name, args),
        ("uv", _) => python::uv::run(shell, args),
        ("go", _) => go::go(shell, args),
        _ => silent(shell, name, args).map(|()| String::new()),
    }
}

/// Runs a command whose output is not simulated.
fn silent(shell: &mut Shell, name: &str, args: &[&str]) -> Result {
    match (name, args) {
        (_, ["--version" | "--help"])
        | ("true" | "du" | "sleep" | "sync" | "sccache" | "update-ca-certificates", _) => Ok(()),
        ("dpkg-reconfigure" | "ldconfig", _) => {
            note::ignored(format!("the command `{name}`"));
            Ok(())
        }
        ("false", _) => refused("false: exit code 1"),
        ("mkdir", _) => files::mkdir(shell, args),
        ("touch", _) => files::touch(shell, args),
        ("truncate", ["-s", "0", paths @ ..]) => paths
            .iter()
            .try_for_each(|path| shell.write_text(path, "", false)),
        ("strip" | "upx", _) => files::strip(shell, args),
        ("rm" | "rmdir", _) => files::remove(shell, name, args),
        ("cp" | "mv" | "install" | "ln", _) => files::copy(shell, name, args),
        ("chmod" | "chown" | "chgrp", _) => modes::change(shell, name, args),
        ("apt" | "apt-get", _) => packages::apt(shell, args),
        ("apk", _) => packages::apk(shell, args),
        ("useradd" | "adduser" | "usermod" | "groupadd" | "addgroup" | "groupmod", _) => {
            accounts::run(shell, name, args)
        }
        ("cargo", _) => cargo::cargo(shell, args),
        ("rustup", _) => rustup::rustup(shell, args),
        _ => unsupported(
            format!("the command `{name} {}`", args.join(" ")),
            "The exercise can be solved without it, so remove it.",
        ),
    }
}
