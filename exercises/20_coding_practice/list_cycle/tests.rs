use super::has_cycle;
use counted::{Allocations, Budget, allocations, expect, no_panic};

#[global_allocator]
static ALLOC: counted::Alloc = counted::Alloc;

#[test]
fn list_with_an_end_has_no_cycle() {
    check(&[Some(1), Some(2), None], 0);
    check(&[Some(1), Some(2), Some(3), None], 0);
}

#[test]
fn single_node_has_no_cycle() {
    check(&[None], 0);
    check(&[Some(1), None], 1);
}

#[test]
fn detects_circular_list() {
    check(&[Some(1), Some(2), Some(0)], 0);
    check(&[Some(1), Some(0)], 1);
}

#[test]
fn detects_self_loop() {
    check(&[Some(0)], 0);
    check(&[Some(1), Some(1)], 0);
    check(&[Some(1), Some(2), Some(3), Some(4), Some(4)], 0);
}

#[test]
fn the_start_need_not_be_part_of_the_cycle() {
    check(&[Some(1), Some(2), Some(1)], 0);
    check(&[Some(1), Some(2), Some(3), Some(4), Some(3)], 0);
}

#[test]
fn ignores_unreachable_cycle() {
    check(&[Some(1), None, Some(2)], 0);
    check(&[None, Some(2), Some(1)], 0);
}

#[test]
fn every_number_may_be_a_node() {
    let ways: [(&[usize], Option<usize>); 6] = [
        (&[usize::MAX], Some(usize::MAX)),
        (&[0, usize::MAX], Some(0)),
        (&[7, usize::MAX, 8], Some(usize::MAX)),
        (&[usize::MAX, 0], None),
        (&[1 << 32, 2 << 32, 3 << 32, 4 << 32], None),
        (
            &[usize::MAX, usize::MAX - 1, usize::MAX - 2, usize::MAX - 3],
            None,
        ),
    ];
    for (nodes, last) in ways {
        let calls = Budget::new(1_000, "calls to `next`");
        let next = |node: usize| {
            calls.spend();
            let at = nodes.iter().position(|other| *other == node);
            let at =
                at.unwrap_or_else(|| panic!("`next` was called with {node}, which is not a node"));
            nodes.get(at + 1).copied().or(last)
        };
        expect!(
            has_cycle(nodes[0], next),
            last.is_some(),
            "the nodes {nodes:?} are linked in order, and the last links to {last:?}"
        );
    }
}

#[test]
fn handles_all_ways_to_link_five_nodes() {
    for code in 0..6_usize.pow(5) {
        let links: Vec<Option<usize>> = (0..5)
            .map(|node| (code / 6_usize.pow(node) % 6).checked_sub(1))
            .collect();
        for start in 0..5 {
            check(&links, start);
        }
    }
}

#[test]
fn long_paths_need_few_calls_and_no_memory() {
    let n = 20_000;
    let chain = |last: Option<usize>| (1..n).map(Some).chain([last]).collect::<Vec<_>>();
    let ways = [
        ("a list of 20,000 nodes", chain(None), false),
        ("a cycle of 20,000 nodes", chain(Some(0)), true),
        (
            "15,000 nodes that lead into a cycle of 5,000",
            chain(Some(15_000)),
            true,
        ),
        (
            "5,000 nodes that lead into a cycle of 15,000",
            chain(Some(5_000)),
            true,
        ),
        (
            "19,999 nodes that lead to a self-loop",
            chain(Some(19_999)),
            true,
        ),
    ];
    for (what, links, expected) in ways {
        let (answer, calls, heap) = no_panic!(search(&links, 0), "{what}");
        expect!(answer, expected, "{what}");
        assert!(
            calls <= 100_008,
            "{what}: {calls} calls to `next`, but the limit is 100,008"
        );
        expect!(heap.calls, 0, "{what}: your allocations");
    }
    for last in [None, Some(0)] {
        let calls = Budget::new(5 * 1_100_000 + 8, "calls to `next` for 1,100,000 nodes");
        let next = |node: usize| {
            calls.spend();
            if node < 1_099_999 {
                Some(node + 1)
            } else {
                last
            }
        };
        expect!(
            has_cycle(0, next),
            last.is_some(),
            "1,100,000 nodes, the last leads to {last:?}"
        );
    }
}

/// Returns your result, the number of calls to `next` and the allocations for these links. Fails
/// with a message if the search doesn't terminate.
#[track_caller]
fn search(links: &[Option<usize>], start: usize) -> (bool, u64, Allocations) {
    let calls = Budget::new(100 * links.len() as u64 + 100, "calls to `next`");
    let next = |node: usize| {
        calls.spend();
        links[node]
    };
    let (answer, heap) = allocations(|| has_cycle(start, next));
    (answer, calls.used(), heap)
}

#[track_caller]
fn check(links: &[Option<usize>], start: usize) {
    let mut visited = Vec::new();
    let mut node = Some(start);
    while let Some(at) = node.filter(|at| !visited.contains(at)) {
        visited.push(at);
        node = links[at];
    }
    let (answer, calls, _) = no_panic!(
        search(links, start),
        "nodes 0, 1, ... link to {links:?}; the path starts at {start}"
    );
    expect!(
        answer,
        node.is_some(),
        "nodes 0, 1, ... link to {links:?}; the path from {start} is {visited:?}, then {node:?}"
    );
    let allowed = 5 * visited.len() as u64 + 8;
    assert!(
        calls <= allowed,
        "nodes 0, 1, ... link to {links:?}; the path from {start} has {} nodes: {calls} calls \
         to `next`, but the limit is {allowed}",
        visited.len()
    );
}
