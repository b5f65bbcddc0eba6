//! Turns the bytes that a test sent into a redis-cli command that sends the same commands.

use crate::command::Command;
use crate::reply::Reply;

/// A longer command is harder to read than the replay script that replaces it.
const MAX_LENGTH: usize = 240;

/// Returns `None` unless `sent` is a few complete commands.
pub(crate) fn reproduce(mut sent: &[u8]) -> Option<String> {
    let mut lines = Vec::new();
    while !sent.is_empty() {
        // A command has the same encoding as an array reply.
        let (Reply::Array(elements), length) = Reply::parse(sent).ok()? else {
            return None;
        };
        let arguments = elements.into_iter().map(|element| match element {
            Reply::Bulk(bytes) => Some(bytes),
            _ => None,
        });
        let command = Command(arguments.collect::<Option<_>>()?);
        // redis-cli shows the replies of both protocol versions in the same way.
        if command.0.is_empty() || command.name() == "HELLO" {
            return None;
        }
        lines.push(format!("'{}'", command.line()));
        sent = &sent[length..];
    }
    let command = format!(
        "printf '%s\\n' {} | redis-cli --no-raw -p 8080",
        lines.join(" ")
    );
    (command.len() <= MAX_LENGTH).then_some(command)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::client::encode;
    use crate::command;

    #[test]
    fn each_command_becomes_a_line() {
        let sent = encode(&[command("SET a").arg("b c"), command("GET a")]);
        let expected = r#"printf '%s\n' 'SET a "b c"' 'GET a' | redis-cli --no-raw -p 8080"#;
        assert_eq!(reproduce(&sent).as_deref(), Some(expected));
    }

    #[test]
    fn redis_cli_cannot_send_inline_or_partial_commands() {
        assert_eq!(reproduce(b"PING\r\n"), None);
        assert_eq!(reproduce(b"*1\r\n$4\r\nPI"), None);
    }
}
