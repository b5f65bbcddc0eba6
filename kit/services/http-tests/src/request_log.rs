//! Finds the lines of a log that belong to one request.

use std::sync::Arc;

use crate::http::Outgoing;
use crate::transcript::{Exchange, Step, Transcript};
use crate::wire::http::header;

/// The lines of requests that are further away in the transcript don't end up among a request's own.
const NEIGHBORS: usize = 64;

/// A shorter ID could appear in a line by accident.
const MIN_ID_LENGTH: usize = 6;

/// How clearly a line describes a request.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Match {
    None,
    MethodAndPath,
    AlsoStatus,
    Id,
}

/// Returns the lines that name the request at index `step`. If no other request was in flight, it adds
/// whatever else the service printed meanwhile, unless that names another request.
pub(crate) fn lines(transcript: &Transcript, step: usize, exchange: &Exchange) -> Vec<String> {
    let ended_at = |it: &Exchange| it.ended_at.get().copied().unwrap_or(usize::MAX);
    let others = neighbors(transcript, step, exchange);
    let is_later = |(index, _): &&(usize, &Arc<Exchange>)| *index >= ended_at(exchange);
    let is_concurrent =
        |other: &(usize, &Arc<Exchange>)| ended_at(other.1) > step && !is_later(&other);
    let is_alone = !exchange.is_indirect && !others.iter().any(is_concurrent);
    // A stack trace rarely names its request, and is worth showing even if it may be another's.
    let keeps_unnamed = is_alone || exchange.is_broken();

    let probe = Exchange {
        request: Outgoing::new("GET", "/health"),
        ..Exchange::default()
    };
    let is_own = |line: &String| {
        let own = compare(line, exchange);
        let mut rivals = others.iter().map(|(_, it)| &***it).chain([&probe]);
        (own > Match::None || keeps_unnamed) && rivals.all(|it| compare(line, it) <= own)
    };
    let log = &exchange.service.log;
    let next = others.iter().find(is_later);
    let end = next.map_or(usize::MAX, |(_, it)| it.log_start);
    let mut lines = log.range(exchange.log_start..end);
    lines.retain(is_own);
    // A service may log a request after the test has sent the next one.
    let is_request_line =
        |line: &String| compare(line, exchange) >= Match::AlsoStatus && is_own(line);
    if !lines.iter().any(is_request_line) {
        lines.extend(log.range(end..usize::MAX).into_iter().find(is_request_line));
    }
    lines
}

/// Returns the other requests to the same service, with their indexes.
fn neighbors<'a>(
    transcript: &'a Transcript,
    step: usize,
    exchange: &Exchange,
) -> Vec<(usize, &'a Arc<Exchange>)> {
    let steps = transcript.steps.iter().map(Step::exchange).enumerate();
    let near = steps.filter(|(index, _)| (1..=NEIGHBORS).contains(&index.abs_diff(step)));
    near.filter_map(|(index, other)| Some((index, other?)))
        .filter(|(_, other)| other.service.name == exchange.service.name)
        .collect()
}

/// Returns the ID that the service gave a request.
fn request_id(exchange: &Exchange) -> Option<&str> {
    let id = header(&exchange.response()?.headers, "X-Request-Id");
    id.filter(|id| id.len() >= MIN_ID_LENGTH)
}

fn compare(line: &str, exchange: &Exchange) -> Match {
    let request = &exchange.request;
    let path = request.path.split('?').next().unwrap_or_default();
    let has_status = |status: u16| has_word(line, &status.to_string());
    if request_id(exchange).is_some_and(|id| has_word(line, id)) {
        Match::Id
    } else if !has_word(line, &request.method) || !has_word(line, path) {
        Match::None
    } else if exchange.status().is_some_and(has_status) {
        Match::AlsoStatus
    } else {
        Match::MethodAndPath
    }
}

/// Returns whether `line` contains `word`, other than as part of a longer word or path.
fn has_word(line: &str, word: &str) -> bool {
    let continues = |c: char| c.is_alphanumeric() || "/-_".contains(c);
    line.match_indices(word).any(|(start, _)| {
        !line[..start].ends_with(continues) && !line[start + word.len()..].starts_with(continues)
    })
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;
    use crate::http::Incoming;

    /// A request's path, status and ID, the log's position when it was sent, and its `ended_at`.
    type Sent<'a> = (&'a str, u16, &'a str, usize, usize);

    fn own_lines(log: &[&str], requests: &[Sent<'_>], step: usize) -> Vec<String> {
        let service = crate::transcript::Source::default();
        let mut printf = std::process::Command::new("printf");
        printf.arg("%s\n").args(log);
        let process = subprocess::Process::spawn(printf, &service.log).unwrap();
        process.wait(crate::PATIENCE).unwrap();
        crate::poll(crate::PATIENCE, || {
            (service.log.position() == log.len()).then_some(())
        });
        let mut transcript = Transcript::default();
        for &(path, status, id, log_start, ended_at) in requests {
            let response = Incoming {
                status,
                headers: vec![("X-Request-Id".into(), id.into())],
                body: Vec::new(),
            };
            transcript.steps.push(Step::Request(Arc::new(Exchange {
                request: Outgoing::new("GET", path),
                service: service.clone(),
                outcome: Ok(response).into(),
                ended_at: ended_at.into(),
                log_start,
                ..Exchange::default()
            })));
        }
        lines(
            &transcript,
            step,
            transcript.steps[step].exchange().unwrap(),
        )
    }

    #[test]
    fn late_lines_go_to_their_own_requests() {
        let log = [
            "GET /health",
            "debug",
            "GET /a 200",
            "GET /a 404",
            "GET /a/b 200",
        ];
        let requests = [
            ("/a", 200, "", 0, 1),
            ("/a?x", 404, "", 2, 2),
            ("/a/b", 200, "", 3, 3),
        ];
        assert_eq!(own_lines(&log, &requests, 0), ["debug", "GET /a 200"]);
        assert_eq!(own_lines(&log, &requests, 1), ["GET /a 404"]);
        assert_eq!(own_lines(&log, &requests, 2), ["GET /a/b 200"]);
    }

    #[test]
    fn concurrent_requests_are_told_apart_by_their_ids() {
        let log = [
            "GET /a 200 id=second",
            "debug",
            "GET /a 200 id=first1",
            "GET /a 500 id=third1",
        ];
        let requests = [
            ("/a", 200, "first1", 0, 3),
            ("/a", 200, "second", 0, 3),
            ("/a", 500, "third1", 0, 3),
        ];
        assert_eq!(own_lines(&log, &requests, 0), [log[2]]);
        assert_eq!(own_lines(&log, &requests, 2), [log[1], log[3]]);
    }

    #[test]
    fn a_request_that_was_not_logged_has_no_lines() {
        let requests = [("/a", 200, "", 1, 1), ("/b", 200, "", 2, 2)];
        assert!(own_lines(&["started", "GET /a 200"], &requests, 1).is_empty());
    }
}
