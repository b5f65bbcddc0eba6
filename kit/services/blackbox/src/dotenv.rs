//! The project's `.env` file, which many frameworks load on their own.

use std::fs;

use crate::project_dir;

/// Returns the names of the variables that the project's `.env` file sets.
pub fn dotenv_variables() -> Vec<String> {
    names(&fs::read(project_dir().join(".env")).unwrap_or_default())
}

fn names(contents: &[u8]) -> Vec<String> {
    // Names are ASCII, so this is enough to handle a byte order mark and UTF-16.
    let ascii = contents.iter().filter(|byte| (1..128).contains(*byte));
    let text: String = ascii.copied().map(char::from).collect();
    let name = |line: &str| {
        let (name, value) = line.split_once('=')?;
        let name = name.trim().trim_start_matches("export ").trim();
        let is_name = name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_');
        // The last line of a multiline Base64 secret ends with `=` too.
        let is_mixed_case = name != name.to_uppercase() && name != name.to_lowercase();
        let is_padding = is_mixed_case && value.trim_matches(['=', '"', '\'']).is_empty();
        (is_name && !name.is_empty() && !is_padding).then(|| name.into())
    };
    text.lines().filter_map(name).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_names_are_returned() {
        let text = "\u{feff}PORT=1\r\n# HOST=a\nexport KEY = \"abc\naGk=\"\nEMPTY=";
        let utf16: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
        assert_eq!(names(text.as_bytes()), ["PORT", "KEY", "EMPTY"]);
        assert_eq!(names(&utf16), ["PORT", "KEY", "EMPTY"]);
    }
}
