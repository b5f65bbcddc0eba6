//! The progress bar of a command that takes a while.

use backlings_dev::check::Progress;
use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};

use super::options::Format;

/// Returns a progress bar that is drawn on stderr if stderr is a terminal.
pub(crate) fn progress_bar(total: usize, format: Format) -> ProgressBar {
    let target = match format {
        Format::Text => ProgressDrawTarget::stderr(),
        Format::Json => ProgressDrawTarget::hidden(),
    };
    let bar = ProgressBar::with_draw_target(Some(total as u64), target);
    if let Ok(style) = ProgressStyle::with_template("{bar:30} {pos} of {len}  {wide_msg}") {
        bar.set_style(style);
    }
    bar
}

/// Shows a progress bar while `work` runs and reports its progress.
pub(crate) fn with_progress<T>(
    format: Format,
    work: impl FnOnce(&mut dyn FnMut(Progress)) -> T,
) -> T {
    let bar = progress_bar(0, format);
    let result = work(&mut |progress| {
        bar.set_length(progress.total as u64);
        bar.set_position(progress.done as u64);
        bar.set_message(progress.name);
    });
    bar.finish_and_clear();
    result
}
