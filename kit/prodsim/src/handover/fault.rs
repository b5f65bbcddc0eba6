//! The kinds of cause that all incidents share.

use super::has_phrase;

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
            "bad configuration push",
            "config push",
            "bad config",
        ],
    ),
    (
        Fault::BadHealthCheck,
        &["bad health check", "health check", "liveness probe"],
    ),
    (
        Fault::BlockedEventLoop,
        &["blocked event loop", "blocking call"],
    ),
    (Fault::CacheStampede, &["cache stampede", "thundering herd"]),
    (Fault::ClockSkew, &["clock skew"]),
    (Fault::Deadlock, &["deadlock"]),
    (
        Fault::DegradedInstance,
        &["degraded instance", "gray failure"],
    ),
    (Fault::ExpiredCertificate, &["expired certificate"]),
    (Fault::FalseAlert, &["false alert", "false alarm"]),
    (Fault::FullDisk, &["full disk", "disk full"]),
    (Fault::FullTableScan, &["full table scan", "missing index"]),
    (Fault::HighCardinality, &["high cardinality", "cardinality"]),
    (Fault::LockContention, &["lock contention"]),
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
        &["non-idempotent retry", "non-idempotent retries"],
    ),
    (Fault::PoisonMessage, &["poison message", "poison pill"]),
    (Fault::RateLimiting, &["rate limiting"]),
    (Fault::ReplicationLag, &["replication lag", "stale reads"]),
    (
        Fault::ResourceLeak,
        &["resource leak", "connection leak", "descriptor leak"],
    ),
    (Fault::RetryStorm, &["retry storm"]),
    (Fault::StaleDns, &["stale DNS"]),
    (Fault::UngracefulShutdown, &["ungraceful shutdown"]),
];

impl Fault {
    /// Returns the kind that `text` names, unless it names none or several.
    pub(super) fn named(text: &str) -> Option<Self> {
        let is_named =
            |name: &&str| has_phrase(text, name) || has_phrase(text, &format!("{name}s"));
        let mut named = NAMES.iter().filter(|(_, names)| names.iter().any(is_named));
        let (fault, _) = named.next()?;
        named.next().is_none().then_some(*fault)
    }
}
