//! What a step passes on through its environment files and workflow commands.

use serde_json::{Value, json};
use sim_common::limitation::unmodeled;
use sim_common::note;

use crate::shell::Runner;
use crate::skipped::is_unknown;

/// What the steps of a job have told the runner so far, apart from outputs and variables.
#[derive(Default)]
pub(super) struct JobState {
    /// The directories that go in front of `PATH`, each followed by a colon.
    pub(super) path_prefix: String,
    /// The values that are hidden in logs.
    pub(super) masks: Vec<String>,
}

impl JobState {
    /// Handles the workflow commands, such as `::add-mask::`, in what a step has printed.
    pub(super) fn run_commands(
        &mut self,
        printed: &str,
        outputs: &mut Value,
    ) -> Result<(), String> {
        let commands = printed
            .lines()
            .filter_map(|line| line.trim_start().strip_prefix("::")?.split_once("::"));

        for (command, value) in commands {
            let (command, name) = command.split_once(" name=").unwrap_or((command, ""));
            match command.trim() {
                "add-mask" if !value.trim().is_empty() => self.masks.push(value.trim().into()),
                "set-output" => {
                    note::warning(
                        "GitHub has deprecated `::set-output`. Append `name=value` to \
                         `$GITHUB_OUTPUT` instead."
                            .into(),
                    );
                    outputs[name] = value.into();
                }
                "set-env" => return Err(disabled(command, "GITHUB_ENV")),
                "add-path" => return Err(disabled(command, "GITHUB_PATH")),
                _ => {}
            }
        }
        Ok(())
    }

    /// Reads and empties the files that a step can write. Returns the variables that it has set.
    pub(super) fn read_files(
        &mut self,
        runner: &mut Runner,
        outputs: &mut Value,
    ) -> Result<Value, String> {
        let [output, env, path] = [".GITHUB_OUTPUT", ".GITHUB_ENV", ".GITHUB_PATH"]
            .map(|name| runner.files.remove(name).unwrap_or_default());

        for dir in path.lines() {
            self.path_prefix.insert_str(0, &format!("{dir}:"));
        }
        let mut variables = json!({});
        read_assignments("GITHUB_OUTPUT", &output, outputs)?;
        read_assignments("GITHUB_ENV", &env, &mut variables)?;
        Ok(variables)
    }

    /// Returns whether a value contains a secret or another masked value.
    pub(super) fn is_masked(&self, value: &str) -> bool {
        self.masks.iter().any(|mask| value.contains(mask))
    }
}

fn disabled(command: &str, file: &str) -> String {
    format!("GitHub has disabled `::{command}`; append to `${file}` instead")
}

/// Reads `NAME=value` lines, and multiline values that start with `NAME<<DELIMITER`.
fn read_assignments(file: &str, content: &str, values: &mut Value) -> Result<(), String> {
    let mut lines = content.lines();
    while let Some(line) = lines.next() {
        let multiline = line.split_once("<<");
        if let Some((name, end)) = multiline.filter(|(name, _)| !name.contains('=')) {
            if !lines.clone().any(|line| line == end) {
                return Err(format!(
                    "in ${file}, no line with `{end}` ends the value of `{name}`"
                ));
            }
            let value: Vec<_> = lines.by_ref().take_while(|line| *line != end).collect();
            values[name] = value.join("\n").into();
        } else if let Some((name, value)) = line.split_once('=') {
            values[name] = value.into();
        } else if is_unknown(line) {
            unmodeled(
                &format!("what a skipped command writes to `${file}`"),
                "Write each value with `echo \"name=value\"`.",
            );
        } else if !line.is_empty() {
            return Err(format!(
                "each line in ${file} needs the form `name=value`, got `{line:.20}`"
            ));
        }
    }
    Ok(())
}
