//! Writes the commands that reproduce a failure: `nc` for a simple exchange, and otherwise a script.
//!
//! The script is in Python, because a shell can't half-close or reset a connection.

use std::collections::HashSet;
use std::fs;
use std::time::{Duration, Instant};

use subprocess::replay::{self, quote, stage};
use test_events::SectionKind;

use crate::bytes::{escape, printf_format};
use crate::launch::Setting;
use crate::transcript::{Action, Event, Extent, Transcript};

/// The port of `backlings serve`. Further servers get the following ones.
pub(crate) const FIRST_PORT: usize = 8080;

/// The longest `printf` format that is shown instead of a script.
const MAX_FORMAT: usize = 120;

/// Longer data goes in a file next to the script.
const MAX_LITERAL_BYTES: usize = 400;

/// A replay repeats the test's pauses from this length on, because timeouts may depend on them.
const MIN_PAUSE: Duration = Duration::from_millis(100);

/// The longest `serve` command that fits on one line of an 80-column screen.
const MAX_COMMAND_WIDTH: usize = 70;

const PRELUDE: &str = include_str!("replay_prelude.py");

pub(crate) fn instructions(
    test: &str,
    transcript: &Transcript,
    failed: Option<usize>,
    details: &[(&str, String)],
) -> String {
    let mut commands = Vec::new();
    for index in 0..transcript.servers.len() {
        if !transcript
            .events
            .iter()
            .any(|it| matches!(it, Event::Start(late) if *late == index))
        {
            commands.push(first_serve(transcript, index));
        }
    }
    let client = one_command(transcript)
        .or_else(|| save_script(test, transcript, failed, details, &commands));
    let heading = match client {
        Some(_) => "To reproduce it, in separate terminals:",
        None => "To start the server:",
    };
    let lines = commands.iter().chain(&client).map(|it| format!("  {it}\n"));
    SectionKind::Reproduction.of(&format!("{heading}\n{}", lines.collect::<String>()))
}

/// Returns each server's port in the test, and in the commands that reproduce the failure.
pub(crate) fn ports(transcript: &Transcript) -> impl Iterator<Item = (u16, usize)> {
    transcript
        .servers
        .iter()
        .map(|it| it.address.port())
        .zip(FIRST_PORT..)
}

fn replace_ports(transcript: &Transcript, text: &str) -> String {
    ports(transcript).fold(text.into(), |text, (port, shown)| {
        text.replace(&format!(":{port}"), &format!(":{shown}"))
    })
}

/// Returns the `DATA_DIR` of a server that restarts. Without it, `serve` uses an empty one every time.
fn lasting_data_dir(transcript: &Transcript, index: usize) -> Option<String> {
    let server = &transcript.servers[index];
    let is_restart = |event: &Event| matches!(event, Event::Restart(it, _) if *it == index);
    transcript
        .events
        .iter()
        .any(is_restart)
        .then(|| format!("/tmp/{}-{}", stage(), server.address.port()))
}

/// Like `serve`, but first removes the files of an earlier replay.
fn first_serve(transcript: &Transcript, index: usize) -> String {
    let command = serve(transcript, index, &transcript.servers[index].settings);
    match lasting_data_dir(transcript, index) {
        Some(dir) => format!("rm -rf {dir}; {command}"),
        None => command,
    }
}

fn serve(transcript: &Transcript, index: usize, settings: &[Setting]) -> String {
    let mut words = Vec::new();
    if index > 0 {
        words.push(format!("PORT={}", FIRST_PORT + index));
    }
    words.extend(lasting_data_dir(transcript, index).map(|dir| format!("DATA_DIR={dir}")));
    for setting in settings.iter().filter(|it| !it.shown.is_empty()) {
        let value = replace_ports(transcript, &setting.shown);
        words.push(format!("{}={}", setting.name, quote(&value)));
    }
    words.push(replay::serve_command());
    let line = words.join(" ");
    // If the screen wrapped the line, a copy of it would lose the settings.
    if line.len() > MAX_COMMAND_WIDTH {
        words.join(" \\\n    ")
    } else {
        line
    }
}

