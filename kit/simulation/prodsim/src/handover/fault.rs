//! The kinds of cause that all incidents share.

use super::prose::{has_phrase, words};

/// A kind of cause. The incidents' `HANDOVER.md` defines each one, and some occur in no incident.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs)]
pub enum Fault {
    BadConfigPush,
    BadHealthCheck,
    BlockedEventLoop,
    CacheStampede,
    ClockSkew,
    Deadlock,
    DegradedInstance,
    ExpiredCertificate,
    FalseAlert,
    FullDisk,
    FullTableScan,
    HighCardinality,
    LockContention,
    NPlusOneQueries,
    NoisyNeighbor,
    NonIdempotentRetry,
    PoisonMessage,
    RateLimiting,
    ReplicationLag,
    ResourceLeak,
    RetryStorm,
    StaleDns,
    UngracefulShutdown,
}

/// Each kind's name in `HANDOVER.md`, followed by its synonyms.
const NAMES: &[(Fault, &[&str])] = &[
    (
        Fault::BadConfigPush,
        &[
            "bad config push",
            "config push",
            "bad config",
            "bad configuration",
            "bad setting",
        ],
    ),
    (
        Fault::BadHealthCheck,
        &[
            "bad health check",
            "health check",
            "liveness probe",
            "healthcheck",
            "readiness probe",
        ],
    ),
    (
        Fault::BlockedEventLoop,
        &["blocked event loop", "blocking call", "event loop"],
    ),
    (
        Fault::CacheStampede,
        &["cache stampede", "thundering herd", "stampede", "dogpile"],
    ),
    (Fault::ClockSkew, &["clock skew"]),
    (Fault::Deadlock, &["deadlock"]),
    (
        Fault::DegradedInstance,
        &[
            "degraded instance",
            "gray failure",
            "degraded pod",
            "degraded node",
            "degraded replica",
            "bad pod",
            "bad node",
            "slow replica",
        ],
    ),
    (
        Fault::ExpiredCertificate,
        &[
            "expired certificate",
            "expired cert",
            "expired client certificate",
            "expired TLS",
            "expired mTLS",
            "cert expired",
            "cert expiry",
            "certificate expired",
            "certificate expiry",
        ],
    ),
    (
        Fault::FalseAlert,
        &["false alert", "false alarm", "false positive"],
    ),
    (Fault::FullDisk, &["full disk", "disk full"]),
    (
        Fault::FullTableScan,
        &[
            "full table scan",
            "missing index",
            "table scan",
            "sequential scan",
            "seq scan",
        ],
    ),
    (Fault::HighCardinality, &["high cardinality", "cardinality"]),
    (
        Fault::LockContention,
        &["lock contention", "lock queue", "blocking migration"],
    ),
    (
        Fault::NPlusOneQueries,
        &["N+1 queries", "N+1", "N plus one"],
    ),
    (
        Fault::NoisyNeighbor,
        &["noisy neighbor", "noisy neighbour", "hot tenant"],
    ),
    (
        Fault::NonIdempotentRetry,
        &[
            "non-idempotent retry",
            "non-idempotent retries",
            "nonidempotent",
            "not idempotent",
            "idempotency",
        ],
    ),
    (
        Fault::PoisonMessage,
        &["poison message", "poison pill", "poison event"],
    ),
    (Fault::RateLimiting, &["rate limiting"]),
    (
        Fault::ReplicationLag,
        &[
            "replication lag",
            "stale reads",
            "replica lag",
            "lagging replica",
            "replication delay",
        ],
    ),
    (
        Fault::ResourceLeak,
        &[
            "resource leak",
            "connection leak",
            "descriptor leak",
            "fd leak",
            "socket leak",
            "leaked connection",
        ],
    ),
    (Fault::RetryStorm, &["retry storm", "retry amplification"]),
    (
        Fault::StaleDns,
        &["stale DNS", "DNS cache", "DNS caching", "cached DNS"],
    ),
    (
        Fault::UngracefulShutdown,
        &[
            "ungraceful shutdown",
            "unclean shutdown",
            "graceful shutdown",
        ],
    ),
];

/// What can precede a kind to rule it out.
const DENIALS: [&str; 8] = [
    "no",
    "not",
    "not a",
    "not an",
    "not the",
    "isn't a",
    "rather than",
    "rather than a",
];
/// The names of things whose absence is the fault, as in "no graceful shutdown".
const SAFEGUARDS: [&str; 4] = [
    "graceful shutdown",
    "idempotency",
    "health check",
    "readiness probe",
];

impl Fault {
    /// Returns the kind's name in `HANDOVER.md`.
    pub(super) fn name(self) -> &'static str {
        let entry = NAMES.iter().find(|(fault, _)| *fault == self);
        entry.expect("every kind has a name").1[0]
    }

    /// Returns the kind that `text` names, unless it names none or several.
    pub(super) fn named(text: &str) -> Option<Self> {
        let has = |text: &str, name: &str| {
            has_phrase(text, name) || has_phrase(text, &format!("{name}s"))
        };
        let spaced = |text: &str| format!(" {} ", words(text).join(" "));
        let mut claimed = spaced(text);
        let names = NAMES.iter().flat_map(|(_, names)| *names);
        for name in names.filter(|it| !SAFEGUARDS.contains(it) && has(text, it)) {
            for denial in DENIALS {
                claimed = claimed.replace(spaced(&format!("{denial} {name}")).trim_end(), " ");
            }
        }
        let mut named = NAMES
            .iter()
            .filter(|(_, names)| names.iter().any(|it| has(&claimed, it)));
        let (fault, _) = named.next()?;
        named.next().is_none().then_some(*fault)
    }
}
