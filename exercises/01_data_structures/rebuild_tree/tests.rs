use super::{Mismatch, Node, Tree};
use counted::{Probe, at_most, big_stack, counts, ends, expect};
use seeded::Rng;
use shapes::Shape;
use std::hash::Hash;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};

// ---------------------------------------------------------------------------------------------
// Valid traversals

#[test]
fn rebuilds_single_node_and_empty_tree() {
    ends(|_| {
        judge(&[7], &[7], true);
        judge::<u8>(&[], &[], true);
    });
}

#[test]
fn second_node_can_be_a_left_or_right_child() {
    ends(|_| {
        judge(&[1, 2], &[2, 1], true);
        judge(&[1, 2], &[1, 2], true);
    });
    ends(|_| judge(&[1, 2].map(SameHash), &[2, 1].map(SameHash), true));
}

#[test]
fn the_example_is_rebuilt() {
    ends(|_| judge(&['c', 'a', 'b', 'e', 'd'], &['a', 'b', 'c', 'd', 'e'], true));
}

#[test]
fn every_small_shape_and_random_trees_are_rebuilt() {
    ends(|doing| {
        let check = |shape: &Shape, keys: &[usize]| {
            let (pre, ino) = lists(shape, keys);
            doing.note(|| format!("pre {pre:?}, ino {ino:?}"));
            judge(&pre, &ino, true);
        };
        let mut rng = Rng::new(1);
        for n in 1..=8 {
            for shape in Shape::all(n) {
                let mut keys: Vec<usize> = (0..n).collect();
                rng.shuffle(&mut keys);
                check(&shape, &keys);
            }
        }
        seeded::cases(100, |rng| {
            let n = 8 + rng.size();
            let mut keys: Vec<usize> = (0..n).collect();
            rng.shuffle(&mut keys);
            check(&Shape::random(n, rng), &keys);
        });
    });
}

// ---------------------------------------------------------------------------------------------
// Invalid traversals

#[test]
fn more_keys_in_pre_order_are_a_mismatch() {
    ends(|_| {
        judge(&[1], &[], false);
        judge(&[1, 2], &[1], false);
        judge(&[2, 1, 3], &[1, 2], false);
        judge(&[2, 1, 1], &[1, 2], false);
    });
}

#[test]
fn more_keys_in_in_order_are_a_mismatch() {
    ends(|_| {
        judge(&[], &[1], false);
        judge(&[1], &[1, 2], false);
        judge(&[2, 1], &[1, 2, 3], false);
    });
}

#[test]
fn a_key_in_only_one_list_is_a_mismatch() {
    ends(|_| {
        judge(&[1], &[2], false);
        judge(&[1, 2], &[1, 3], false);
        judge(&[2, 1, 4], &[1, 2, 3], false);
    });
    ends(|_| judge(&[SameHash(1)], &[SameHash(2)], false));
}

#[test]
fn orders_that_contradict_each_other_are_a_mismatch() {
    ends(|_| {
        judge(&['a', 'b', 'c'], &['c', 'a', 'b'], false);
        judge(&[4, 2, 1, 3, 5], &[1, 2, 5, 4, 3], false);
    });
}

#[test]
fn duplicate_key_is_a_mismatch() {
    ends(|_| {
        judge(&[1, 1], &[1, 1], false);
        judge(&[1, 2, 1], &[1, 2, 1], false);
        judge(&[1, 1], &[1, 2], false);
        judge(&[1, 2], &[1, 1], false);
    });
    ends(|doing| {
        let what = "0, 1, .., 999, 500 as both lists";
        doing.note(|| what.into());
        let keys: Vec<usize> = (0..1_000).chain([500]).collect();
        assert_eq!(
            Tree::from_pre_and_in_order(&keys, &keys).err(),
            Some(Mismatch),
            "the error for {what}"
        );
    });
}

#[test]
fn all_pairs_of_short_lists_agree_with_the_model() {
    ends(|doing| {
        // All lists of up to three keys, each of them 0, 1 or 2.
        let lists: Vec<Vec<usize>> = (0..=3_u32)
            .flat_map(|len| (0..3_usize.pow(len)).map(move |number| digits(number, 3, len)))
            .collect();
        for longest in 0..=3 {
            for pre in lists.iter().filter(|pre| pre.len() <= longest) {
                for ino in lists
                    .iter()
                    .filter(|ino| pre.len().max(ino.len()) == longest)
                {
                    doing.note(|| format!("pre {pre:?}, ino {ino:?}"));
                    judge(pre, ino, some_tree_has(pre, ino));
                }
            }
        }
    });
}

