//! Starts the diagnostic log, and tells the user how to get one for a bug report.

use std::env::{self, consts};
use std::io::{self, Write as _};
use std::panic;
use std::path::Path;

use anyhow::Context as _;
use backlings_base::logging;

/// Returns the sentence that says how to turn on the log.
pub(crate) fn advice() -> String {
    format!(
        "To report a bug, rerun the command with {}=FILE set and attach FILE.",
        logging::VARIABLE
    )
}

/// Starts the diagnostic log, if the user has asked for one.
pub(crate) fn start_log(subcommand: Option<&str>) -> anyhow::Result<()> {
    let Some(path) = env::var_os(logging::VARIABLE).filter(|it| !it.is_empty()) else {
        return Ok(());
    };

    let path = Path::new(&path);
    logging::start(path).with_context(|| {
        format!(
            "cannot write the log to {}; set {} to a writable file, or unset it",
            path.display(),
            logging::VARIABLE
        )
    })?;

    let version = env!("CARGO_PKG_VERSION");
    log::info!("backlings {version} on {} ({})", consts::OS, consts::ARCH);
    log::info!("subcommand: {}", subcommand.unwrap_or("none"));
    Ok(())
}

/// Logs every panic, and prints the [`advice`] after its message. Watch mode later wraps this hook
/// in one that restores the terminal first.
pub(crate) fn install_panic_hook() {
    let print_message = panic::take_hook();

    panic::set_hook(Box::new(move |info| {
        log::error!("{info}");
        print_message(info);
        // `eprintln!` would panic again if stderr is closed.
        let _ = writeln!(io::stderr(), "{}", advice());
    }));
}
