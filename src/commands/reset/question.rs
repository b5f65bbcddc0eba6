//! Says what a reset will remove, and asks whether to go on.

use backlings_base::exit::bail_usage;
use backlings_ui::{output, prompt};
use backlings_workspace::rewind::Losses;

/// Returns whether to reset `target`. It only asks if something would be lost, and may add `advice`.
///
/// # Errors
/// It is a usage error if there is no terminal to ask in.
pub(super) fn confirm(target: &str, losses: &Losses, advice: Option<&str>) -> anyhow::Result<bool> {
    let Some(losses) = losses.describe() else {
        return Ok(true);
    };
    if !prompt::possible() {
        bail_usage!("this would reset {target}, and remove {losses}; add --yes to confirm");
    }

    let mut text = format!("This removes {losses}. `backlings undo` brings everything back.");
    if let Some(advice) = advice {
        text = format!("{text} {advice}");
    }
    output::lines(output::paragraph(&text))?;
    Ok(prompt::confirm(&format!("Reset {target}?"))?)
}
