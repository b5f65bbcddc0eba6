//! `backlings update`: updates the workspace to the current version of the course.

use backlings_base::exit::Exit;
use backlings_base::text::count;
use backlings_course::escape_controls;
use backlings_ui::{Style, Tone, output};
use backlings_workspace::Change;

use super::shared::open;
use super::shared::options::Global;

pub(crate) fn run(global: &Global, dry_run: bool) -> anyhow::Result<Exit> {
    let mut context = open::context(global)?;
    context.course = super::shared::load_course::without_broken(context.course);
    let plan = context.workspace.plan_update(&context.course)?;
    let style = Style::stdout();
    // List changes that affect the learner's own work last, so that hundreds of new files don't
    // push them off the screen.
    let (mut changes, own): (Vec<_>, Vec<_>) = plan
        .changes
        .iter()
        .partition(|change| matches!(change, Change::Add(_) | Change::Replace(_)));
    changes.extend(own);
    let mut lines: Vec<String> = changes
        .iter()
        .map(|change| escape_controls(&format!("  {change}")).into_owned())
        .collect();
    let changes = count(lines.len(), "change");
    if lines.is_empty() {
        lines.push("The workspace is up to date.".into());
    } else if dry_run {
        lines.insert(0, "Pending changes:".into());
        lines.push(style.paint(
            Tone::Dim,
            format!("{changes}. Run `backlings update` to apply. None of your work will be lost."),
        ));
    }
    if !dry_run {
        let mut notes = Vec::new();
        let result =
            context
                .workspace
                .update(&context.course, &plan, &mut context.store, &mut notes);
        let notes = notes.iter().map(|note| escape_controls(note).into_owned());
        if let Err(error) = result {
            output::lines(notes)?;
            return Err(error);
        }
        lines.extend(notes);
        if !plan.changes.is_empty() {
            lines.insert(0, "Applied these changes:".into());
        }
    }
    output::lines(lines)?;
    Ok(Exit::Passed)
}
