//! Converts between results and the records in the course. A record is valid on any machine as long
//! as the exercise's content is unchanged.

use backlings_course::{ExpectedFailures, Record, Verification, VerifiedTarget};

use super::fingerprint::seal;
use crate::check::target::{Target, TargetKind, TargetResult, TargetResults};

/// Returns the recorded result of a target, if neither its files nor its expected outcome have
/// changed.
pub(in crate::check) fn result(record: &Record, target: &Target) -> Option<TargetResult> {
    let Verification { compiler, targets } = &record.verification;
    let verified = targets.get(&String::from(target.kind.clone()))?;
    let outcome = target.kind.expected(&record.failures)?;
    let key = target.key(&outcome);
    (verified.key == seal(key, &outcome)).then(|| TargetResult {
        key: key.into(),
        compiler: compiler.clone(),
        outcome,
        findings: Vec::new(),
        cargo: verified.cargo,
        runs: verified.runs,
        run_ms: None,
        verdict_ms: None,
        near_limit: false,
    })
}

/// Lists the targets that this compiler verified without findings and that have an expected outcome
/// in `failures`.
pub(in crate::check) fn verification(
    results: &TargetResults,
    failures: &ExpectedFailures,
    compiler: &str,
) -> Verification {
    let clean = results
        .iter()
        .filter(|(_, result)| result.findings.is_empty() && result.compiler == compiler);
    let targets = clean.filter_map(|(kind, result)| {
        let verified = VerifiedTarget {
            key: seal(&result.key, &kind.expected(failures)?),
            cargo: result.cargo,
            runs: match kind {
                TargetKind::Solution => result.runs,
                _ => 0,
            },
        };
        Some((kind.clone().into(), verified))
    });
    Verification {
        compiler: compiler.into(),
        targets: targets.collect(),
    }
}
