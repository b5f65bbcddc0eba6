//! Simulates the `go` command, the formatters and gotestsum.

use shellsim::{Args, Call, Host, Result, among, failed, path};
use sim_common::limitation::unmodeled;

use super::{absolute, note_test_filter};
use crate::Texts;
use crate::shell::Runner;
use crate::skipped::{UNKNOWN_OUTPUT, skip};

const ALL_PACKAGES: &str = "./...";

const GOTESTSUM_VALUED: &str = "-f --format --format-icons --hide-summary --jsonfile \
    --jsonfile-timing-events --junitfile --junitfile-project-name --junitfile-testcase-classname \
    --junitfile-testsuite-name --max-fails --packages --post-run-command \
    --rerun-fails-max-failures --rerun-fails-report";

pub(crate) fn is_tool(program: &str) -> bool {
    among(path::name(program), "go gofmt gofumpt goimports gotestsum")
}

pub(crate) fn run(runner: &mut Runner, call: Call) -> Result<String> {
    let args = &call.argv[1..];
    match path::name(call.argv[0]) {
        "go" => go(runner, args, call),
        "gotestsum" if !runner.has_seen("gotestsum") => failed(
            "gotestsum: command not found; install it with `go install gotest.tools/gotestsum@latest`",
        ),
        "gotestsum" => gotestsum(runner, args, call),
        formatter => Ok(format_code(formatter)),
    }
}

/// Simulates a formatter. The code is already formatted, so it lists no files and prints no diff.
fn format_code(formatter: &str) -> String {
    skip(&format!("`{formatter}`"));
    String::new()
}

fn gotestsum(runner: &mut Runner, args: &[&str], call: Call) -> Result<String> {
    let args = Args::before_command(args, GOTESTSUM_VALUED);
    args.note_other_options("gotestsum", "--packages --raw-command --version");

    if args.has("--version") || args.operands.first() == Some(&"tool") {
        return Ok(UNKNOWN_OUTPUT.into());
    }
    if args.has("--raw-command") {
        let argv = &args.operands;
        return runner.run(Call { argv, ..call });
    }

    // Once `go test` has arguments, gotestsum no longer adds the default packages.
    let default = if args.operands.is_empty() {
        ALL_PACKAGES
    } else {
        ""
    };
    let mut words = vec!["test"];
    words.extend(&args.operands);
    words.extend(
        args.value("--packages")
            .unwrap_or(default)
            .split_whitespace(),
    );
    go(runner, &words, call)
}

fn go(runner: &mut Runner, args: &[&str], call: Call) -> Result<String> {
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
            note_test_filter(rest, "-run -short -skip");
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
        ["fmt", ..] => Ok(format_code("go fmt")),
        ["run" | "tool", program, rest @ ..] if program.contains("gotestsum") => {
            gotestsum(runner, rest, call)
        }
        ["install" | "get", ..] => {
            runner.history.push(args.join(" "));
            Ok(skip(&format!("`go {}`", args[0])))
        }
        ["env", "-w", setting, ..]
            if setting.contains("GOMODCACHE") || setting.contains("GOPATH") =>
        {
            unmodeled("`go env -w`", "Set an environment variable instead.");
            Ok(String::new())
        }
        [name, ..]
            if among(
                name,
                "-C bug clean doc env fix generate help list mod run telemetry tool version work",
            ) =>
        {
            Ok(runner.skip_command(call))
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