/// Returns a command for a test in which a single client sent whole messages without a pause.
fn one_command(transcript: &Transcript) -> Option<String> {
    let (mut sent, mut last_send) = (Vec::new(), None);
    for (event, time) in transcript.events.iter().zip(&transcript.times) {
        match event {
            Event::Client(0, Action::Send(bytes, lengths)) if lengths.len() <= 1 => {
                let is_late = last_send
                    .replace(*time)
                    .is_some_and(|it| *time - it >= MIN_PAUSE);
                if is_late {
                    return None;
                }
                sent.extend(bytes);
            }
            Event::Client(0, Action::Connect | Action::Receive(..) | Action::Close) => {}
            _ => return None,
        }
    }
    if transcript.servers.len() != 1 || sent.is_empty() || transcript.clients[0].uses_second_port {
        return None;
    }
    let custom = transcript.clients[0].reproduce.and_then(|it| it(&sent));
    custom.or_else(|| netcat(&sent))
}

fn netcat(sent: &[u8]) -> Option<String> {
    let format = (sent.len() <= MAX_FORMAT).then(|| printf_format(sent))?;
    // At the end of its input, nc half-closes on macOS but stays connected on Linux.
    let command = format!("(printf '{format}'; sleep 1) | nc -w 2 127.0.0.1 {FIRST_PORT}");
    (format.len() <= MAX_FORMAT).then_some(command)
}

/// Replaces the script of `test`, and returns the command that runs it.
fn save_script(
    test: &str,
    transcript: &Transcript,
    failed: Option<usize>,
    details: &[(&str, String)],
    commands: &[String],
) -> Option<String> {
    let dir = replay::dir().filter(|_| !transcript.events.is_empty())?;
    let path = dir.join(format!("{}.py", replay::file_stem(test)));
    let mut data = Vec::new();
    let mut script = format!("# Replays {test}. Before each replay, start afresh with:\n");
    script.extend(
        commands
            .iter()
            .flat_map(|it| it.lines())
            .map(|it| format!("#   {it}\n")),
    );
    for source in [PRELUDE].iter().chain(&transcript.definitions) {
        script += &format!("{source}\n\n");
    }
    script += &statements(transcript, &mut data);
    script += &ending(transcript, failed, details);
    fs::create_dir_all(&dir).ok()?;
    fs::write(&path, script).ok()?;
    if !data.is_empty() {
        fs::write(path.with_extension("bin"), data).ok()?;
    }
    Some(format!("python3 {}", replay::shell_path(&path)))
}

/// Returns the Python that shows the response that the test rejected, and what it expected instead.
fn ending(transcript: &Transcript, failed: Option<usize>, details: &[(&str, String)]) -> String {
    let is_shown = !transcript.has_failed_to_read
        && matches!(
            transcript.events.last(),
            Some(Event::Client(_, Action::Receive(Extent::Message, _)))
        );
    let mut script = match failed {
        Some(client) if !is_shown => format!("c{client}.receive()\n"),
        _ => String::new(),
    };
    script += "print(\"The test stopped here.\")\n";
    for (_, text) in details.iter().filter(|(label, _)| *label == "Expected:") {
        let text = escape(replace_ports(transcript, text).as_bytes());
        script += &format!("print(\"It expected:\", b\"{text}\".decode())\n");
    }
    script
}

