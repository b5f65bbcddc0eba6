use super::min_height_roots;
use counted::growth::{LINEAR, grows};
use counted::problem::{expect, same_items};
use seeded::{Rng, cases};

fn height(edges: &[(usize, usize)], node: usize, parent: usize) -> usize {
    let neighbors = edges
        .iter()
        .filter(|&&(a, b)| a == node || b == node)
        .map(|(a, b)| a + b - node);
    neighbors
        .filter(|&next| next != parent)
        .map(|next| 1 + height(edges, next, node))
        .max()
        .unwrap_or(0)
}

/// Returns your result in ascending order.
fn sorted_roots(n: usize, edges: &[(usize, usize)]) -> Vec<usize> {
    let mut roots = min_height_roots(n, edges);
    roots.sort();
    roots
}

fn check(n: usize, edges: &[(usize, usize)]) {
    let heights: Vec<usize> = (0..n).map(|node| height(edges, node, node)).collect();
    let expected: Vec<usize> = (0..n)
        .filter(|&node| heights.iter().all(|&h| h >= heights[node]))
        .collect();
    expect(
        format_args!("min_height_roots({n}, {edges:?}), sorted"),
        expected,
        || sorted_roots(n, edges),
    );
}

#[test]
fn finds_the_middle_of_a_path() {
    let edges = [(0, 1), (1, 2)];
    expect(
        format_args!("min_height_roots(3, {edges:?})"),
        vec![1],
        || min_height_roots(3, &edges),
    );
}

#[test]
fn handles_zero_and_one_node() {
    check(0, &[]);
    check(1, &[]);
}

#[test]
fn finds_a_single_root() {
    check(4, &[(2, 0), (1, 2), (2, 3)]);
    check(5, &[(0, 1), (1, 2), (2, 3), (3, 4)]);
}

#[test]
fn finds_two_roots() {
    check(2, &[(1, 0)]);
    check(5, &[(0, 3), (3, 1), (1, 4), (2, 3)]);
}

#[test]
fn all_small_trees_match_brute_force() {
    for n in 2..=6_usize {
        for code in 0..n.pow(n as u32 - 2) {
            // Each tree has exactly one Prüfer sequence, which this loop decodes.
            let sequence: Vec<usize> = (0..n as u32 - 2).map(|i| code / n.pow(i) % n).collect();
            let (mut nodes, mut edges) = (Vec::from_iter(0..n), Vec::new());
            for (i, &parent) in sequence.iter().enumerate() {
                let leaf = nodes
                    .iter()
                    .position(|node| !sequence[i..].contains(node))
                    .unwrap();
                edges.push((nodes.remove(leaf), parent));
            }
            edges.push((nodes[0], nodes[1]));
            check(n, &edges);
        }
    }
}

#[test]
fn random_trees_match_brute_force() {
    cases(100, |rng| {
        let n = 7 + rng.size() / 10;
        let mut nodes = Vec::from_iter(0..n);
        rng.shuffle(&mut nodes);
        let mut edges: Vec<_> = (1..n).map(|i| (nodes[rng.below(i)], nodes[i])).collect();
        rng.shuffle(&mut edges);
        check(n, &edges);
    });
}

#[test]
fn takes_linear_time() {
    grows(LINEAR, 400, 50_000, "nodes", |trial| {
        let n = trial.size;
        let mut path = Vec::from_iter(0..n);
        Rng::new(trial.seed).shuffle(&mut path);
        let edges: Vec<(usize, usize)> = path.windows(2).map(|w| (w[0], w[1])).collect();

        let middle = &mut path[(n - 1) / 2..=n / 2];
        middle.sort();
        same_items(&trial.time("a path", || sorted_roots(n, &edges)), middle);
    });
}

#[test]
fn takes_linear_time_on_a_star() {
    grows(LINEAR, 800, 100_000, "nodes", |trial| {
        let n = trial.size;
        let mut edges: Vec<(usize, usize)> = (1..n).map(|leaf| (0, leaf)).collect();
        Rng::new(trial.seed).shuffle(&mut edges);

        let input = "a star with node 0 at its center";
        same_items(&trial.time(input, || min_height_roots(n, &edges)), &[0]);
    });
}
