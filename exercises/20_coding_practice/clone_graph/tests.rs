use super::{NodeRef, clone_graph, new_node};
use counted::at_most;
use counted::growth::{LINEAR, grows};
use counted::problem::bounded::{expect, large, run};
use seeded::cases;
use std::collections::HashMap;
use std::rc::Rc;

type Node = NodeRef<counted::Counted<usize>>;

#[test]
fn edges_lead_to_copies_in_the_same_order() {
    check(&[7], &[vec![]]);
    check(&[7, 8, 9], &[vec![2, 1], vec![], vec![]]);
}

#[test]
fn copies_each_node_once() {
    check(&[7, 8], &[vec![1, 1], vec![]]);
    check(&[7, 8], &[vec![1; 10], vec![0; 10]]);
    large("a node with 300 edges to equal nodes", u64::MAX, || {
        let mut edges = vec![vec![]; 301];
        edges[0].extend(1..=300);
        compare(&vec![7; 301], &edges, clone_graph);
    });
}

#[test]
fn preserves_cycles() {
    check(&[7], &[vec![0]]);
    check(&[7, 8], &[vec![1], vec![0]]);
}

#[test]
fn keeps_nodes_with_equal_values_distinct() {
    check(&[7, 7], &[vec![1], vec![]]);
}

#[test]
fn random_graphs_match_their_copies() {
    cases(500, |rng| {
        let edges = shapes::random_graph(rng);
        check(&rng.vec(edges.len(), |rng| rng.below(5)), &edges);
    });
}

#[test]
fn copies_a_very_long_cycle() {
    grows(LINEAR, 256, 32_000, "nodes", |trial| {
        let values = Vec::from_iter(0..trial.size);
        let edges = Vec::from_iter((1..=trial.size).map(|to| vec![to % trial.size]));
        compare(&values, &edges, |start| {
            trial.time("one long cycle", || clone_graph(start))
        });
    });
}

fn compare(values: &[usize], edges: &[Vec<usize>], clone: impl FnOnce(&Node) -> Node) {
    let nodes: Vec<NodeRef<_>> = values
        .iter()
        .map(|&value| new_node(counted::Counted::new(value)))
        .collect();
    for (from, list) in nodes.iter().zip(edges) {
        from.borrow_mut().edges = list.iter().map(|&to| Rc::clone(&nodes[to])).collect();
    }
    let mut open = vec![(0, at_most(4 * nodes.len() as u64, || clone(&nodes[0])))];
    let originals: HashMap<_, _> = nodes.iter().map(Rc::as_ptr).zip(0..).collect();
    let mut copied_from = HashMap::new();
    let mut copies = vec![None; nodes.len()];
    while let Some((i, copy)) = open.pop() {
        if let Some(known) = &copies[i] {
            assert!(
                Rc::ptr_eq(known, &copy),
                "expected all edges to node {i} to lead to one copy, got two"
            );
            continue;
        }
        if let Some(other) = originals.get(&Rc::as_ptr(&copy)) {
            panic!("expected a new node as the copy of node {i}, got the original node {other}");
        }
        if let Some(other) = copied_from.insert(Rc::as_ptr(&copy), i) {
            panic!("expected a new node as the copy of node {i}, got the copy of node {other}");
        }
        expect(
            format_args!("value and number of edges of the copy of node {i}"),
            (values[i], edges[i].len()),
            || (*copy.borrow().value.inner(), copy.borrow().edges.len()),
        );
        let original = nodes[i].borrow();
        let targets: Vec<Option<usize>> = original
            .edges
            .iter()
            .map(|to| originals.get(&Rc::as_ptr(to)).copied())
            .collect();
        expect(
            format_args!("value and edges of the original node {i} (None is a new node)"),
            (values[i], edges[i].iter().copied().map(Some).collect()),
            || (*original.value.inner(), targets),
        );
        open.extend(edges[i].iter().copied().zip(copy.borrow().edges.clone()));
        copies[i] = Some(copy);
    }
    // Break the reference cycles, which would otherwise leak.
    for each in nodes.iter().chain(copies.iter().flatten()) {
        each.borrow_mut().edges.clear();
    }
}

fn check(values: &[usize], edges: &[Vec<usize>]) {
    run(
        format_args!("copying from node 0, with the values {values:?} and the edges {edges:?}"),
        || compare(values, edges, clone_graph),
    );
}
