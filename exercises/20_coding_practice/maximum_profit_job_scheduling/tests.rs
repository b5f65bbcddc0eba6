use super::{Job, max_profit};
use counted::growth::{N_LOG_N, grows};
use counted::problem::{equal, expect};
use seeded::cases;

fn check(triples: &[(u64, u64, u64)]) {
    let jobs: Vec<Job> = triples
        .iter()
        .map(|&(start, end, profit)| Job { start, end, profit })
        .collect();
    expect(
        format_args!("max_profit({jobs:?})"),
        brute_force(&jobs),
        || max_profit(&jobs),
    );
}

fn brute_force(jobs: &[Job]) -> u64 {
    let Some((job, rest)) = jobs.split_first() else {
        return 0;
    };
    let mut compatible = rest.to_vec();
    compatible.retain(|other| other.end <= job.start || job.end <= other.start);
    brute_force(rest).max(job.profit + brute_force(&compatible))
}

#[test]
fn solves_the_example() {
    let jobs =
        [(0, 2, 30), (1, 4, 60), (2, 6, 40)].map(|(start, end, profit)| Job { start, end, profit });
    expect(format_args!("max_profit({jobs:?})"), 70, || {
        max_profit(&jobs)
    });
}

#[test]
fn handles_zero_and_one_job() {
    check(&[]);
    check(&[(1, 2, 0)]);
    check(&[(1, 2, 5)]);
}

#[test]
fn takes_one_of_two_simultaneous_jobs() {
    check(&[(1, 4, 5), (1, 4, 8)]);
}

#[test]
fn job_may_start_when_another_ends() {
    check(&[(3, 5, 1), (1, 3, 2)]);
}

#[test]
fn short_jobs_can_beat_a_long_one() {
    check(&[(0, 2, 30), (1, 4, 60), (3, 6, 40)]);
}

#[test]
fn long_job_can_beat_short_ones() {
    check(&[(0, 2, 3), (0, 9, 10), (4, 6, 3)]);
}

#[test]
fn handles_large_values() {
    let billion = 1_000_000_000;
    check(&[
        (0, 1, billion),
        (1, 2, billion),
        (2, 3, billion),
        (3, 4, billion),
        (4, billion, billion),
    ]);
}

#[test]
fn random_jobs_match_brute_force() {
    cases(300, |rng| {
        check(&rng.vec(rng.size() / 10, |rng| {
            let start = rng.range(0..10);
            (start, start + rng.range(1..=6), rng.range(0..10))
        }))
    });
}

#[test]
fn does_not_scan_for_compatible_jobs() {
    grows(N_LOG_N, 480, 60_000, "jobs", |trial| {
        let half = trial.size as u64 / 2;
        let mut jobs: Vec<Job> = (0..2 * half)
            .map(|i| Job {
                start: i,
                end: i + half,
                profit: i + 1,
            })
            .collect();
        jobs.reverse();

        let input = "each job overlaps at least half of the others";
        equal(trial.time(input, || max_profit(&jobs)), 3 * half);
    });
}
