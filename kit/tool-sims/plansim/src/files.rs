//! The functions that read files. Only `.tf` files are available, so a file's contents are a
//! placeholder, which may be used only as user data.

use crate::error::{Result, unsupported};
use crate::{Resource, Value};
use sim_common::note;

pub(crate) const CONTENTS: &str = "(the contents of a file)";
pub(crate) const ENCODED: &str = "(the contents of a file) in Base64";

/// Returns the placeholder if the call reads a file or only encodes a file's contents.
pub(crate) fn call(name: &str, args: &[Value]) -> Result<Option<Value>> {
    if let ("file" | "filebase64", [path]) | ("templatefile", [path, _]) = (name, args) {
        note::ignored(format!("the file {path}, and doesn't check that it exists"));
        // An extension such as `.b64` suggests that the file is already encoded.
        let is_encoded = name == "filebase64" || path.str().ends_with("64");
        return Ok(Some(if is_encoded { ENCODED } else { CONTENTS }.into()));
    }
    match (name, args) {
        (_, [text]) if !text.str().contains(CONTENTS) => Ok(None),
        ("base64encode" | "base64gzip", [_]) => Ok(Some(ENCODED.into())),
        ("trimspace" | "chomp", [text]) => Ok(Some(text.clone())),
        ("jsondecode" | "base64decode", [_]) => limitation(),
        ("split" | "regex" | "regexall", [_, text]) if text.str().contains(CONTENTS) => {
            limitation()
        }
        _ => Ok(None),
    }
}

/// Checks that no argument that a test could read comes from a file.
pub(crate) fn check(resource: &Resource) -> Result<()> {
    for (name, value) in resource.arguments.to_map()? {
        if name != "user_data" && value.to_string().contains(CONTENTS) {
            return limitation();
        }
    }
    Ok(())
}

fn limitation<T>() -> Result<T> {
    unsupported(
        "reading a file, except for `user_data`",
        "Put the contents in the .tf file, as a heredoc or with `jsonencode`.",
    )
}
