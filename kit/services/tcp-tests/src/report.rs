//! Describes a failure: the last exchanges, the server's state and log, and how to reproduce it.

use std::collections::BTreeSet;
use std::process::ExitStatus;
use std::time::Duration;

use subprocess::report::{exit_section, log_section, section, section_with};

use crate::receive::NOTHING_RECEIVED;
use crate::transcript::{Action, Event, ServerRecord, Transcript};
use crate::{replay, show};

const MAX_EVENTS: usize = 6;

/// The most characters for a list of fragments.
const MAX_FRAGMENTS_WIDTH: usize = 112;

pub(crate) fn text(
    test: &str,
    transcript: &Transcript,
    client: Option<usize>,
    details: &[(&str, String)],
) -> String {
    let mut text = traffic(transcript, client);
    // A row without a label continues the one above it.
    for rows in details.chunk_by(|_, (label, _)| label.is_empty()) {
        let (label, first) = &rows[0];
        let lines = Vec::from_iter(rows.iter().flat_map(|(_, detail)| detail.lines()));
        let is_placeholder = *label == "Received:" && first.starts_with(NOTHING_RECEIVED);
        text += &section_with(label, &lines, |it| it.placeholder(is_placeholder));
    }
    let failed = client.map(|client| transcript.clients[client].server);
    let mut has_exited = false;
    for (index, server) in transcript.servers.iter().enumerate() {
        let is_suspect = failed.is_none_or(|it| it == index);
        server.log.wait_until_idle();
        let process = server.process.upgrade();
        let exit = process.and_then(|it| it.wait(Duration::ZERO));
        has_exited |= exit.is_some();
        text += &describe_server(server, exit, is_suspect, transcript.servers.len());
    }
    let is_response = |event: &Event| matches!(event, Event::Client(_, Action::Receive(..)));
    // An earlier connection can end the process even after this test got a response.
    if client.is_some() && (has_exited || !transcript.events.iter().any(is_response)) {
        let note = if transcript.servers.iter().any(|it| it.is_reused) {
            "Earlier tests have used the same process."
        } else {
            "A readiness check connected and disconnected before this."
        };
        text += &section("Note:", &[note]);
    }
    let moved: Vec<_> = replay::ports(transcript)
        .filter(|(port, _)| {
            details
                .iter()
                .any(|(_, it)| it.contains(&format!(":{port}")))
        })
        .map(|(port, shown)| format!("In the commands below, port {port} becomes {shown}."))
        .collect();
    text += &section("Note:", &moved);
    text + &replay::instructions(test, transcript, client, details)
}

fn traffic(transcript: &Transcript, client: Option<usize>) -> String {
    let mut lines = Vec::new();
    let mut clients = BTreeSet::new();
    let mut last_sent = None;
    for run in last_runs(transcript, client) {
        if let [Event::Client(client, action), ..] = run {
            clients.insert(client);
            if matches!(action, Action::Send(..) | Action::Flood(_)) {
                last_sent = Some(lines.len());
            }
        }
        lines.push(describe_run(transcript, run));
    }

    section_with("Traffic:", &lines, |section| {
        section.clients(clients.len()).key_line(last_sent)
    })
}

/// Returns the last runs of events, and always the last thing that the failed client sent. An empty run
/// stands for those that are left out.
fn last_runs(transcript: &Transcript, client: Option<usize>) -> Vec<&[Event]> {
    // Clients that go out of scope before an assertion would otherwise fill the report.
    let is_close = |event: &&Event| matches!(event, Event::Client(_, Action::Close));
    let closes = transcript.events.iter().rev().take_while(is_close).count();
    let events = &transcript.events[..transcript.events.len() - closes.saturating_sub(1)];
    let is_same_reader = |one: &Event, other: &Event| {
        matches!(
            (one, other),
            (Event::Client(one, Action::Receive(..)), Event::Client(other, Action::Receive(..)))
                if one == other
        )
    };
    let runs: Vec<_> = events
        .chunk_by(is_same_reader)
        .filter(|run| !matches!(run, [Event::Client(_, Action::Poll(Duration::ZERO, _))]))
        .collect();
    let start = runs.len().saturating_sub(MAX_EVENTS);
    let is_own_send = |run: &&[Event]| matches!(run, [Event::Client(it, Action::Send(..))] if Some(*it) == client);
    let own_send = runs.iter().rposition(is_own_send).filter(|it| *it < start);
    let mut kept = Vec::from_iter(own_send.map(|index| runs[index]));
    if start > own_send.map_or(0, |index| index + 1) {
        kept.push(&[]);
    }
    kept.extend(&runs[start..]);
    kept
}

