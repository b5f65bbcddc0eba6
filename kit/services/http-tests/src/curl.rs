//! Writes a request as a `curl` command for bash and zsh.
//!
//! The commands still work if they are displayed with indentation, and they contain no comments,
//! which an interactive zsh would try to run.

use subprocess::replay::{escape, quote};

use crate::Value;
use crate::transcript::{Capture, Exchange, Part, Transcript, join};

const WIDTH: usize = 72;

/// A longer string is assembled in a variable, because it can't be broken across lines.
const MAX_STRING: usize = 64;

/// A larger body stays on one line, which only a script has room for.
const MAX_BODY_BYTES: usize = 1000;

/// Returns the command for the request at index `step`. It stores `captures` in shell variables.
/// `base_url` is the service's URL, or a variable if there are several services.
pub(crate) fn command(
    transcript: &Transcript,
    step: usize,
    exchange: &Exchange,
    base_url: Part<'_>,
    captures: &[&Capture],
    shows_headers: bool,
) -> String {
    let request = &exchange.request;
    let line = match captures {
        [] if shows_headers => "curl -i".into(),
        [] => "curl".into(),
        [capture] => format!("{}=$(curl -s", capture.variable),
        _ => "BODY=$(curl -s".into(),
    };
    let mut command = Command {
        line,
        ..Command::default()
    };
    match (request.method.as_str(), request.body.is_empty()) {
        ("GET", true) | ("POST", false) => {}
        ("HEAD", _) => command.word("-I"),
        (method, _) => command.word(&format!("-X {method}")),
    }
    if request.path.contains(['[', '{']) {
        command.word("-g");
    }
    let mut url = vec![base_url];
    url.extend(transcript.path_parts(step, &request.path));
    command.argument("", &url);
    for (name, value) in &request.headers {
        // curl omits a header that is written as "Name:".
        let separator = if value.is_empty() { ";" } else { ": " };
        let mut header = vec![Part::Literal(name), Part::Literal(separator)];
        header.extend(transcript.header_parts(step, value));
        command.argument("-H ", &header);
    }
    // curl splits the body into chunks by itself.
    let is_chunked = request.headers.iter().any(|(_, value)| value == "chunked");
    let payload = without_chunk_sizes(&request.body).filter(|_| is_chunked);
    command.body(payload.as_ref().unwrap_or(&request.body));
    let response = exchange
        .response()
        .map(|it| String::from_utf8_lossy(&it.body));
    let response = response.unwrap_or_default();
    if let [capture] = captures {
        command.word(&format!("| {})", extract(capture, &response)));
    } else if !captures.is_empty() {
        command.line.push(')');
        for capture in captures {
            command.break_line("");
            command.line = format!("{}=$(printf %s \"$BODY\"", capture.variable);
            command.word(&format!("| {})", extract(capture, &response)));
        }
    }
    command.break_line("");
    command.preamble + &command.finished
}

/// Decodes a body in the chunked transfer coding. Returns `None` if it isn't one.
fn without_chunk_sizes(mut body: &[u8]) -> Option<Vec<u8>> {
    let mut payload = Vec::new();
    while !body.is_empty() {
        let (size, rest) = body.split_at(body.iter().position(|&byte| byte == b'\r')?);
        let size = usize::from_str_radix(str::from_utf8(size).ok()?, 16).ok()?;
        let (chunk, rest) = rest.strip_prefix(b"\r\n")?.split_at_checked(size)?;
        payload.extend(chunk);
        body = rest.strip_prefix(b"\r\n")?;
    }
    Some(payload)
}

/// Returns a pipeline that prints a captured value. It avoids jq, which may not be installed.
fn extract(capture: &Capture, response: &str) -> String {
    let key = format!("\"{}\":", capture.key);
    let values: Vec<&str> = response.split(&key).skip(1).map(str::trim_start).collect();
    let quoted = format!("\"{}\"", capture.value);
    let is_number = |rest: &&str| rest.starts_with(&capture.value);
    let is_string = |rest: &&str| rest.starts_with('"');
    let (pattern, cut, index) = if values.iter().any(is_number) {
        let index = values.iter().position(is_number);
        (" *[0-9]*", "tr -dc 0-9", index)
    } else {
        let mut strings = values.iter().copied().filter(is_string);
        let index = strings.position(|rest| rest.starts_with(&quoted));
        (" *\"[^\"]*", "cut -d'\"' -f4", index)
    };
    let pick = match index {
        Some(index) if values.len() > 1 => format!(" | sed -n {}p", index + 1),
        _ => String::new(),
    };
    format!("grep -o '{key}{pattern}'{pick} | {cut}")
}

#[derive(Default)]
struct Command {
    /// The lines before the command.
    preamble: String,
    /// The number of variables that the preamble defines.
    variables: usize,
    finished: String,
    line: String,
}

