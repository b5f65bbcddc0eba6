use super::{Node, Tree};
use counted::ends;
use seeded::Rng;
use shapes::Shape;

#[test]
fn single_node_has_height_1_and_empty_tree_has_height_0() {
    ends(|_| {
        let mut tree = Tree {
            nodes: vec![node(None, None)],
            root: Some(0),
        };
        assert_eq!(
            tree.height(),
            1,
            "left: height of one node, right: expected"
        );
        tree.root = None;
        assert_eq!(
            tree.height(),
            0,
            "left: height with `root: None`, right: expected"
        );
    });
}

#[test]
fn height_is_the_number_of_levels() {
    ends(|doing| {
        each_small_tree(|shape, tree| {
            doing.note(|| format!("height of {}", draw(shape)));
            let (height, expected) = (tree.height(), levels(shape));
            assert!(
                height == expected,
                "height of {}\n  expected: {expected}\n  got:      {height}\n(`x(x, -)` is a \
                 root with a left child and no right child)",
                draw(shape)
            );
        });
    });
}

#[test]
fn size_is_the_number_of_reachable_nodes() {
    ends(|doing| {
        each_small_tree(|shape, tree| {
            doing.note(|| format!("size of {}", draw(shape)));
            let (size, expected) = (tree.size(), shape.size());
            assert!(
                size == expected,
                "size of {}, with 2 removed nodes in `nodes`\n  expected: {expected}\n  \
                 got:      {size}\n(`x(x, -)` is a root with a left child and no right child)",
                draw(shape)
            );
        });
    });
    ends(|doing| {
        let what = "size of a perfect tree with 17 levels";
        doing.note(|| what.into());
        let link = |at| (at < 131_071).then_some(at);
        let nodes = (0..131_071)
            .map(|i| node(link(2 * i + 1), link(2 * i + 2)))
            .collect();
        let size = Tree {
            nodes,
            root: Some(0),
        }
        .size();
        assert!(size == 131_071, "{what}: expected 131071, got {size}");
    });
}

/// For each level, whether the next node is the left child.
type Turns = fn(usize) -> bool;

/// Builds a degenerate tree of 64 nodes, one per level.
fn chain(left: Turns) -> Tree<char> {
    let nodes = (0..64)
        .map(|i| {
            let next = (i < 63).then_some(i + 1);
            if left(i) {
                node(next, None)
            } else {
                node(None, next)
            }
        })
        .collect();
    Tree {
        nodes,
        root: Some(0),
    }
}

#[test]
fn each_node_is_visited_once() {
    ends(|doing| {
        let chains: [(&str, Turns); 3] = [
            ("skewed left", |_| true),
            ("skewed right", |_| false),
            ("in a zigzag", |i| i % 2 == 0),
        ];
        for (way, left) in chains {
            let tree = chain(left);
            let what = format!("a 64-level tree {way}");
            doing.note(|| {
                format!(
                    "height of {what} (calling twice for the same subtree doubles the work at \
                     each level)"
                )
            });
            assert_eq!(tree.height(), 64, "left: height of {what}, right: expected");
            doing.note(|| {
                format!(
                    "size of {what} (calling twice for the same subtree doubles the work at \
                     each level)"
                )
            });
            assert_eq!(tree.size(), 64, "left: size of {what}, right: expected");

            let mut tree = tree;
            for i in 0..63 {
                tree.nodes[i].left.get_or_insert(64 + i);
                tree.nodes[i].right.get_or_insert(64 + i);
                tree.nodes.push(node(None, None));
            }
            let what = format!("height and size of {what}, with 63 extra leaves attached");
            doing.note(|| what.clone());
            let got = (tree.height(), tree.size());
            assert!(got == (64, 127), "{what}: expected (64, 127), got {got:?}");
        }
    });
}

#[test]
fn removed_nodes_may_still_have_links() {
    ends(|_| {
        // A perfect tree with ten levels, of which only the left subtree is still in use.
        let link = |at| (at < 1_023).then_some(at);
        let nodes = (0..1_023)
            .map(|i| node(link(2 * i + 1), link(2 * i + 2)))
            .collect();
        let tree = Tree {
            nodes,
            root: Some(1),
        };
        let got = (tree.height(), tree.size());
        assert!(
            got == (9, 511),
            "height and size of a perfect tree stored alongside removed nodes that still have \
             links: expected (9, 511), got {got:?}"
        );
    });
}

fn node(left: Option<usize>, right: Option<usize>) -> Node<char> {
    Node {
        key: 'x',
        left,
        right,
    }
}

/// Builds a tree of this shape in shuffled slots, with two removed nodes mixed in.
fn plant(shape: &Shape, rng: &mut Rng) -> Tree<char> {
    fn fill(shape: &Shape, free: &mut Vec<usize>, nodes: &mut [Node<char>]) -> Option<usize> {
        let Shape::Node(subtrees) = shape else {
            return None;
        };
        let at = free.pop()?;
        let left = fill(&subtrees.0, free, nodes);
        let right = fill(&subtrees.1, free, nodes);
        nodes[at] = node(left, right);
        Some(at)
    }
    let mut free: Vec<usize> = (0..shape.size() + 2).collect();
    rng.shuffle(&mut free);
    let mut nodes = free.iter().map(|_| node(None, None)).collect::<Vec<_>>();
    let root = fill(shape, &mut free, &mut nodes);
    Tree { nodes, root }
}

fn levels(shape: &Shape) -> usize {
    match shape {
        Shape::Empty => 0,
        Shape::Node(subtrees) => 1 + levels(&subtrees.0).max(levels(&subtrees.1)),
    }
}

/// Formats the shape on one line: `x(x, -)` is a root with a left child and no right child.
fn draw(shape: &Shape) -> String {
    match shape {
        Shape::Empty => "-".into(),
        Shape::Node(subtrees) if shape.size() > 1 => {
            format!("x({}, {})", draw(&subtrees.0), draw(&subtrees.1))
        }
        Shape::Node(_) => "x".into(),
    }
}

/// Calls `check` on every tree of up to 6 nodes, smallest first.
fn each_small_tree(check: impl Fn(&Shape, Tree<char>)) {
    let mut rng = Rng::new(1);
    for n in 0..=6 {
        for shape in Shape::all(n) {
            check(&shape, plant(&shape, &mut rng));
        }
    }
}