#[test]
fn all_orders_of_six_keys_agree_with_the_model() {
    ends(|doing| {
        for n in 0..=6 {
            let pre: Vec<usize> = (0..n).collect();
            let in_orders: Vec<Vec<usize>> = Shape::all(n)
                .iter()
                .map(|shape| lists(shape, &pre).1)
                .collect();
            for ino in permutations(n) {
                doing.note(|| format!("pre {pre:?}, ino {ino:?}"));
                judge(&pre, &ino, in_orders.contains(&ino));
            }
        }
    });
}

/// The model: returns whether some tree without duplicate keys has these traversals.
fn some_tree_has(pre: &[usize], ino: &[usize]) -> bool {
    let unique = (1..pre.len()).all(|i| !pre[..i].contains(&pre[i]));
    unique
        && pre.len() == ino.len()
        && Shape::all(pre.len())
            .iter()
            .any(|shape| lists(shape, pre).1 == ino)
}

/// The last `len` digits of a number.
fn digits(number: usize, base: usize, len: u32) -> Vec<usize> {
    (0..len)
        .rev()
        .map(|i| number / base.pow(i) % base)
        .collect()
}

fn permutations(n: usize) -> Vec<Vec<usize>> {
    if n == 0 {
        return vec![vec![]];
    }
    let mut all = vec![];
    for shorter in permutations(n - 1) {
        for at in 0..n {
            let mut longer = shorter.clone();
            longer.insert(at, n - 1);
            all.push(longer);
        }
    }
    all
}

// ---------------------------------------------------------------------------------------------
// Work and depth

/// The limit on hashes and comparisons per key.
const ALLOWED: u64 = 16;

fn metered(keys: Vec<usize>) -> Vec<Probe<usize>> {
    keys.into_iter().map(Probe::new).collect()
}

#[test]
fn each_key_costs_a_few_hashes_and_comparisons() {
    const N: usize = 1000;
    ends(|doing| {
        let random = {
            let keys: Vec<usize> = (0..N).collect();
            lists(&Shape::random(N, &mut Rng::new(2)), &keys)
        };
        let shapes = chains().map(|(name, goes_left)| (name, chain_lists(N, goes_left)));
        for (name, (pre, ino)) in shapes.into_iter().chain([("random tree", random)]) {
            doing.note(|| format!("a {name} of {N} nodes"));
            let [pre, ino] = [pre, ino].map(metered);
            let allowed = ALLOWED * N as u64;
            let (tree, did) = counts(|| {
                big_stack(|| at_most(100 * allowed, || Tree::from_pre_and_in_order(&pre, &ino)))
            });
            assert!(
                tree.is_ok(),
                "the traversals of a {name} of {N} nodes produced {:?}",
                tree.err()
            );
            let used = did.hashes + did.comparisons;
            assert!(
                used <= allowed,
                "rebuilding a {name} of {N} nodes took {} hashes and {} key comparisons; the \
                 limit is {ALLOWED} per key, or {allowed} in total",
                did.hashes,
                did.comparisons
            );
        }
    });
}

#[test]
fn deep_trees_are_rebuilt() {
    const N: usize = 30_000;
    ends(|doing| {
        for (name, goes_left) in chains() {
            doing.note(|| format!("a {name} of {N} nodes"));
            let (pre, ino) = chain_lists(N, goes_left);
            let [pre, ino] = [pre, ino].map(metered);
            let build = || {
                at_most(2 * ALLOWED * N as u64, || {
                    Tree::from_pre_and_in_order(&pre, &ino)
                })
            };
            let tree = big_stack(build);
            let tree = tree.unwrap_or_else(|e| {
                panic!("the traversals of a {name} of {N} nodes produced {e:?}")
            });
            let walked =
                walk(&tree).unwrap_or_else(|e| panic!("rebuilding a {name} of {N} nodes: {e}"));
            let what = format!("after rebuilding a {name} of {N} nodes");
            expect_keys(&walked.0, &pre, &format!("the pre-order traversal {what}"));
            expect_keys(&walked.1, &ino, &format!("the in-order traversal {what}"));
        }
    });
    ends(|doing| {
        let what = "a right-skewed tree of 66,000 nodes";
        doing.note(|| what.into());
        let keys = metered((0..66_000).collect());
        let tree = big_stack(|| {
            at_most(2 * ALLOWED * 66_000, || {
                Tree::from_pre_and_in_order(&keys, &keys)
            })
        });
        let nodes = tree.map(|tree| walk(&tree).map(|lists| lists.0.len()));
        assert_eq!(nodes, Ok(Ok(66_000)), "the number of nodes of {what}");
    });
}

