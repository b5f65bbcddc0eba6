//! A command: its bytes on the wire, and how a person would type it.

use std::fmt::{self, Write};

/// The longest argument or value that a report shows in full.
pub(crate) const SHOWN_BYTES: usize = 48;
/// The most arguments or array elements that a report shows.
pub(crate) const SHOWN_ELEMENTS: usize = 12;

/// A command's name and arguments. A string converts to one, with a word for each argument.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Command(pub(crate) Vec<Vec<u8>>);

/// Returns the command that consists of these words.
pub fn command(words: &str) -> Command {
    Command(words.split(' ').map(Vec::from).collect())
}

impl Command {
    /// Returns a command without arguments, whose name can contain any bytes.
    pub fn named(name: impl AsRef<[u8]>) -> Self {
        Self(Vec::new()).arg(name)
    }

    /// Appends an argument, which can contain any bytes.
    #[must_use]
    pub fn arg(mut self, argument: impl AsRef<[u8]>) -> Self {
        self.0.push(argument.as_ref().to_vec());
        self
    }

    /// Appends several arguments.
    #[must_use]
    pub fn args(self, arguments: impl IntoIterator<Item: AsRef<[u8]>>) -> Self {
        arguments.into_iter().fold(self, Self::arg)
    }

    /// Returns the command as an array of bulk strings.
    pub fn encode(&self) -> Vec<u8> {
        let mut bytes = format!("*{}\r\n", self.0.len()).into_bytes();
        for argument in &self.0 {
            bytes.extend_from_slice(format!("${}\r\n", argument.len()).as_bytes());
            bytes.extend_from_slice(argument);
            bytes.extend(b"\r\n");
        }
        bytes
    }

    /// Returns the name in uppercase.
    pub(crate) fn name(&self) -> String {
        word(&self.0[0].to_ascii_uppercase())
    }

    /// Returns the arguments that are keys, for a command of the model.
    pub(crate) fn keys(&self) -> impl Iterator<Item = &[u8]> {
        let (count, step) = match &*self.name() {
            "MSET" => (usize::MAX, 2),
            "MGET" | "DEL" | "EXISTS" => (usize::MAX, 1),
            _ => (1, 1),
        };
        self.0[1..]
            .iter()
            .step_by(step)
            .take(count)
            .map(Vec::as_slice)
    }

    /// Returns the whole command as a line for redis-cli's prompt.
    pub(crate) fn line(&self) -> String {
        let words: Vec<_> = self.0.iter().map(|it| word(it)).collect();
        words.join(" ")
    }
}

impl From<&str> for Command {
    fn from(words: &str) -> Self {
        command(words)
    }
}

impl From<String> for Command {
    fn from(words: String) -> Self {
        command(&words)
    }
}

impl From<&Command> for Command {
    fn from(command: &Command) -> Self {
        command.clone()
    }
}

/// Shows the command as it is typed at redis-cli's prompt, with long parts left out.
impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let shown = self.0.iter().take(SHOWN_ELEMENTS).map(|it| match it.len() {
            ..=SHOWN_BYTES => word(it),
            _ => abbreviate(it),
        });
        write!(f, "{}", shown.collect::<Vec<_>>().join(" "))?;
        if self.0.len() > SHOWN_ELEMENTS {
            write!(f, " ... ({} arguments)", self.0.len() - 1)?;
        }
        Ok(())
    }
}

fn word(bytes: &[u8]) -> String {
    let is_plain = |byte: &u8| byte.is_ascii_graphic() && !b"\"'\\".contains(byte);
    if !bytes.is_empty() && bytes.iter().all(is_plain) {
        String::from_utf8_lossy(bytes).into()
    } else {
        quote(bytes)
    }
}

/// Quotes bytes as redis-cli does. A single quote is escaped too, so that a shell can quote the result.
fn quote(bytes: &[u8]) -> String {
    let mut text = String::from('"');
    for &byte in bytes {
        match byte {
            b'\'' => text.push_str("\\x27"),
            _ => write!(text, "{}", byte.escape_ascii()).unwrap(),
        }
    }
    text + "\""
}

/// Quotes bytes, or only the first of them if there are many.
pub(crate) fn abbreviate(bytes: &[u8]) -> String {
    match bytes.len() {
        ..=SHOWN_BYTES => quote(bytes),
        length => format!("{}...({length} bytes)", quote(&bytes[..SHOWN_BYTES / 3])),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lengths_count_bytes() {
        let bytes = command("ECHO").arg("é").arg("").encode();
        assert_eq!(bytes, b"*3\r\n$4\r\nECHO\r\n$2\r\n\xc3\xa9\r\n$0\r\n\r\n");
    }

    #[test]
    fn only_unusual_arguments_are_quoted() {
        let set = command("SET {a}:1").arg(b"it's \"\r\n\xff").arg("");
        assert_eq!(set.to_string(), r#"SET {a}:1 "it\x27s \"\r\n\xff" """#);
    }

    #[test]
    fn a_report_abbreviates_long_arguments_but_a_line_has_all_of_them() {
        let echo = command("ECHO").arg([b'x'; 100]);
        assert_eq!(echo.to_string(), r#"ECHO "xxxxxxxxxxxxxxxx"...(100 bytes)"#);
        assert_eq!(echo.line().len(), 105);
    }
}
