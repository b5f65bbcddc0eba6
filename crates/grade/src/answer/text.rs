//! Decodes source files, and recognizes an exercise by a file's contents.

use backlings_base::encoding;
use backlings_base::text::is_word_break;
use backlings_course::problem_text;

/// Converts text to UTF-8 with Unix line endings and no byte order mark. Anything that can't
/// be decoded is returned unchanged.
pub(super) fn normalize(bytes: &[u8]) -> Vec<u8> {
    match encoding::decode(bytes) {
        Ok(text) => text.replace("\r\n", "\n").into(),
        Err(_) => bytes.into(),
    }
}

/// Returns whether Rust source code declares `name` as a module in another file.
pub(super) fn declares_module(source: &str, name: &str) -> bool {
    modules(source).any(|module| module == name)
}

/// Returns the names in the `mod NAME;` declarations of Rust source code.
pub(super) fn modules(source: &str) -> impl Iterator<Item = &str> {
    source.split("mod ").skip(1).filter_map(|rest| {
        let name = identifier(rest);
        rest[name.len()..].starts_with(';').then_some(name)
    })
}

fn identifier(text: &str) -> &str {
    let end = text.find(is_word_break);
    &text[..end.unwrap_or(text.len())]
}

/// The phrases of a stub that any answer is likely to keep: the public items of a Rust file, the
/// declarations of a Python or Go file, or the first line of another file.
pub(super) struct Signature(Vec<String>);

impl Signature {
    pub(super) fn of(name: &str, stub: &str) -> Self {
        let lines = stub.lines();
        let phrases = if problem_text::docstring(name, stub).is_some() {
            lines.filter_map(python_function).collect()
        } else if name.ends_with(".go") {
            lines.filter_map(go_declaration).collect()
        } else if name.ends_with(".rs") {
            lines.filter_map(public_rust_item).collect()
        } else {
            // A short line, such as `---` or `{`, could be in any file.
            let long_lines = lines.map(str::trim).filter(|line| line.len() >= 20);
            long_lines.take(1).map(String::from).collect()
        };

        Self(phrases)
    }

    /// Returns whether a file contains most of the phrases.
    pub(super) fn matches(&self, text: &str) -> bool {
        let found = self.0.iter().filter(|phrase| {
            let mut places = text.match_indices(phrase.as_str());
            places.any(|(at, _)| identifier(&text[at + phrase.len()..]).is_empty())
        });
        found.count() * 2 > self.0.len()
    }
}

fn python_function(line: &str) -> Option<String> {
    match identifier(line.trim_start().strip_prefix("def ")?) {
        "__init__" => None,
        name => Some(format!("def {name}")),
    }
}

fn go_declaration(line: &str) -> Option<String> {
    let (keyword, rest) = line.split_once(' ')?;
    if !["package", "func", "type"].contains(&keyword) || rest.starts_with('(') {
        return None;
    }

    Some(format!("{keyword} {}", identifier(rest)))
}

fn public_rust_item(line: &str) -> Option<String> {
    if !line.starts_with("pub ") {
        return None;
    }

    ["fn ", "struct ", "enum ", "trait "]
        .into_iter()
        .find_map(|keyword| {
            let (_, rest) = line.split_once(keyword)?;
            Some(format!("{keyword}{}", identifier(rest)))
        })
}
