//! Shows long output in a pager.

use std::io::Write as _;
use std::process::Stdio;
use std::time::Instant;

use backlings_base::logging::LogError;
use backlings_ui::editor::command_line;
use backlings_ui::{output, terminal};

/// Prints `lines`, using a pager if they don't fit on the screen. A dumb terminal can't run one.
pub(crate) fn page(lines: &[String]) -> anyhow::Result<()> {
    page_from(lines, 0)
}

/// Like [`page`], but `less` starts at the line with the index `top`. Other pagers start at the first.
pub(crate) fn page_from(lines: &[String], top: usize) -> anyhow::Result<()> {
    let rows = console::Term::stdout().size_checked();
    let fits = rows.is_none_or(|(rows, _)| lines.len() < usize::from(rows));
    if !fits
        && !terminal::is_dumb()
        && let Some(mut pager) = pager(top)
    {
        let started = Instant::now();
        let text = lines.join("\n") + "\n";
        if let Some(mut input) = pager.stdin.take() {
            // The write fails if the user quits the pager early, which is not an error.
            let _ = input.write_all(text.as_bytes());
        }

        let status = pager.wait()?;
        log::info!("the pager ended after {:.1?}: {status}", started.elapsed());
        return Ok(());
    }
    output::lines(lines)
}

fn pager(top: usize) -> Option<std::process::Child> {
    let chosen = std::env::var("PAGER").ok();
    let chosen = chosen.filter(|line| !line.trim().is_empty());
    let mut command = command_line::command(chosen.as_deref().unwrap_or("less"));
    command.stdin(Stdio::piped());

    // By default, pass colors through (R) and leave the text on the screen after quitting (X).
    let mut less_options = std::env::var_os("LESS").unwrap_or_else(|| "RX".into());
    if top > 0 {
        less_options.push(format!(" +{}g", top + 1));
    }
    command.env("LESS", less_options);

    log::info!("starting the pager");
    command.spawn().log_error("starting the pager")
}
