//! `backlings restore`: lists, shows and restores the learner's earlier code.

use backlings_course::Exercise;
use backlings_progress::{Snapshot, Store};
use backlings_ui::{Style, Tone, diff, output};
use backlings_workspace::WorkingCopy;
use backlings_workspace::rewind::{self, CodeChoice, CodeId, Owner};
use clap_complete::engine::ArgValueCandidates;
use jiff::tz::TimeZone;

use super::shared::options::Global;
use super::shared::{candidates, open};

/// Options for `backlings restore`.
#[derive(Clone, Debug, clap::Args)]
pub struct Options {
    /// Exercise name or path [default with --list: the current exercise]
    #[arg(required_unless_present = "list", add = ArgValueCandidates::new(candidates::exercises))]
    exercise: Option<String>,
    /// List the snapshots, and the revisions that you tested recently
    #[arg(long, conflicts_with_all = ["version", "diff"])]
    list: bool,
    /// Code to restore, by its ID or number in --list [default: the latest snapshot that isn't starting code]
    #[arg(long, value_name = "ID")]
    version: Option<CodeChoice>,
    /// Show what would change, without restoring anything
    #[arg(long)]
    diff: bool,
}

pub(crate) fn run(global: &Global, options: &Options) -> anyhow::Result<()> {
    let context = &mut *open::for_editing(global)?;
    let named = context.exercise(options.exercise.as_deref())?;
    let exercise = rewind::version_to_restore(context, named);
    let name = &exercise.name;
    let copy = WorkingCopy::new(&context.workspace, &context.course, &exercise);
    if options.version.is_none()
        && let Some(note) = rewind::missing_snapshots_note(copy, &context.store)?
    {
        output::note(note);
    }
    if options.list {
        return list(copy, &context.store);
    }

    let code = rewind::find_earlier_code(copy, options.version.as_ref(), &context.store)?;
    if options.diff {
        let files = rewind::compare(copy, &code.snapshot, &context.store)?;
        let text = diff::with_earlier(&files.current, &files.earlier, &Style::stdout());
        return output::text(&text);
    }

    let restored = rewind::restore(copy, &code, &mut context.store)?;
    if !context.store.operation_has_steps() {
        return output::lines([format!("You already have that code for {name}.")]);
    }

    let whose = match code.owner {
        Owner::Learner => "your code",
        Owner::Reference => "the reference",
        Owner::Starter => "the starting code",
    };
    let mut lines = vec![format!("Restored {whose} for {name}.")];
    lines.extend(restored.results.describe());
    lines.extend(restored.saved.describe(&context.workspace));
    lines.push(super::reset::WAY_BACK.into());
    output::lines(lines)
}

/// Lists the snapshots of the learner's code, with IDs for `--version`, and those of tests that they
/// had edited.
fn list(copy: WorkingCopy<'_>, store: &Store) -> anyhow::Result<()> {
    let name = &copy.exercise.name;
    let earlier_code = rewind::list_code(copy, store)?;
    let edited_tests = rewind::edited_test_snapshots(copy, store)?;
    if earlier_code.is_empty() && edited_tests.is_empty() {
        return output::lines([format!("No snapshot of {name} differs from your files.")]);
    }

    let mut rows = Vec::new();
    for code in &earlier_code {
        rows.push(Row {
            number: Some(code.number),
            owner: code.owner,
            is_of_other_stage: code.is_of_other_stage,
            description: &code.description,
            snapshot: &code.snapshot,
            path: copy.workspace.display_path(&code.snapshot.path),
        });
    }
    for snapshot in &edited_tests {
        rows.push(Row {
            number: None,
            owner: Owner::Learner,
            is_of_other_stage: false,
            description: &snapshot.why,
            snapshot,
            path: copy.workspace.display_path(&snapshot.path),
        });
    }
    rows.sort_by_key(|row| row.is_of_other_stage);
    output::lines(render(copy.exercise, &rows))?;

    if !earlier_code.is_empty() && output::columns().is_some() {
        output::lines([format!(
            "To see one first, run `backlings restore {name} --version ID --diff`."
        )])?;
    }
    Ok(())
}

/// A line of `--list`.
struct Row<'a> {
    /// The number that `--version` accepts. A snapshot of the tests has none.
    number: Option<usize>,
    owner: Owner,
    is_of_other_stage: bool,
    description: &'a str,
    snapshot: &'a Snapshot,
    path: String,
}

impl Row<'_> {
    fn owner_label(&self) -> &'static str {
        match self.owner {
            Owner::Learner => "yours",
            Owner::Reference => "reference",
            Owner::Starter => "starter",
        }
    }

    fn group_heading(&self, stage: &Exercise) -> String {
        if self.is_of_other_stage {
            "From the project's other stages:".into()
        } else {
            format!("From {}:", stage.name)
        }
    }

    fn without_path(&self, owner_width: usize) -> String {
        let number = self.number.map_or("-".into(), |it| it.to_string());
        let id = self
            .number
            .map_or("-".into(), |_| CodeId::of(self.snapshot).to_string());
        let at = self.snapshot.at.to_zoned(TimeZone::system());
        let time = at.strftime("%Y-%m-%d %H:%M:%S").to_string();
        columns(
            [&id, &number, &time, self.owner_label(), self.description],
            owner_width,
        )
    }
}

/// Aligns the cells of a row, or of the headings.
fn columns([id, number, time, owner, description]: [&str; 5], owner_width: usize) -> String {
    let id_width = CodeId::LENGTH;
    format!("{id:id_width$} {number:>3}  {time:19}  {owner:owner_width$}  {description}")
}

fn render(exercise: &Exercise, rows: &[Row<'_>]) -> Vec<String> {
    let style = Style::stdout();
    let owner_widths = rows.iter().map(|row| row.owner_label().len());
    let owner_width = owner_widths.max().unwrap_or(0);
    let texts = Vec::from_iter(rows.iter().map(|row| row.without_path(owner_width)));
    let width = texts.iter().map(String::len).max().unwrap_or(0);

    // A path that wraps would bury the rest.
    let fits = |row: &Row<'_>| output::columns().is_none_or(|it| width + 1 + row.path.len() <= it);
    let shows_paths = rows.iter().all(fits);

    let headings = columns(["ID", "No.", "Saved", "Whose", "What"], owner_width);
    let mut lines = vec![style.paint(Tone::Strong, headings)];
    let mut group = None;
    for (row, text) in rows.iter().zip(texts) {
        if exercise.is_stage() && group != Some(row.is_of_other_stage) {
            group = Some(row.is_of_other_stage);
            lines.push(style.paint(Tone::Info, row.group_heading(exercise)));
        }

        // The tests' snapshots can only be copied by hand.
        if shows_paths || row.number.is_none() {
            let path = style.paint(Tone::Dim, &row.path);
            lines.push(format!("{text:width$} {path}"));
        } else {
            lines.push(text);
        }
    }
    lines
}
