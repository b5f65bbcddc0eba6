//! Parses a `dotenv` report, which passes variables to later jobs.

use sim_common::limitation::unmodeled;

use crate::Texts;
use crate::skipped::is_unknown;

/// Returns the variables, or the reason why GitLab rejects the upload, which fails the job.
pub(super) fn parse(content: &str) -> Result<Texts, String> {
    let mut variables = Texts::new();
    for line in content.lines() {
        let assignment = line.split_once('=');
        match assignment.filter(|(name, _)| is_name(name.trim())) {
            Some((name, value)) => {
                variables.insert(name.trim().into(), value.trim().into());
            }
            None if is_unknown(line) => unmodeled(
                "what a skipped command writes to a dotenv report",
                "Write each variable with `echo \"NAME=value\"`.",
            ),
            None => {
                return Err(format!(
                    "each line of a dotenv report needs the form `NAME=value`, got `{line:.20}`"
                ));
            }
        }
    }
    Ok(variables)
}

fn is_name(name: &str) -> bool {
    let is_allowed = |sign: char| sign.is_ascii_alphanumeric() || sign == '_';
    !name.is_empty() && name.chars().all(is_allowed)
}
