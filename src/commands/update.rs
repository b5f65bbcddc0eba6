//! `backlings update`: updates the workspace to the current release of the course.

use backlings_base::text::count;
use backlings_course::escape_controls;
use backlings_ui::{Style, Tone, invocation, output, prompt};
use backlings_workspace::projects::{self, OutdatedScript};
use backlings_workspace::update::Change;
use backlings_workspace::{Context, Workspace, languages, setup, update};

use super::shared::open;
use super::shared::options::Global;

pub(crate) fn run(global: &Global, dry_run: bool, yes: bool) -> anyhow::Result<()> {
    if dry_run {
        return update_workspace(&mut open::for_preview(global)?, dry_run, yes);
    }
    let mut opened = open::context(global)?;
    update_workspace(&mut opened, dry_run, yes)
}

fn update_workspace(context: &mut Context, dry_run: bool, yes: bool) -> anyhow::Result<()> {
    super::shared::load_course::drop_broken(&mut context.course);
    let plan = update::plan(context)?;
    if context.course.bundle().is_uncommitted() {
        output::note(
            "the clone has uncommitted changes, and an edit to a stub alone isn't installed; if it \
             is meant for the course, commit it or add `--track .`",
        );
    }

    let scripts = projects::outdated_scripts(&context.workspace, &context.course);
    let mut lines = describe_changes(&plan.changes, !scripts.is_empty(), dry_run);
    if !dry_run {
        let mut notes = Vec::new();
        let result = update::apply(context, &plan, &mut notes);
        let notes = notes.iter().map(|note| escape_controls(note).into_owned());
        // The notes say what was done before the failure.
        if let Err(error) = result {
            output::lines(notes)?;
            return Err(error);
        }
        lines.extend(notes);

        let command = invocation::task_command(context.workspace.root());
        setup::add_start_task(&context.workspace, &command)?;
        if !plan.changes.is_empty() {
            let total = count(plan.changes.len(), "change");
            lines.push(format!("Applied {total}. None of your work was lost."));
        }
    }
    output::lines(lines)?;

    for script in &scripts {
        offer(&context.workspace, script, dry_run, yes)?;
    }
    let may_ask = !dry_run && !yes;
    offer_new_versions(context, may_ask)
}

fn describe_changes(changes: &[Change], has_outdated_scripts: bool, dry_run: bool) -> Vec<String> {
    if changes.is_empty() && has_outdated_scripts {
        return vec!["The exercises are up to date.".into()];
    }
    if changes.is_empty() {
        return vec!["The workspace is up to date.".into()];
    }

    // List changes that affect the learner's own work last, so that hundreds of new files don't
    // push them off the screen.
    let mut sorted: Vec<&Change> = changes.iter().collect();
    sorted.sort_by_key(|change| !matches!(change, Change::Add(_) | Change::Replace(_)));
    let mut lines: Vec<String> = sorted
        .iter()
        .map(|change| escape_controls(&format!("  {change}")).into_owned())
        .collect();

    if dry_run {
        let total = count(changes.len(), "change");
        let footer =
            format!("{total}. Run `backlings update` to apply. None of your work will be lost.");
        lines.insert(0, "Pending changes:".into());
        lines.push(Style::stdout().paint(Tone::Dim, footer));
    }
    lines
}

/// Mentions the exercises that now exist in the learner's language, and switches if they agree.
fn offer_new_versions(context: &mut Context, may_ask: bool) -> anyhow::Result<()> {
    let Some(offer) = backlings_report::language::new_versions_offer(context) else {
        return Ok(());
    };
    output::lines(output::paragraph(&offer))?;

    if may_ask && prompt::possible() && prompt::confirm("Switch now?")? {
        languages::accept_new_versions(context)?;
        output::lines(["Your roadmap now has the exercises in Go."])?;
    }
    Ok(())
}

/// Says that there is a new build script, and installs it if the learner agrees.
fn offer(
    workspace: &Workspace,
    script: &OutdatedScript,
    dry_run: bool,
    yes: bool,
) -> anyhow::Result<()> {
    let path = escape_controls(&workspace.display_path(&script.path)).into_owned();
    output::lines([format!("There is an update for {path}.")])?;

    let outcome = if script.is_in_ticket {
        "A ticket keeps the script in its Git history. Tickets that you open for the first time \
         get the new one."
    } else if !dry_run && (yes || confirm_replacement()?) {
        output::lines(script.replace(workspace)?)?;
        "It has replaced your copy, which you hadn't edited."
    } else {
        "Your copy was left as it is. Run `backlings update --yes` to replace it."
    };
    output::lines([outcome])
}

fn confirm_replacement() -> anyhow::Result<bool> {
    Ok(prompt::possible() && prompt::confirm("You haven't edited yours. Replace it?")?)
}
