//! The script through which the learner's commands reach a tool.

use std::collections::BTreeMap;

use shellbed::{Shell, quote};

use crate::{Tool, isolation};

/// shellbed fails a test if a guard has written to its `refusals` file.
const REFUSE: &str = r#"refuse() {
    refusal="${0##*/}: refused, because $1"
    printf '%s\n' "$refusal" >&2
    [ -z "$SHELLBED_ROOT" ] || printf '%s\n' "$refusal" >>"$SHELLBED_ROOT/refusals"
    exit 1
}"#;

impl Tool {
    /// Puts the tool's wrapper on a script's `PATH`, and keeps the script off the network too.
    pub fn install(&self, shell: &mut Shell) {
        shell.program(&self.name, &self.wrapper());
        for (name, value) in isolation::variables() {
            shell.set_unlisted(&name, &value);
        }
    }

    /// Returns the wrapper's code, in POSIX sh.
    pub(crate) fn wrapper(&self) -> String {
        let mut known = String::from("- | -[0-9]* | -h | -help | --help");
        for flag in &self.flags {
            known += &format!(" | {flag} | {flag}=*");
        }

        let guard = &self.guard;
        let program = quote(&self.path.to_string_lossy());
        let variables = assignments(&self.variables);
        format!(
            r#"{REFUSE}
for argument; do
    case $argument in
    --) break ;;
    {known}) ;;
    -*) refuse "this lab doesn't allow the flag ${{argument%%=*}}" ;;
    esac
done
{guard}
exec env -i ${{TERM:+"TERM=$TERM"}} {variables} {program} "$@"
"#
        )
    }
}

/// Returns the variables as arguments for `env`.
pub(crate) fn assignments(variables: &BTreeMap<String, String>) -> String {
    let words = variables
        .iter()
        .map(|(name, value)| quote(&format!("{name}={value}")));
    Vec::from_iter(words).join(" ")
}
