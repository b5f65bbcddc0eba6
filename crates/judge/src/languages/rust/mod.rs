//! Judges an exercise whose code is compiled together with its Rust tests.

pub(crate) mod backtrace;
pub(crate) mod binary;
pub(crate) mod compile;
mod reuse;

use crate::labs::needs::unsupported;
use crate::runner::part_order::test_in_order;
use crate::runner::with_servers::with_servers;
use crate::{JudgeError, Request, Verdict};

/// Compiles the code once and runs the tests `times` times. Each verdict starts from
/// `build_verdict`. The result is `None` if the build fails.
pub(crate) fn attempt(
    request: &Request<'_>,
    times: u32,
    build_verdict: &mut Verdict,
) -> Result<Option<Vec<Verdict>>, JudgeError> {
    if let Some(error) = unsupported(request.exercise) {
        return Err(error.into());
    }
    // A lab's server starts while the code is being compiled.
    let servers = request.exercise.needs().servers;
    let mut leases = request.judge.servers.lease_all(servers)?;
    let Some(built) = compile::build(request, build_verdict)? else {
        return Ok(None);
    };

    let test = |request: &Request<'_>, verdict: &mut Verdict| {
        binary::test(request, &built.binary, Some(&built), verdict)
    };

    let mut verdicts = Vec::new();
    for _ in 0..times {
        let mut verdict = build_verdict.clone();
        with_servers(request, &mut leases, &mut verdict, |verdict| {
            test_in_order(request, verdict, &test)
        })?;
        verdicts.push(verdict);
    }
    Ok(Some(verdicts))
}
