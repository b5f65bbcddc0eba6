//! Runs the test that writes the evidence of an incident or a stage.

use std::path::Path;

use backlings_base::supervise::{Cancel, Job, Limits, Outcome};
use backlings_course::Exercise;
use backlings_course::incident::{EVIDENCE_TEST, EVIDENCE_VARIABLE};
use backlings_judge::{Judge, JudgeError, ServerBuild, clean_env, prebuilt, set_env, test_limits};

/// The size of the largest evidence file, in bytes.
pub(super) const MAX_EVIDENCE_SIZE: u64 = 64 << 20;

/// Creates an empty directory for [`run_evidence_test`].
pub(super) fn evidence_dir(judge: &Judge) -> Result<tempfile::TempDir, JudgeError> {
    Ok(tempfile::tempdir_in(judge.cache_dir("evidence")?)?)
}

/// Runs the evidence test with the exercise's limits, and has it write to `dir`. Each of the
/// `variables` is set, or removed if it has no value.
pub(super) fn run_evidence_test(
    judge: &Judge,
    exercise: &Exercise,
    build: ServerBuild,
    dir: &Path,
    variables: &[(&str, Option<&str>)],
    cancel: &Cancel,
) -> Result<Outcome, JudgeError> {
    let mut env = clean_env();
    set_env(&mut env, EVIDENCE_VARIABLE, dir);
    set_env(&mut env, "RUST_BACKTRACE", "0");
    for (name, value) in variables {
        env.push((name.into(), value.map(Into::into)));
    }
    env.extend_from_slice(&build.env);
    let data = build.data.clone();
    if let Some(data) = &data {
        set_env(&mut env, "CARGO_MANIFEST_DIR", data);
    }

    let mut access = build.access.clone();
    access.allow(dir);
    let supervisor = judge.own_code_supervisor(exercise, &access)?;

    let test = format!("{}{EVIDENCE_TEST}", exercise.test_prefix());
    let scratch = judge.scratch_dir(exercise)?;
    let mut job = Job {
        program: build.binary.clone(),
        args: [&test, "--exact", "--ignored", "--nocapture"]
            .map(Into::into)
            .into(),
        dir: data.unwrap_or_else(|| scratch.clone()),
        env,
        scratch: Some(scratch),
        limits: Limits {
            // One byte more, so that a file that was cut off is recognizably too large.
            file_size: Some(MAX_EVIDENCE_SIZE + 1),
            kept_output: 8 << 10,
            ..test_limits(exercise)
        },
    };

    let _leases = judge
        .servers()
        .connect(&build.servers, &mut job, cancel, &mut |_| {})?;
    let outcome = prebuilt::run_tests(&supervisor, &job, cancel, &mut |_, _| {})?;
    Ok(outcome)
}