// ---------------------------------------------------------------------------------------------
// Test helpers

/// Compares two long traversals, and reports only the first difference.
#[track_caller]
fn expect_keys(actual: &[Probe<usize>], expected: &[Probe<usize>], what: &str) {
    expect!(actual.len(), expected.len(), "the length of {what}");
    for (i, (actual, expected)) in actual.iter().zip(expected).enumerate() {
        expect!(*actual, *expected, "index {i} of {what}");
    }
}

/// Rebuilds the tree and checks that it has these traversals, or that the result is `Mismatch` if
/// no tree does.
#[track_caller]
fn judge<K: Clone + Eq + Hash + std::fmt::Debug>(pre: &[K], ino: &[K], possible: bool) {
    let rebuilt = catch_unwind(AssertUnwindSafe(|| Tree::from_pre_and_in_order(pre, ino)));
    let rebuilt = rebuilt.unwrap_or_else(|panic| {
        eprintln!("while calling from_pre_and_in_order(&{pre:?}, &{ino:?})");
        resume_unwind(panic)
    });
    match rebuilt {
        Err(Mismatch) => assert!(
            !possible,
            "got Mismatch for pre {pre:?} and ino {ino:?}, which are valid traversals of a tree"
        ),
        Ok(tree) => {
            let got = match walk(&tree) {
                Ok((pre, ino)) => format!("pre {pre:?} and ino {ino:?}"),
                Err(trouble) => trouble,
            };
            assert!(
                possible,
                "pre {pre:?} and ino {ino:?} don't describe a unique tree, but the result was a \
                 tree with {got}"
            );
            let expected = format!("pre {pre:?} and ino {ino:?}");
            assert!(
                got == expected,
                "the tree should have {expected}, but it has {got}"
            );
        }
    }
}

/// Distinct keys whose hashes collide.
#[derive(Clone, Debug, PartialEq, Eq)]
struct SameHash(u8);

impl Hash for SameHash {
    fn hash<H: std::hash::Hasher>(&self, _: &mut H) {}
}

type Lists<K> = (Vec<K>, Vec<K>);

/// Returns the pre-order and in-order traversals, or `Err` if the links don't form a tree.
fn walk<K: Clone>(tree: &Tree<K>) -> Result<Lists<K>, String> {
    let (mut pre, mut ino) = (vec![], vec![]);
    let mut path: Vec<&Node<K>> = vec![];
    let mut at = tree.root;
    loop {
        while let Some(id) = at {
            let Some(node) = tree.nodes.get(id) else {
                return Err(format!(
                    "a link to index {id}, but there are only {} nodes",
                    tree.nodes.len()
                ));
            };
            if pre.len() == tree.nodes.len() {
                return Err("two links to the same node".into());
            }
            pre.push(node.key.clone());
            path.push(node);
            at = node.left;
        }
        let Some(node) = path.pop() else {
            return Ok((pre, ino));
        };
        ino.push(node.key.clone());
        at = node.right;
    }
}

// ---------------------------------------------------------------------------------------------
// Trees and their traversals

/// Returns the traversals of a tree with this shape and these keys in pre-order. This is recursive,
/// so don't use it on deep trees.
fn lists(shape: &Shape, keys: &[usize]) -> Lists<usize> {
    fn visit(shape: &Shape, keys: &[usize], lists: &mut Lists<usize>) {
        let Shape::Node(subtrees) = shape else { return };
        let key = keys[lists.0.len()];
        lists.0.push(key);
        visit(&subtrees.0, keys, lists);
        lists.1.push(key);
        visit(&subtrees.1, keys, lists);
    }
    let mut lists = (vec![], vec![]);
    visit(shape, keys, &mut lists);
    lists
}

type GoesLeft = fn(usize) -> bool;

fn chains() -> [(&'static str, GoesLeft); 3] {
    [
        ("left-skewed tree", |_| true),
        ("right-skewed tree", |_| false),
        ("zigzag tree", |i| i % 2 == 0),
    ]
}

/// Returns the traversals of a tree of `n` nodes with one node on each level.
fn chain_lists(n: usize, goes_left: GoesLeft) -> Lists<usize> {
    // In in-order, a node with a left child comes after all its descendants, and any other node
    // comes before them.
    let ahead = (0..n).filter(|&i| !goes_left(i));
    let behind = (0..n).rev().filter(|&i| goes_left(i));
    ((0..n).collect(), ahead.chain(behind).collect())
}
