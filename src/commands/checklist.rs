//! `backlings checklist`: shows the roadmap's skills and the interview preparation checklists.

use backlings_course::unknown;
use backlings_report::checklist::{BUILTIN_CHECKLISTS, Checklists, lines};
use backlings_ui::output;
use clap_complete::engine::ArgValueCandidates;

use super::shared::options::{Format, FormatOption, Global};
use super::shared::{candidates, open};

/// Options for `backlings checklist`.
#[derive(Debug, clap::Args)]
pub struct Options {
    /// Checklist to show, such as skills or readiness [default: all]
    #[arg(value_name = "NAME", add = ArgValueCandidates::new(candidates::checklists))]
    name: Option<String>,
    /// Name the exercises that each line needs
    #[arg(long)]
    exercises: bool,
    #[command(flatten)]
    format: FormatOption,
}

pub(crate) fn run(global: &Global, options: &Options) -> anyhow::Result<()> {
    let context = open::context(global)?;
    let guide = context.course.guide()?;

    let name = options.name.as_deref();
    let names = guide.checklists.iter().map(|list| list.name.as_str());
    let known = names.chain(BUILTIN_CHECKLISTS);
    if let Some(name) = name
        && !known.clone().any(|known| known == name)
    {
        return Err(unknown("checklist", name, known).into());
    }

    let all = Checklists::new(&context, &guide, name)?;
    match options.format.format {
        Format::Json => output::json(&all),
        Format::Text => output::lines(lines(&all, options.exercises)),
    }
}
