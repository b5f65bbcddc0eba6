//! `backlings dev rebase`: updates wrong-answer diffs after a solution changes.

use backlings_base::exit::{Exit, UsageError};
use backlings_course::{Course, Filter, escape_controls, no_match};
use backlings_dev::rebase::{self, History, Outcome};
use backlings_ui::{Mark, Style, output};

use super::setup::course_dir;
use crate::commands::shared::filters::Filters;
use crate::commands::shared::options::Global;

/// Options for `dev rebase`.
#[derive(Debug, clap::Args)]
pub struct Options {
    #[command(flatten)]
    filters: Filters,
    /// The git revision that the diffs apply to [default: for each diff, the newest commit it
    /// applies to]
    #[arg(long, value_name = "REV")]
    from: Option<String>,
}

pub(super) fn run(global: &Global, options: &Options) -> anyhow::Result<Exit> {
    let dir = course_dir(global)?;
    let course = Course::from_dir_lenient(&dir)?;
    for broken in course.broken_exercises() {
        output::note(format!("skipping {}: {}", broken.name, broken.error));
    }

    let terms = &options.filters.filters;
    let filter = Filter::parse(terms, &course)?;
    let selected = filter.select(&course);
    let languages = filter.languages();
    if selected.is_empty() && !terms.is_empty() {
        return Err(no_match(terms).into());
    }

    let from = options.from.as_deref();
    let Some(history) = History::open(&dir, from)? else {
        let message = format!(
            "cannot find git revision \"{}\" in {}; rebasing needs a commit that contains the \
             earlier solutions",
            from.unwrap_or("HEAD"),
            dir.display()
        );
        return Err(UsageError(message).into());
    };

    let style = Style::stdout();
    let mut tally = Tally::default();
    for exercise in selected.iter().flat_map(|it| it.variants_in(&languages)) {
        for (path, outcome) in rebase::exercise(&dir, &course, &exercise, &history)? {
            let (mark, line) = match outcome {
                Outcome::UpToDate => {
                    tally.up_to_date += 1;
                    continue;
                }
                Outcome::Rebased => {
                    tally.rebased += 1;
                    (Mark::Passed, path)
                }
                Outcome::Failed(error) => {
                    tally.failed += 1;
                    (Mark::Failed, format!("{path}: {error}"))
                }
            };
            output::lines([format!("{} {}", style.sign(mark), escape_controls(&line))])?;
        }
    }

    output::lines(summary(&tally))?;
    Ok(Exit::passed_if(tally.failed == 0))
}

/// The number of diffs with each outcome.
#[derive(Default)]
struct Tally {
    rebased: usize,
    up_to_date: usize,
    failed: usize,
}

fn summary(
    &Tally {
        rebased,
        up_to_date,
        failed,
    }: &Tally,
) -> Vec<String> {
    let mut lines = vec![format!(
        "{rebased} rebased, {up_to_date} up to date, {failed} failed"
    )];
    if failed > 0 {
        lines.push("Recreate each failed diff with `backlings dev wrong EXERCISE NAME`.".into());
    }
    if rebased > 0 {
        lines.push(
            "Run `backlings dev check` to verify that the rebased diffs still fail the same tests."
                .into(),
        );
    }
    lines
}
