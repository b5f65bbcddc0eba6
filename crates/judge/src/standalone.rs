//! Judges an exercise whose code is compiled together with its Rust tests.

use backlings_base::supervise::{Cancel, Cancelled};
use backlings_course::{Course, Exercise};

use crate::compile::{self, BuildError};
use crate::labs::with_servers;
use crate::needs::unsupported;
use crate::runner::binary::{self, TestBinary};
use crate::{Judge, JudgeStep, Sources, Verdict, VerdictKind, mistakes};

/// Compiles `sources` once and runs the tests `times` times.
pub(crate) fn attempt(
    judge: &Judge,
    course: &Course,
    exercise: &Exercise,
    sources: &Sources,
    times: u32,
    cancel: &Cancel,
    on: &mut dyn FnMut(JudgeStep),
) -> Result<Vec<Verdict>, Cancelled> {
    let mut verdict = Verdict::new(exercise, sources);
    verdict.filter.clone_from(&judge.plan.filter);
    if let Some(error) = unsupported(exercise) {
        verdict.kind = error.into();
        return Ok(vec![verdict]);
    }
    // A lab's server starts while the code is being compiled.
    let mut leases = match judge.servers.lease_all(exercise.needs().servers) {
        Ok(leases) => leases,
        Err(error) => {
            verdict.kind = error.into();
            return Ok(vec![verdict]);
        }
    };
    match compile::build(judge, course, exercise, sources, cancel, on) {
        Ok(built) => {
            verdict.compile = built.compile;
            verdict.diagnostics = built.warnings.clone();
            let binary = TestBinary {
                path: &built.binary.path,
                original_files: &built.original_files,
                env: &built.binary.env,
                built: Some(&built),
            };
            let mut run = || {
                let mut verdict = verdict.clone();
                let test = |on: &mut dyn FnMut(JudgeStep), verdict: &mut Verdict| {
                    binary::test(judge, course, exercise, &binary, cancel, on, verdict)
                };
                with_servers(&mut leases, cancel, on, &mut verdict, test)?;
                verdict.known_mistake =
                    mistakes::recognize_mistake(course, exercise, sources, &verdict);
                Ok(verdict)
            };
            return (0..times).map(|_| run()).collect();
        }
        Err(BuildError::Compile(diagnostics, compile)) => {
            verdict.compile = compile;
            verdict.diagnostics = diagnostics;
            verdict.kind = VerdictKind::CompileFailed;
        }
        Err(BuildError::Environment(error)) => verdict.kind = error.into(),
        Err(BuildError::Cancelled) => return Err(Cancelled),
    }
    Ok(vec![verdict])
}
