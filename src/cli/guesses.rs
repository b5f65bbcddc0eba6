//! Names our equivalents of rustlings' commands and options.

use backlings_base::exit::UsageError;
use clap::error::ContextKind;

/// Returns a better error if the unknown argument comes from rustlings.
pub(super) fn explain(error: &clap::Error) -> Option<UsageError> {
    let kinds = [ContextKind::InvalidSubcommand, ContextKind::InvalidArg];
    let word = kinds.into_iter().find_map(|it| error.get(it))?.to_string();
    let advice = match word.as_str() {
        "verify" | "check-all" => "run `backlings check` to test all of your exercises",
        "next" => {
            "run `backlings` to continue with your next exercise, and press n there to move past it"
        }
        "--manual-run" => {
            "use `backlings run` to test once, or `backlings watch --poll` if your saves are missed"
        }
        _ => return None,
    };
    Some(UsageError(format!("there is no `{word}`; {advice}")))
}
