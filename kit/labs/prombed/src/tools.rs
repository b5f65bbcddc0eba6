//! promtool and amtool.

use std::fs;

use toolbed::{Output, Tool};

pub(crate) fn promtool() -> Tool {
    Tool::from_env("promtool", "BACKLINGS_PROMTOOL").allow_flags("--syntax-only --version")
}

/// Debian's amtool uses `localhost:9093` by default, so pass a URL unless it only reads a file.
pub(crate) fn amtool() -> Tool {
    Tool::from_env("amtool", "BACKLINGS_AMTOOL")
}

/// Returns an amtool whose wrapper can only talk to the Alertmanager at `url`.
pub(crate) fn amtool_for(url: &str) -> Tool {
    amtool()
        // The default author of a silence, if the user has no name.
        .env("USER", "on-call")
        .allow_flags(
            "-a* --author -c* --comment -d* --duration --start --end --annotation --id --expired \
             --within --created-by -q* --quiet -s* --silenced -i* --inhibited --active -r* \
             --receiver -o* --output --date.format --config.file --tree --verify.receivers \
             --timeout -v --verbose --version --no-version-check",
        )
        .guard(&format!(r#"set -- --alertmanager.url={url} "$@""#))
}

/// Writes a file in the tool's working directory.
pub(crate) fn write(tool: &Tool, name: &str, text: &str) {
    fs::write(tool.home().join(name), text).expect("the tests can write a file");
}

/// Runs a check, and quotes the tool if it fails.
pub(crate) fn check(tool: &Tool, args: &[&str]) -> Result<Output, String> {
    let output = tool.run(args);
    if output.succeeded() {
        return Ok(output);
    }

    // amtool prints the reason on stdout, and promtool on stderr.
    let printed = format!("{}\n{}", output.stdout, output.stderr);
    let reason = printed.split_once("FAILED:").map_or(&*printed, |it| it.1);
    let lines = reason.lines().map(str::trim).filter(|it| !it.is_empty());
    Err(format!(
        "`{}` fails:\n{}",
        output.command,
        Vec::from_iter(lines).join("\n")
    ))
}
