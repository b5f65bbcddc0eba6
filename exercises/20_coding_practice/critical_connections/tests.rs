use super::critical_links;
use counted::growth::{LINEAR, grows};
use counted::problem::{expect, same_items};
use seeded::cases;

fn check(n: usize, links: &[(usize, usize)]) {
    let is_critical = |&removed: &usize| {
        let mut group = Vec::from_iter(0..n);
        for (_, &(a, b)) in links.iter().enumerate().filter(|&(i, _)| i != removed) {
            let (from, to) = (group[a], group[b]);
            for label in &mut group {
                if *label == from {
                    *label = to;
                }
            }
        }
        group[links[removed].0] != group[links[removed].1]
    };
    let expected: Vec<usize> = (0..links.len()).filter(is_critical).collect();
    expect(
        format_args!("critical_links({n}, {links:?})"),
        expected,
        || sorted_links(n, links),
    );
}

#[test]
fn solves_the_example() {
    let links = [(0, 1), (1, 2), (2, 0), (2, 3), (3, 4), (4, 3)];
    expect(
        format_args!("critical_links(5, {links:?})"),
        vec![3],
        || critical_links(5, &links),
    );
}

#[test]
fn handles_networks_without_links() {
    check(0, &[]);
    check(3, &[]);
}

#[test]
fn every_link_of_a_tree_is_critical() {
    check(4, &[(0, 1), (2, 1), (1, 3)]);
}

#[test]
fn links_in_a_cycle_are_not_critical() {
    check(4, &[(0, 1), (1, 2), (2, 0), (2, 3)]);
}

#[test]
fn parallel_links_and_loops_are_not_critical() {
    check(3, &[(0, 1), (1, 0), (1, 1), (1, 2)]);
    check(5, &[(0, 1), (1, 2), (2, 0), (2, 3), (3, 4), (4, 3)]);
}

#[test]
fn searches_every_part_of_the_network() {
    check(4, &[(0, 1), (2, 3)]);
}

#[test]
fn all_graphs_with_five_nodes_match_brute_force() {
    let pairs: Vec<(usize, usize)> = (0..5).flat_map(|a| (0..a).map(move |b| (a, b))).collect();
    for mask in 0..1 << 10 {
        check(
            5,
            &Vec::from_iter((0..10).filter(|i| mask >> i & 1 == 1).map(|i| pairs[i])),
        );
    }
}

#[test]
fn random_graphs_match_brute_force() {
    cases(200, |rng| {
        check(
            7,
            &rng.vec(rng.size() / 10, |rng| (rng.below(7), rng.below(7))),
        )
    });
}

#[test]
fn takes_linear_time() {
    grows(LINEAR, 256, 32_000, "servers", |trial| {
        let attached = trial.size / 3;
        let ring = 2 * attached;
        let mut links: Vec<(usize, usize)> = (0..ring).map(|i| (i, (i + 1) % ring)).collect();
        links.extend((0..attached).map(|i| (2 * i, ring + i)));

        let input = "a ring, with half as many servers attached to it";
        let critical = trial.time(input, || sorted_links(ring + attached, &links));
        same_items(&critical, &Vec::from_iter(ring..ring + attached));
    });
}

#[test]
fn takes_linear_time_on_a_star_and_on_many_parts() {
    grows(LINEAR, 256, 32_000, "servers", |trial| {
        let n = trial.size;
        let mut links: Vec<(usize, usize)> = (1..n).map(|i| (0, i)).collect();
        links.extend((1..n).step_by(2).map(|i| (i, 0)));
        let critical = trial.time("a star, with two links to every other server", || {
            sorted_links(n, &links)
        });
        same_items(&critical, &Vec::from_iter((1..n - 1).step_by(2)));

        let links: Vec<(usize, usize)> = (0..n / 2).map(|i| (2 * i, 2 * i + 1)).collect();
        let critical = trial.time("servers that are connected in pairs", || {
            sorted_links(n, &links)
        });
        same_items(&critical, &Vec::from_iter(0..n / 2));
    });
}

fn sorted_links(n: usize, links: &[(usize, usize)]) -> Vec<usize> {
    let mut critical = critical_links(n, links);
    critical.sort();
    critical
}
