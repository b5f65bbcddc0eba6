//! `backlings undo` reverses the last reset, restore, review, skip or switch to the course's code, and
//! `backlings redo` reverses that.

use backlings_progress::Direction;
use backlings_ui::output;
use backlings_workspace::Context;
use backlings_workspace::rewind::{self, Reversed};
use jiff::tz::TimeZone;

use super::shared::open;
use super::shared::options::Global;

/// Options for `backlings undo`.
#[derive(Clone, Debug, clap::Args)]
pub struct Options {
    /// List what can be undone and redone, without changing anything
    #[arg(long)]
    list: bool,
    /// If a snapshot is missing, leave that code as it is and undo the rest
    #[arg(long, conflicts_with = "list")]
    skip_missing: bool,
}

pub(crate) fn run(global: &Global, options: &Options) -> anyhow::Result<()> {
    let context = &mut *open::for_editing(global)?;
    if options.list {
        return list(context);
    }

    let store = &mut context.store;
    let mut reversal =
        rewind::next_reversal(&context.workspace, &context.course, store, Direction::Undo)?;
    if options.skip_missing {
        reversal.skip_missing(store);
    }
    let undone = reversal.perform(store)?;
    report(context, &undone)
}

pub(crate) fn redo(global: &Global) -> anyhow::Result<()> {
    let context = &mut *open::for_editing(global)?;
    let store = &mut context.store;
    let reversal =
        rewind::next_reversal(&context.workspace, &context.course, store, Direction::Redo)?;
    let redone = reversal.perform(store)?;
    report(context, &redone)
}

fn report(context: &Context, reversed: &Reversed) -> anyhow::Result<()> {
    let mut lines = reversed.describe(&context.workspace);
    if let Some(place) = &reversed.results.new_place {
        lines.push(format!("You are at {place} again."));
    }
    output::lines(lines)
}

fn list(context: &Context) -> anyhow::Result<()> {
    let mut lines = Vec::new();
    for (direction, heading) in [
        (
            Direction::Undo,
            "`backlings undo` reverses these, starting at the top:",
        ),
        (
            Direction::Redo,
            "`backlings redo` brings these back, starting at the top:",
        ),
    ] {
        let reversals = rewind::reversals(
            &context.workspace,
            &context.course,
            &context.store,
            direction,
        )?;
        if !reversals.is_empty() {
            lines.push(heading.to_string());
        } else if direction == Direction::Undo {
            lines.push("There is nothing to undo.".into());
        }

        for (index, reversal) in reversals.iter().enumerate() {
            let time = reversal.time().to_zoned(TimeZone::system());
            lines.push(format!(
                "  {}  {}",
                time.strftime("%Y-%m-%d %H:%M"),
                reversal.name()
            ));
            // What the others replace depends on the ones before them.
            if index == 0 {
                let warning = reversal.warning(&context.store);
                lines.extend(warning.map(|it| format!("    {it}")));
            }
        }
    }
    output::lines(lines)
}
