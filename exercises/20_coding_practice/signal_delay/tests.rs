use super::{Link, last_arrival};
use counted::growth::{N_LOG_N, grows};
use counted::problem::bounded::expect;
use counted::problem::equal;
use seeded::cases;

/// From, to, every, delay.
type Line = (usize, usize, u32, u32);

#[test]
fn solves_the_example() {
    let lines = [(0, 1, 1, 3), (1, 2, 5, 1)];
    expect(
        format_args!("3 hosts, starts [0], links (from, to, every, delay) {lines:?}"),
        Some(6),
        || ask(3, &[0], &lines),
    );
}

#[test]
fn uses_fastest_path() {
    check(1, &[0], &[]);
    check(3, &[0], &[(0, 2, 1, 9), (0, 1, 1, 1), (1, 2, 1, 1)]);
}

#[test]
fn waits_for_next_transmission() {
    for delay in [3, 5, 6] {
        check(3, &[0], &[(0, 1, 1, delay), (1, 2, 5, 1)]);
    }
}

#[test]
fn all_sources_start_at_time_zero() {
    check(3, &[0, 1], &[(0, 2, 1, 9), (1, 2, 1, 2)]);
}

#[test]
fn returns_none_for_unreachable_host() {
    check(2, &[0], &[(1, 0, 1, 1)]);
    check(1, &[], &[]);
    check(2, &[0], &[]);
}

#[test]
fn handles_large_times() {
    check(
        4,
        &[0],
        &[(0, 1, 1, u32::MAX), (1, 2, 1, 5), (2, 3, u32::MAX, 1)],
    );
    check(2, &[0], &[(0, 1, 1, u32::MAX)]);
    check(3, &[0], &[(0, 1, 1, 1), (1, 2, u32::MAX, u32::MAX)]);
    check(3, &[0], &[(0, 1, 1, 2), (1, 2, 1, u32::MAX), (0, 2, 1, 9)]);
    // The two paths to host 2 differ by 8, at a magnitude that neither `u32` nor `f32` can resolve.
    let most = u32::MAX;
    check(
        4,
        &[0],
        &[(0, 3, 1, most), (0, 1, 1, 9), (1, 2, 1, most), (3, 2, 1, 1)],
    );
}

#[test]
fn random_networks_match_bellman_ford() {
    cases(1_000, |rng| {
        let n = 2 + rng.size() / 20;
        let count = rng.range(1..=2);
        let mut starts = rng.vec(count, |rng| rng.below(n));
        starts.dedup();
        check(
            n,
            &starts,
            &rng.vec(3 * n, |rng| {
                (rng.below(n), rng.below(n), rng.range(1..6), rng.range(0..9))
            }),
        );
    });
}

#[test]
fn the_next_host_is_found_without_a_scan() {
    grows(N_LOG_N, 256, 30_000, "hosts", |trial| {
        let n = trial.size;
        let lines: Vec<Line> = (1..n)
            .flat_map(|i| [(i, i - 1, 2, 1), (n - 1, i - 1, 1, 1_000_000)])
            .collect();

        let input = "a path of hosts, each with a slow link from the start";
        let got = trial.time(input, || ask(n, &[n - 1], &lines));
        equal(got, Some(2 * n as u64 - 3));
    });
}

fn ask(hosts: usize, starts: &[usize], lines: &[Line]) -> Option<u64> {
    let mut out = vec![vec![]; hosts];
    for &(from, to, every, delay) in lines {
        out[from].push(Link { to, every, delay });
    }
    let graph = shapes::Watched::new("links", out);
    last_arrival(hosts, starts, &|host| graph.ask(host).to_vec())
}

fn check(hosts: usize, starts: &[usize], lines: &[Line]) {
    const NEVER: u64 = 1 << 60;
    let mut times: Vec<u64> = (0..hosts)
        .map(|host| if starts.contains(&host) { 0 } else { NEVER })
        .collect();
    for (from, to, every, delay) in lines.repeat(hosts) {
        times[to] =
            times[to].min(times[from].div_ceil(every.into()) * u64::from(every) + u64::from(delay));
    }
    expect(
        format_args!("{hosts} hosts, starts {starts:?}, links (from, to, every, delay) {lines:?}"),
        times.into_iter().max().filter(|&time| time < NEVER),
        || ask(hosts, starts, lines),
    );
}
