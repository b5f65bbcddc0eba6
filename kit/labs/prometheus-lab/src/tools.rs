//! promtool and amtool.

use std::fs;

use tool_runner::{Output, Tool};

/// Some of the other commands use `localhost:9090` by default, or the servers that a file names.
const PROMTOOL_COMMANDS: &str = r#"words=
for argument; do
    case $argument in
    -*) ;;
    *) words="$words$argument " ;;
    esac
done
case $words in
'' | 'help '* | 'check ' | 'check config '* | 'check metrics '* | 'check rules '* | 'query '* | 'test '*) ;;
*) refuse_unknown "${words% }" ;;
esac"#;

/// promtool wouldn't use the proxy for `localhost`, and could reach the learner's own Prometheus.
const RENAME_LOCALHOST: &str = r#"for argument; do
    shift
    case $argument in
    http://localhost:* | localhost:*) argument=http://prometheus:${argument#*localhost:} ;;
    esac
    set -- "$@" "$argument"
done"#;

pub(crate) fn promtool() -> Tool {
    Tool::from_env("promtool", "BACKLINGS_PROMTOOL")
}

/// Returns a promtool whose wrapper reaches the lab's hosts through the proxy at `proxy_url`.
pub(crate) fn promtool_for(proxy_url: &str) -> Tool {
    promtool()
        .env("HTTP_PROXY", proxy_url)
        .env("http_proxy", proxy_url)
        .screen(PROMTOOL_COMMANDS)
        .allow_flags(
            "--syntax-only --lint --lint-fatal --time --start --end --step --match -o* --format \
             --version",
        )
        .guard(RENAME_LOCALHOST)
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
