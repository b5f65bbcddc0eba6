//! The project's `.env` file, which many frameworks load on their own.

use std::fs;

use crate::project_dir;

/// Returns the names of the variables that the project's `.env` file sets.
pub fn dotenv_variables() -> Vec<String> {
    let bytes = fs::read(project_dir().join(".env")).unwrap_or_default();
    names(&learner_files::decode_lossy(&bytes))
}

fn names(text: &str) -> Vec<String> {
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
        let text = "PORT=1\r\n# HOST=a\nexport KEY = \"abc\naGk=\"\nEMPTY=";
        assert_eq!(names(text), ["PORT", "KEY", "EMPTY"]);
    }
}
