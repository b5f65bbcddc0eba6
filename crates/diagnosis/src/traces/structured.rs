//! Reads the lines of a structured log, in JSON or logfmt.
//!
//! Both formats quote strings in almost the same way. Only the strings are parsed, so a line may have
//! a prefix, or have lost its middle.

const MESSAGE_KEYS: [&str; 3] = ["msg", "message", "event"];
const ERROR_KEYS: [&str; 6] = ["error", "err", "cause", "panic", "exception", "exc_value"];

/// Moves each string that contains a stack frame to the lines below, and leaves `""` in its place.
pub(super) fn unfold(line: &str, is_frame: fn(&str) -> bool) -> String {
    let mut first_line = String::new();
    let mut traces = String::new();

    let mut rest = line;
    while let Some(start) = rest.find('"') {
        let (value, after) = read_string(&rest[start + 1..]);
        if value.contains('\n') && value.lines().any(is_frame) {
            first_line.extend([&rest[..start], "\"\""]);
            traces.extend(["\n", value.trim_end()]);
        } else {
            first_line += &rest[..rest.len() - after.len()];
        }
        rest = after;
    }
    first_line + rest + &traces
}

pub(super) fn has_error(line: &str) -> bool {
    field(line, &ERROR_KEYS).is_some()
}

/// Returns a line's message and error, without its timestamp and other fields.
pub(super) fn message(line: &str) -> String {
    if let Some(message) = field(line, &MESSAGE_KEYS)
        && let Some(error) = field(line, &ERROR_KEYS)
    {
        return format!("{message}: {error}");
    }

    // The tracing crate puts its spans in front of the message.
    let text = line.rsplit("}: ").next().unwrap_or(line);
    let is_timestamp = |word: &&str| {
        let value = word.trim_start_matches("time=").trim_start_matches('[');
        value.starts_with(|it: char| it.is_ascii_digit()) && value.contains([':', '/', '-'])
    };
    Vec::from_iter(text.split_whitespace().skip_while(is_timestamp)).join(" ")
}

/// Returns the value of the first of `keys` that has one.
fn field(line: &str, keys: &[&str]) -> Option<String> {
    let mut values = keys.iter().filter_map(|key| value(line, key));
    values.find(|value| !value.is_empty())
}

fn value(line: &str, key: &str) -> Option<String> {
    if let Some((_, rest)) = line.split_once(&format!("\"{key}\":")) {
        return Some(read_string(rest.trim_start().strip_prefix('"')?).0);
    }

    let (_, rest) = line.split_once(&format!(" {key}="))?;
    match rest.strip_prefix('"') {
        Some(quoted) => Some(read_string(quoted).0),
        None => rest.split(' ').next().map(String::from),
    }
}

/// Decodes the text up to the closing quote, and also returns what follows that.
fn read_string(text: &str) -> (String, &str) {
    let mut value = String::new();
    let mut characters = text.chars();
    while let Some(character) = characters.next() {
        match character {
            '"' => break,
            '\\' => value.extend(read_escape(&mut characters)),
            _ => value.push(character),
        }
    }
    (value, characters.as_str())
}

fn read_escape(characters: &mut impl Iterator<Item = char>) -> Option<char> {
    match characters.next()? {
        'n' => Some('\n'),
        'r' => Some('\r'),
        't' => Some('\t'),
        'u' => {
            let digits = String::from_iter(characters.take(4));
            char::from_u32(u32::from_str_radix(&digits, 16).ok()?)
        }
        other => Some(other),
    }
}
