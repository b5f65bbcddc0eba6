//! The script through which the learner's commands reach a tool.

use std::collections::BTreeMap;

use bash_runner::{Shell, quote};

use crate::{Tool, isolation};

/// bash-runner fails a test if a guard has written to its `refusals` file.
const REFUSE: &str = r#"refuse() {
    refusal="${0##*/}: refused, because $1"
    printf '%s\n' "$refusal" >&2
    [ -z "$TEST_SHELL_ROOT" ] || printf '%s\n' "$refusal" >>"$TEST_SHELL_ROOT/refusals"
    exit 1
}
refuse_unknown() {
    refuse "this lab is cut off from your own systems, and can't be sure that \`$1\` stays inside it"
}"#;

/// The variables of the learner's terminal that reach a command. They name no server or account.
const INHERITED: [&str; 3] = ["TERM", "EDITOR", "KUBE_EDITOR"];

/// Runs `"$@"` for a script, and tells bash-runner if it was killed (128 + SIGKILL), because the script
/// would only see a failed command. If the script stops the wrapper, the tool stops too.
const RUN_IN_SCRIPT: &str = r#"trap 'kill $!; wait $!; exit' HUP INT TERM
{ "$@" <&3 3<&- & } 3<&0
wait $! 2>/dev/null
status=$?
[ $status != 137 ] || echo "${0##*/}" >"$TEST_SHELL_ROOT/killed"
exit $status"#;

impl Tool {
    /// Puts the tool's wrapper on a script's `PATH`, and keeps the script off the network too.
    pub fn install(&self, shell: &mut Shell) {
        shell.program(&self.name, &self.wrapper());
        for (name, value) in isolation::variables() {
            shell.set_unlisted(&name, &value);
        }
    }

    /// Returns the wrapper for a script, in POSIX sh.
    fn wrapper(&self) -> String {
        let checks = self.checks();
        format!("{checks}\nset -- {}\n{RUN_IN_SCRIPT}", self.invocation())
    }

    /// Returns the wrapper for the learner's terminal. Only this one filters the tool's errors,
    /// because a script may need to stop the tool through the wrapper's PID.
    pub(crate) fn terminal_wrapper(&self) -> String {
        let Some(filter) = &self.error_filter else {
            return format!("{}\nexec {}", self.checks(), self.invocation());
        };

        // POSIX sh has no `pipefail`, so the tool's exit status leaves the pipeline through fd 4.
        format!(
            r#"{checks}
run() {{ {invocation}; }}
filter() {{
{filter}
}}
exec 3>&1
status=$({{ {{ run "$@" 2>&1 >&3 3>&- 4>&-; echo $? >&4; }} | filter >&2; }} 4>&1)
exit "$status""#,
            checks = self.checks(),
            invocation = self.invocation(),
        )
    }

    fn checks(&self) -> String {
        let mut known = String::from("- | -[0-9]* | -h | -help | --help");
        for flag in &self.flags {
            known += &format!(" | {flag} | {flag}=*");
        }

        let Self { screen, guard, .. } = self;
        format!(
            r#"{REFUSE}
{screen}
for argument; do
    case $argument in
    --) break ;;
    {known}) ;;
    -*) refuse_unknown "${{argument%%=*}}" ;;
    esac
done
{guard}"#
        )
    }

    fn invocation(&self) -> String {
        let program = quote(&self.path.to_string_lossy());
        format!(r#"{} {program} "$@""#, clean_env(&self.variables))
    }
}

/// Returns the `env` command that leaves only `variables` and the inherited ones.
pub(crate) fn clean_env(variables: &BTreeMap<String, String>) -> String {
    let mut words = vec!["env -i".to_string()];
    for name in INHERITED {
        words.push(format!(r#"${{{name}:+"{name}=${name}"}}"#));
    }
    for (name, value) in variables {
        words.push(quote(&format!("{name}={value}")));
    }
    words.join(" ")
}
