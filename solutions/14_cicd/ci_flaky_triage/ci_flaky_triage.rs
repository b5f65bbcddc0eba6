mod model;

use model::{Gate, Outcome, TestRun, Verdict};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// A test that is known to flake needs this many failures in a row to count as broken.
const MIN_BROKEN_STREAK: usize = 10;
const MAX_ATTEMPTS: usize = 3;

pub fn classify(history: &[TestRun]) -> BTreeMap<String, Verdict> {
    // For each test, collect the commits on which it passed and those on which it failed.
    let mut commits: BTreeMap<&str, (Vec<u32>, Vec<u32>)> = BTreeMap::new();
    for run in history {
        let (passes, failures) = commits.entry(&run.test).or_default();
        match run.outcome {
            Outcome::Pass => passes.push(run.commit),
            Outcome::Fail => failures.push(run.commit),
            // A broken runner says nothing about the test.
            Outcome::InfraError => {}
        }
    }

    commits
        .into_iter()
        .map(|(test, (passes, failures))| (test.into(), verdict(&passes, &failures)))
        .collect()
}

/// Classifies one test, given the commit of each of its passes and failures.
fn verdict(passes: &[u32], failures: &[u32]) -> Verdict {
    let passed = BTreeSet::from_iter(passes);
    // Only different results on the same commit prove that a test is flaky. Across commits, a code
    // change could explain them.
    let flaked = failures.iter().any(|commit| passed.contains(commit));

    // `None` is less than any `Some`, so if the test never passed, every failure is in the streak.
    let last_pass = passes.iter().max();
    let streak = failures.iter().filter(|&commit| Some(commit) > last_pass);

    match streak.clone().min() {
        Some(&first) if !flaked || streak.count() >= MIN_BROKEN_STREAK => {
            Verdict::BrokenSince(first)
        }
        _ if flaked => Verdict::Flaky {
            failures: failures.len(),
            runs: passes.len() + failures.len(),
        },
        _ => Verdict::Healthy,
    }
}

/// `run` runs one test once. Test names are unique, and `clean_runs` is at least 1.
pub fn gate(
    tests: &[&str],
    quarantine: &mut BTreeMap<String, u32>,
    clean_runs: u32,
    run: &mut dyn FnMut(&str) -> Outcome,
) -> Gate {
    let mut gate = Gate::default();
    for &test in tests {
        // Retry only infrastructure errors, because retrying a failure would hide a real race
        // condition. The outcome is `None` if every attempt had such an error.
        let outcome = (0..MAX_ATTEMPTS)
            .map(|_| run(test))
            .find(|&outcome| outcome != Outcome::InfraError);

        match (quarantine.get_mut(test), outcome) {
            (None, Some(Outcome::Pass)) => {}
            (None, _) => gate.blocking.push(test.into()),
            // A quarantined test still runs, so that it can earn its way back.
            (Some(passes), Some(Outcome::Pass)) => {
                *passes += 1;
                if *passes >= clean_runs {
                    quarantine.remove(test);
                }
            }
            (Some(passes), _) => {
                if outcome == Some(Outcome::Fail) {
                    *passes = 0;
                }
                gate.reported.push(test.into());
            }
        }
    }
    gate
}

/// Each test has a unique name and possibly a duration of at least 1 ms. `n` is at least 1.
pub fn shard(tests: &[(&str, Option<u32>)], n: usize) -> Vec<Vec<String>> {
    let known: Vec<u64> = tests
        .iter()
        .filter_map(|&(_, millis)| millis)
        .map(u64::from)
        .collect();
    let default_millis = match known.len() {
        0 => 1,
        count => known.iter().sum::<u64>().div_ceil(count as u64),
    };

    let mut tests: Vec<_> = tests
        .iter()
        .map(|&(name, millis)| (name, millis.map_or(default_millis, u64::from)))
        .collect();

    // Longest processing time first (LPT): put each test, longest first, on the lightest shard.
    // That stays within 4/3 of the optimum. The name breaks ties, so every runner computes the same
    // split.
    tests.sort_by_key(|&(name, millis)| (Reverse(millis), name));

    let mut shards = vec![Vec::new(); n];
    let mut loads = vec![0; n];
    for (name, millis) in tests {
        let lightest = (0..n).min_by_key(|&i| loads[i]).expect("n is at least 1");
        shards[lightest].push(name.into());
        loads[lightest] += millis;
    }
    shards
}

#[cfg(test)]
mod tests;
