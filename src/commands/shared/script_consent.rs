//! Asks, once on each computer, whether scripts may run although they can't be confined there.

use anyhow::Context as _;
use backlings_base::supervise::consent;
use backlings_course::Exercise;
use backlings_ui::{output, prompt};
use backlings_workspace::Context;

/// Asks if the exercise needs consent and there is a terminal. Without consent, the judge explains
/// why it ran nothing.
pub(crate) fn ask(context: &Context, exercise: &Exercise) -> anyhow::Result<()> {
    if !exercise.runs_scripts() || !prompt::possible() {
        return Ok(());
    }
    if !context.judge()?.needs_consent(exercise)? {
        return Ok(());
    }

    output::lines(output::paragraph(
        "backlings can't confine your shell scripts on this computer, so a mistake in one could \
         change or delete any of your files. In watch mode, they run on every save.",
    ))?;
    if !prompt::confirm("Run scripts on this computer anyway?")? {
        return Ok(());
    }

    let file = consent::record().with_context(|| {
        let variable = consent::VARIABLE;
        format!("cannot save your answer; set {variable}=1 instead")
    })?;
    output::note(format!("to be asked again, delete {}", file.display()));
    Ok(())
}
