//! Simulates the `go` command.

use shellsim::{Call, Result, among, failed, path};

use super::absolute;
use crate::Texts;
use crate::commands::{UNKNOWN_OUTPUT, skip};
use crate::shell::Runner;

const ALL_PACKAGES: &str = "./...";

pub(crate) fn run(runner: &mut Runner, args: &[&str], call: Call) -> Result<String> {
    for name in ["GOPATH", "GOMODCACHE", "GOCACHE"] {
        if call
            .env
            .get(name)
            .is_some_and(|dir| !dir.is_empty() && !dir.starts_with('/'))
        {
            return failed(format!("go: {name} must be an absolute path"));
        }
    }
    match args {
        [subcommand @ ("build" | "test" | "vet"), rest @ ..] => {
            let mut words = rest.to_vec();
            words.sort_by_key(|word| *word != ALL_PACKAGES);
            words.insert(
                0,
                if rest.contains(&"-c") {
                    "build"
                } else {
                    subcommand
                },
            );
            runner.project("go", &words, call)
        }
        ["mod", "download" | "tidy" | "verify", ..] => runner.project("go", args, call),
        ["env", "GOMODCACHE"] => Ok(module_cache(call.env) + "\n"),
        ["env", "GOPATH"] => Ok(directory(call.env, "GOPATH", "~/go") + "\n"),
        ["env", "GOCACHE"] => Ok(directory(call.env, "GOCACHE", "~/.cache/go-build") + "\n"),
        ["list", ALL_PACKAGES] => Ok(format!("{ALL_PACKAGES}\n")),
        ["version"] => Ok(UNKNOWN_OUTPUT.into()),
        [name, ..]
            if among(
                name,
                "clean doc env fix fmt generate get install list mod run tool",
            ) =>
        {
            Ok(skip(&format!("`go {name}`")))
        }
        _ => failed(format!("go {}: unknown command", args.join(" "))),
    }
}

/// Returns the directory that `go` downloads modules to.
pub(crate) fn module_cache(env: &Texts) -> String {
    let default = path::join(&directory(env, "GOPATH", "~/go"), "pkg/mod");
    directory(env, "GOMODCACHE", &default)
}

fn directory(env: &Texts, variable: &str, default: &str) -> String {
    absolute("/", env.get(variable).map_or(default, String::as_str), env)
}
