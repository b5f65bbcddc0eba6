//! The simulated program inside the container image.

use crate::Server;

/// The behavior of the simulated program. Durations are in seconds.
///
/// `/` and `/healthz` succeed once the program is listening, unless it is hung. `/readyz` also
/// requires that the program has warmed up and can reach the database.
#[derive(Clone, Copy, Debug)]
pub struct Program {
    /// The image that is preloaded on the nodes. It has no shell and is not in any registry.
    pub image: &'static str,
    /// The image's default UID.
    pub user: i64,
    /// The port that the program listens on.
    pub port: i64,
    /// The program's memory usage in bytes.
    pub memory: i64,
    /// The time from startup until the program is listening.
    pub listens_after: i64,
    /// The time from startup until the program can serve requests.
    pub ready_after: i64,
    /// The maximum duration of a request.
    pub longest_request: i64,
    /// The SIGTERM handler. The program exits when it returns.
    pub on_sigterm: fn(&mut Server),
}

impl Program {
    /// The sample application.
    pub const SHOP: Self = Self {
        image: "shop:1.0",
        user: 65532,
        port: 8080,
        memory: 40 << 20,
        listens_after: 2,
        ready_after: 20,
        longest_request: 1,
        on_sigterm: |_| {},
    };
}
