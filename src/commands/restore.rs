//! `backlings restore`: lists and restores snapshots of the learner's code.

use backlings_ui::{Style, Tone, output};

use super::shared::open;
use super::shared::options::Global;

pub(crate) fn list(global: &Global, word: &str) -> anyhow::Result<()> {
    let context = open::for_editing(global)?;
    let exercise = &context.version_to_restore(context.exercise(Some(word))?);

    let working_copy = context.working_copy(exercise);
    let snapshots = working_copy.restorable_snapshots(&context.store)?;
    let style = Style::stdout();
    let edited_tests = working_copy.edited_test_snapshots(&context.store)?;
    let numbers = (1..=snapshots.len()).map(|number| number.to_string());
    let mut lines: Vec<String> = snapshots
        .iter()
        .chain(&edited_tests)
        .zip(numbers.chain(std::iter::repeat("-".into())))
        .map(|(snapshot, number)| {
            let at = snapshot
                .at
                .to_zoned(jiff::tz::TimeZone::system())
                .strftime("%Y-%m-%d %H:%M:%S");
            format!(
                "{number:>3}  {at}  {:<10} {}",
                snapshot.why,
                style.paint(Tone::Dim, snapshot.path.display().to_string())
            )
        })
        .collect();
    if lines.is_empty() {
        lines.push(format!(
            "No snapshot of {} differs from your files.",
            exercise.name
        ));
    }
    output::lines(lines)
}

pub(crate) fn run(global: &Global, word: &str, number: u32) -> anyhow::Result<()> {
    let mut context = open::for_editing(global)?;
    let exercise = context.version_to_restore(context.exercise(Some(word))?);

    let restored = context
        .workspace
        .working_copy(&context.course, &exercise)
        .restore(number, &mut context.store)?;
    open::write_index(&context);
    let mut lines = vec![format!("Restored your code for {}.", exercise.name)];
    lines.extend(restored.describe(&context.workspace, &exercise));
    output::lines(lines)
}
