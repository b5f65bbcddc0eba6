//! Observes a service that is shutting down.

use std::io::{ErrorKind, Read, Write};
use std::time::Duration;

use http_tests::Service;

/// How long a new connection must be ignored to count as not accepted.
const SILENCE: Duration = Duration::from_secs(1);

/// Returns whether a new connection is refused or ignored. A pre-fork server such as gunicorn keeps
/// its port open until its workers have exited, and leaves new connections in the kernel's queue.
pub fn has_stopped_accepting(service: &Service) -> bool {
    let attempt = service.connect().and_then(|mut connection| {
        connection.set_read_timeout(Some(SILENCE))?;
        connection
            .write_all(b"GET /health HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n")?;
        connection.read_exact(&mut [0])
    });
    matches!(
        attempt.map_err(|error| error.kind()),
        Err(ErrorKind::ConnectionRefused | ErrorKind::WouldBlock | ErrorKind::TimedOut)
    )
}