impl Command {
    fn break_line(&mut self, ending: &str) {
        self.finished += &format!("{}{ending}\n", self.line);
        self.line = " ".into();
    }

    /// Returns whether `text` fits on the current line, with room for a backslash.
    fn fits(&self, text: &str) -> bool {
        self.line.chars().count() + text.chars().count() + 3 <= WIDTH
    }

    fn word(&mut self, word: &str) {
        if !self.fits(word) {
            self.break_line(" \\");
        }
        self.line += &format!(" {word}");
    }

    fn argument(&mut self, option: &str, parts: &[Part<'_>]) {
        let mut word = shell_word(parts);
        if option.len() + word.chars().count() > WIDTH - 4 {
            word = format!("\"${}\"", self.define(parts));
        }
        self.word(&format!("{option}{word}"));
    }

    /// Assembles `parts` in a variable, a line at a time, and returns the variable's name.
    fn define(&mut self, parts: &[Part<'_>]) -> String {
        self.variables += 1;
        let name = format!("V{}", self.variables);
        let mut pieces = Vec::new();
        for part in parts {
            match part {
                Part::Captured(capture) => pieces.push(Part::Captured(capture)),
                Part::Literal(text) => {
                    pieces.extend(text.split_inclusive(|_| true).map(Part::Literal));
                }
            }
        }
        let (mut rest, mut operator) = (&pieces[..], "=");
        while !rest.is_empty() {
            let fits = |end: &usize| shell_word(&rest[..*end]).chars().count() <= MAX_STRING;
            let end = (1..=rest.len()).take_while(fits).last().unwrap_or(1);
            self.preamble += &format!("{name}{operator}{}\n", shell_word(&rest[..end]));
            (rest, operator) = (&rest[end..], "+=");
        }
        name
    }

    fn body(&mut self, body: &[u8]) {
        match str::from_utf8(body) {
            Ok("") => {}
            _ if body.len() > MAX_BODY_BYTES => {
                // The system limits the length of a program's argument, but not of a builtin's.
                let text = body.escape_ascii();
                self.word(&format!("--data-binary @<(printf %s $'{text}')"));
            }
            Ok(text) if is_compact_json(text) => self.json(text),
            Ok(text) => self.argument("--data-raw ", &[Part::Literal(text)]),
            Err(_) => self.word(&format!("--data-raw $'{}'", body.escape_ascii())),
        }
    }

    /// Adds a JSON body, with line breaks between its tokens.
    fn json(&mut self, json: &str) {
        let whole = format!("-d '{}'", escape(json));
        if whole.chars().count() <= WIDTH - 5 {
            return self.word(&whole);
        }
        self.word("-d '");
        for member in json_pieces(json, &[',', '{', '[']) {
            let is_short = escape(member).chars().count() <= MAX_STRING;
            let breaks: &[char] = if is_short { &[] } else { &[':'] };
            for piece in json_pieces(member, breaks) {
                let mut text = escape(piece);
                if text.chars().count() > MAX_STRING {
                    text = format!("'\"${}\"'", self.define(&[Part::Literal(piece)]));
                }
                if !self.fits(&text) {
                    self.break_line("");
                    self.line.push(' ');
                }
                self.line += &text;
            }
        }
        self.line.push('\'');
    }
}

fn is_compact_json(text: &str) -> bool {
    !text.contains(char::is_control) && serde_json::from_str::<Value>(text).is_ok()
}

/// Splits `json` after each of the `breaks` that is outside a string.
fn json_pieces<'a>(json: &'a str, breaks: &[char]) -> Vec<&'a str> {
    let (mut pieces, mut start) = (Vec::new(), 0);
    let (mut is_in_string, mut is_escaped) = (false, false);
    for (index, character) in json.char_indices() {
        is_in_string ^= character == '"' && !is_escaped;
        is_escaped = character == '\\' && !is_escaped;
        if !is_in_string && breaks.contains(&character) {
            pieces.push(&json[start..=index]);
            start = index + 1;
        }
    }
    pieces.push(&json[start..]);
    pieces
}

/// Returns one shell word in which captured values are variables.
fn shell_word(parts: &[Part<'_>]) -> String {
    let literal = join(parts, |_| String::new());
    if !parts.iter().any(|part| matches!(part, Part::Captured(_))) {
        return quote(&literal);
    }
    if !literal.contains(['"', '$', '`', '\\', '!']) {
        return format!("\"{}\"", join(parts, |it| format!("${}", it.variable)));
    }
    let word = |part: &Part<'_>| match part {
        Part::Literal(text) => format!("'{}'", escape(text)),
        Part::Captured(capture) => format!("\"${}\"", capture.variable),
    };
    parts.iter().map(word).collect()
}
