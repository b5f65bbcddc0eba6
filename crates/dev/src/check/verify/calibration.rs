//! Measures this machine's speed by judging a fixed workload the same way as a solution.

use std::path::Path;
use std::time::Duration;

use backlings_base::fs_util;
use backlings_base::logging::LogError;
use backlings_base::supervise::Cancel;
use backlings_course::Course;
use backlings_judge::{Judge, Sources};

/// The workload's CPU time on the reference machine (one server vCPU, 2026), which the time limits
/// are based on.
const REFERENCE: Duration = Duration::from_millis(110);
/// The number of runs. The slowest one is used, because on a busy machine, this short workload can
/// find a quiet moment that a solution's longer tests can't.
const RUNS: u32 = 3;

const FILES: [(&str, &str); 4] = [
    (
        "info.toml",
        "format_version = 1\nname = \"yardstick\"\n[[topic]]\nid = \"time\"\nnumber = 1\ntitle = \"\"\ncategory = \"\"\nweeks = \"\"\nexercises = [\"yardstick\"]\n",
    ),
    (
        "exercises/01_time/yardstick/exercise.toml",
        "title = \"\"\ndifficulty = \"easy\"\nminutes = 1\nhints = []\n[limits]\nseconds = 60\n",
    ),
    (
        "exercises/01_time/yardstick/yardstick.rs",
        "#[cfg(test)]\nmod tests;\n",
    ),
    (
        "exercises/01_time/yardstick/tests.rs",
        "use std::collections::HashMap;

#[test]
fn numbers_are_sorted_into_lists() {
    let mut lists: HashMap<u64, Vec<u64>> = HashMap::new();
    let mut state = 1_u64;
    for _ in 0..400_000 {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        lists.entry(state >> 52).or_default().push(state);
    }
    assert_eq!(lists.values().map(Vec::len).sum::<usize>(), 400_000);
}
",
    ),
];

/// Returns how much slower this machine is than the reference machine. For example, 2.0 means half
/// the speed. That changes with the machine's load, so don't keep the result.
pub(crate) fn slowdown(judge: &Judge, state: &Path) -> f64 {
    // If calibration fails, assume the reference speed.
    measure(judge, state).map_or(1.0, |took| took.as_secs_f64() / REFERENCE.as_secs_f64())
}

fn measure(judge: &Judge, state: &Path) -> Option<Duration> {
    let dir = state.join("yardstick");
    for (path, text) in FILES {
        fs_util::write(&dir.join(path), text).log_error("writing the calibration workload")?;
    }

    let course = Course::from_dir(&dir).log_error("loading the calibration workload")?;
    let exercise = course.exercises().first()?;
    let sources = Sources::from_files(course.stub(exercise).ok()?);
    let verdicts = judge
        .request(&course, exercise, &sources, &Cancel::new())
        .judge_repeatedly(RUNS)
        .ok()?;

    let passes = verdicts.iter().filter(|verdict| verdict.passed());
    passes
        .map(|verdict| verdict.cpu)
        .max()
        .filter(|time| !time.is_zero())
}
