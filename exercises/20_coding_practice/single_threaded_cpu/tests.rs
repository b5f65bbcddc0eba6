use super::run_order;
use counted::growth::{N_LOG_N, grows};
use counted::problem::{equal, large, same_items};
use seeded::cases;

fn simulate(jobs: &[(u64, u64)]) -> Vec<usize> {
    let (mut left, mut order, mut now) = (Vec::from_iter(0..jobs.len()), Vec::new(), 0);
    while let Some(next) = left
        .iter()
        .copied()
        .min_by_key(|&i| (jobs[i].0.max(now), jobs[i].1, i))
    {
        now = now.max(jobs[next].0) + jobs[next].1;
        left.retain(|&i| i != next);
        order.push(next);
    }
    order
}

fn check(jobs: &[(u64, u64)]) {
    let jobs = jobs.to_vec();
    large(&format!("run_order({jobs:?})"), move || {
        equal(run_order(&jobs), simulate(&jobs))
    });
}

#[test]
fn runs_shortest_job_first() {
    check(&[(0, 5), (0, 1), (0, 3)]);
    check(&[]);
}

#[test]
fn job_cannot_start_before_it_arrives() {
    check(&[(1, 1), (0, 9)]);
}

#[test]
fn includes_job_that_arrives_as_worker_finishes() {
    check(&[(0, 5), (1, 4), (5, 2), (20, 1)]);
    check(&[(0, 0), (0, 4), (1, 0)]);
}

#[test]
fn lowest_index_wins_ties() {
    check(&[(0, 5), (3, 2), (1, 2)]);
}

#[test]
fn waits_for_next_arrival_when_idle() {
    check(&[(0, 1), (20, 7), (20, 3)]);
}

#[test]
fn random_jobs_match_simulation() {
    cases(200, |rng| {
        let len = rng.below(9);
        check(&rng.vec(len, |rng| (rng.range(0..15), rng.range(0..5))));
    });
}

#[test]
fn handles_many_jobs_and_large_times() {
    grows(N_LOG_N, 256, 40_000, "jobs", |trial| {
        let late = 10_u64.pow(12);
        let jobs = Vec::from_iter((0..trial.size as u64).map(|i| (late, late - i)));
        let order = trial.time("ever shorter jobs that all arrive at time 10^12", || {
            run_order(&jobs)
        });
        same_items(&order, &Vec::from_iter((0..trial.size).rev()));
    });
}

#[test]
fn handles_many_separate_arrivals() {
    grows(N_LOG_N, 256, 40_000, "jobs", |trial| {
        let jobs = Vec::from_iter((0..trial.size as u64).rev().map(|i| (10 * i, 1)));
        let order = trial.time("listed latest first, with idle time between them", || {
            run_order(&jobs)
        });
        same_items(&order, &Vec::from_iter((0..trial.size).rev()));

        let jobs = Vec::from_iter((0..trial.size as u64).map(|i| (i, 2)));
        let order = trial.time(
            "equal jobs that arrive twice as fast as they finish",
            || run_order(&jobs),
        );
        same_items(&order, &Vec::from_iter(0..trial.size));
    });
}
