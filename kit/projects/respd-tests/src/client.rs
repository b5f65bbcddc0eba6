//! Sends commands on a connection, and checks the replies.

use tcp_tests::Client;

use crate::command::Command;
use crate::redis_cli;
use crate::reply::{ParseError, Reply};

/// Redis's protocol, for a [`Client`]. Every method fails the test if a reply is malformed or doesn't
/// arrive. Errors are compared as [`error`](crate::error) describes.
pub trait Redis {
    /// Sends a command, and returns its reply.
    fn call(&mut self, command: impl Into<Command>) -> Reply;

    /// Sends all of the commands in one write, and returns their replies.
    fn pipeline(&mut self, commands: &[Command]) -> Vec<Reply>;

    /// Sends a command whose reply must be an integer, and returns that.
    fn integer(&mut self, command: impl Into<Command>) -> i64;

    /// Sends a command, and checks its reply.
    fn check(&mut self, command: impl Into<Command>, expected: impl Into<Reply>);

    /// Sends all of the commands in one write, and checks their replies.
    fn check_all(&mut self, exchanges: impl IntoIterator<Item = (impl Into<Command>, Reply)>);

    /// Checks the next reply. `request` describes what the test sent for it.
    fn check_next(&mut self, request: &str, expected: impl Into<Reply>);

    /// Repeats a command until it gets the expected reply.
    fn check_eventually(&mut self, command: impl Into<Command>, expected: impl Into<Reply>);
}

impl Redis for Client {
    #[track_caller]
    fn call(&mut self, command: impl Into<Command>) -> Reply {
        self.pipeline(&[command.into()]).remove(0)
    }

    #[track_caller]
    fn pipeline(&mut self, commands: &[Command]) -> Vec<Reply> {
        send(self, commands);
        let mut replies = Vec::new();
        for command in commands {
            replies.push(receive(self, &command.name()));
        }
        replies
    }

    #[track_caller]
    fn integer(&mut self, command: impl Into<Command>) -> i64 {
        let command = command.into();
        match self.call(&command) {
            Reply::Integer(number) => number,
            reply => fail(self, &command.to_string(), "an integer", &reply, &[]),
        }
    }

    #[track_caller]
    fn check(&mut self, command: impl Into<Command>, expected: impl Into<Reply>) {
        self.check_all([(command, expected.into())]);
    }

    #[track_caller]
    fn check_all(&mut self, exchanges: impl IntoIterator<Item = (impl Into<Command>, Reply)>) {
        let exchanges = exchanges
            .into_iter()
            .map(|(command, reply)| (command.into(), reply));
        let (commands, expected): (Vec<_>, Vec<_>) = exchanges.unzip();
        send(self, &commands);
        for (command, expected) in commands.iter().zip(&expected) {
            let reply = receive(self, &command.name());
            if !reply.matches(expected) {
                mismatch(self, &command.to_string(), expected, &reply, &[]);
            }
        }
    }

    #[track_caller]
    fn check_next(&mut self, request: &str, expected: impl Into<Reply>) {
        let (reply, expected) = (receive(self, request), expected.into());
        if !reply.matches(&expected) {
            mismatch(self, request, &expected, &reply, &[]);
        }
    }

    #[track_caller]
    fn check_eventually(&mut self, command: impl Into<Command>, expected: impl Into<Reply>) {
        let (command, expected) = (command.into(), expected.into());
        let mut reply = Reply::Null;
        let matched = self.poll(|client| {
            reply = client.call(&command);
            reply.matches(&expected).then_some(())
        });
        if matched.is_none() {
            let note = (
                "Note:",
                "The test repeated the command until it timed out.".into(),
            );
            mismatch(self, &command.to_string(), &expected, &reply, &[note]);
        }
    }
}

pub(crate) fn encode(commands: &[Command]) -> Vec<u8> {
    commands
        .iter()
        .map(Command::encode)
        .collect::<Vec<_>>()
        .concat()
}

#[track_caller]
fn send(client: &mut Client, commands: &[Command]) {
    client.reproduce_with(redis_cli::reproduce);
    client.send(encode(commands));
}

#[track_caller]
pub(crate) fn receive(client: &mut Client, request: &str) -> Reply {
    client.read_message(
        &format!("a reply to {request}"),
        include_str!("replay_framing.py"),
        |bytes| match Reply::parse(bytes) {
            Ok(parsed) => Ok(Some(parsed)),
            Err(ParseError::Incomplete) => Ok(None),
            Err(ParseError::Malformed(problem)) => Err(problem.into()),
        },
    )
}

/// Like [`receive`] for `count` replies, but keeps the transcript short by taking all that have arrived.
#[track_caller]
pub(crate) fn receive_many(client: &mut Client, count: usize) -> Vec<Reply> {
    let mut replies = Vec::with_capacity(count);
    while replies.len() < count {
        client.read_with("a reply to each of its commands", |bytes| {
            let mut used = 0;
            while replies.len() < count {
                match Reply::parse(&bytes[used..]) {
                    Ok((reply, length)) => {
                        replies.push(reply);
                        used += length;
                    }
                    Err(ParseError::Malformed(problem)) if used == 0 => return Err(problem.into()),
                    Err(_) => break,
                }
            }
            Ok((used > 0).then_some(((), used)))
        });
    }
    replies
}

/// Fails the test, and points out a difference that the abbreviated replies might hide.
#[track_caller]
pub(crate) fn mismatch(
    client: &Client,
    request: &str,
    expected: &Reply,
    reply: &Reply,
    details: &[(&str, String)],
) -> ! {
    let mut rows: Vec<_> = reply
        .hidden_difference(expected)
        .map(|it| ("", it))
        .into_iter()
        .collect();
    rows.extend_from_slice(details);
    fail(client, request, &expected.to_string(), reply, &rows)
}

#[track_caller]
pub(crate) fn fail(
    client: &Client,
    request: &str,
    expected: &str,
    reply: &Reply,
    details: &[(&str, String)],
) -> ! {
    let mut rows = vec![
        ("Expected:", expected.into()),
        ("Received:", reply.to_string()),
    ];
    rows.extend_from_slice(details);
    client.fail_with(
        &format!("{} got the wrong reply to {request}", client.name()),
        &rows,
    )
}