/// Describes a single event, or consecutive reads by one client.
fn describe_run(transcript: &Transcript, run: &[Event]) -> String {
    if run.is_empty() {
        return "…".into();
    }
    let [
        earlier @ ..,
        Event::Client(client, Action::Receive(_, last)),
    ] = run
    else {
        return describe(transcript, &run[0]);
    };
    let name = &transcript.clients[*client].name;
    match earlier {
        [] => describe(transcript, &run[0]),
        [first] => format!("{}, {last}", describe(transcript, first)),
        _ => format!("{name} receives {} messages, ending with {last}", run.len()),
    }
}

fn describe(transcript: &Transcript, event: &Event) -> String {
    let server = |index: &usize| &transcript.servers[*index].name;
    let (client, action) = match event {
        Event::Client(client, action) => (&transcript.clients[*client], action),
        Event::Start(index) => return format!("The test started {}.", server(index)),
        Event::Kill(index) => return format!("The test killed {} (kill -9).", server(index)),
        Event::Restart(index, _) => return format!("The test restarted {}.", server(index)),
        Event::Note(sentence, _) => return sentence.clone(),
        Event::Sleep(_, duration) => {
            return format!("The test let {} ms pass.", duration.as_millis());
        }
    };
    let predicate = match action {
        Action::Connect if transcript.servers.len() > 1 => {
            format!("connects to {}", server(&client.server))
        }
        Action::Connect => "connects".into(),
        Action::Send(bytes, lengths) if lengths.len() > 1 => describe_fragments(bytes, lengths),
        Action::Send(bytes, _) => format!("sends {}", show(bytes)),
        Action::Flood(bytes) => format!("sends {} without reading", show(bytes)),
        Action::Receive(_, excerpt) => format!("receives {excerpt}"),
        Action::Wait(duration) => format!("waits for {} ms", duration.as_millis()),
        Action::Poll(duration, _) => format!("repeats this for {} ms:", duration.as_millis()),
        Action::SeeEnd => "reaches the end of the stream".into(),
        Action::HalfClose => "shuts down its sending side".into(),
        Action::Reset => "resets the connection".into(),
        Action::Close => "closes the connection".into(),
    };
    format!("{} {predicate}", client.name)
}

fn describe_fragments(bytes: &[u8], lengths: &[usize]) -> String {
    let each: Vec<_> = replay::fragments(bytes, lengths).map(show).collect();
    let each = each.join(", ");
    if each.len() <= MAX_FRAGMENTS_WIDTH {
        format!("sends {each}")
    } else {
        format!("sends {} in {} fragments", show(bytes), lengths.len())
    }
}

fn describe_server(
    server: &ServerRecord,
    exit: Option<ExitStatus>,
    is_suspect: bool,
    servers: usize,
) -> String {
    let mut text = String::new();
    if let Some(status) = exit {
        text += &exit_section(&server.name, status);
    } else if !is_suspect {
        return text;
    }
    // A crash may have begun at the end of the previous test.
    let start = if exit.is_some() { 0 } else { server.log_start };
    let mut lines = server.log.range(start..usize::MAX);
    if servers > 1 && !lines.is_empty() {
        lines.insert(0, format!("({})", server.name));
    }
    text + &log_section("Log:", &lines)
}