/// Returns a line of Python for each event, and appends the bytes that are too long for that to `data`.
fn statements(transcript: &Transcript, data: &mut Vec<u8>) -> String {
    let mut literal = |bytes: &[u8]| {
        if bytes.len() <= MAX_LITERAL_BYTES {
            return format!("b\"{}\"", escape(bytes));
        }
        data.extend_from_slice(bytes);
        format!("data({}, {})", data.len() - bytes.len(), bytes.len())
    };
    let ask = |text: String| format!("ask({text:?})");
    let start = |index: usize, command: String| {
        ask(format!(
            "Start {}: {command}",
            transcript.servers[index].name
        ))
    };
    // A sleep counts from the moment after this many events.
    let position = |instant: &Instant| transcript.times.partition_point(|it| it <= instant);
    let marks: HashSet<_> = transcript
        .events
        .iter()
        .filter_map(|event| match event {
            Event::Sleep(since, _) => Some(position(since)),
            _ => None,
        })
        .collect();
    let mut script = String::new();
    for (index, event) in transcript.events.iter().enumerate() {
        let pause = transcript.times[index] - transcript.times[index.saturating_sub(1)];
        if marks.contains(&index) {
            script += &format!("t{index} = time.monotonic()\n");
        }
        let is_test_pause = match event {
            // The test was waiting for the server.
            Event::Client(_, Action::Receive(Extent::Message, _) | Action::Poll(..)) => false,
            Event::Client(..) => true,
            _ => false,
        };
        if pause >= MIN_PAUSE && is_test_pause {
            script += &format!("time.sleep({:.2})\n", pause.as_secs_f64());
        }
        script += &match event {
            Event::Start(server) => start(*server, first_serve(transcript, *server)),
            Event::Restart(server, settings) => {
                start(*server, serve(transcript, *server, settings))
            }
            Event::Kill(server) => {
                let name = &transcript.servers[*server].name;
                let port = FIRST_PORT + server;
                let kill = format!("kill -9 $(lsof -t -i tcp:{port} -s tcp:listen)");
                ask(format!(
                    "Kill {name} with `{kill}`, and stop its `serve` command."
                ))
            }
            Event::Note(sentence, None) => ask(sentence.clone()),
            Event::Note(sentence, Some(statement)) => format!("print({sentence:?})\n{statement}"),
            Event::Sleep(since, duration) => {
                format!(
                    "sleep_since(t{}, {:.3})",
                    position(since).min(index),
                    duration.as_secs_f64()
                )
            }
            Event::Client(client, action) => {
                let record = &transcript.clients[*client];
                let call = match action {
                    Action::Connect => {
                        let name = &record.name;
                        let offset = record.server + usize::from(record.uses_second_port);
                        let small = if record.has_small_buffer {
                            ", small_buffer=True"
                        } else {
                            ""
                        };
                        format!(" = Client({name:?}, PORT + {offset}{small})")
                    }
                    Action::Send(bytes, lengths) if lengths.len() > 1 => {
                        let each: Vec<_> = fragments(bytes, lengths).map(&mut literal).collect();
                        format!(".send({})", each.join(", "))
                    }
                    Action::Send(bytes, _) => format!(".send({})", literal(bytes)),
                    Action::Flood(bytes) => format!(".send({}, reads=False)", literal(bytes)),
                    Action::Receive(Extent::Bytes(count), _) => format!(".receive({count})"),
                    Action::Receive(Extent::Message, _) => ".receive_message(message_end)".into(),
                    Action::Poll(_, accepted) => match transcript.events.get(index + 1) {
                        Some(Event::Client(_, Action::Send(request, _)))
                            if !accepted.is_empty() =>
                        {
                            format!(
                                ".poll({}, {}, message_end)",
                                literal(request),
                                literal(accepted)
                            )
                        }
                        _ => ".pause()".into(),
                    },
                    Action::Wait(_) => ".receive(wait=0.05)".into(),
                    Action::SeeEnd => ".receive()".into(),
                    Action::HalfClose => ".half_close()".into(),
                    Action::Reset => ".reset()".into(),
                    Action::Close => ".close()".into(),
                };
                format!("c{client}{call}")
            }
        };
        script.push('\n');
    }
    script
}

pub(crate) fn fragments<'a>(
    mut bytes: &'a [u8],
    lengths: &'a [usize],
) -> impl Iterator<Item = &'a [u8]> {
    lengths
        .iter()
        .filter_map(move |length| bytes.split_off(..*length))
}
