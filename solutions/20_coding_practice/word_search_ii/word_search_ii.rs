use std::collections::BTreeMap;

/// The row and column offsets of the four neighbors of a cell.
const DIRECTIONS: [(isize, isize); 4] = [(-1, 0), (1, 0), (0, -1), (0, 1)];

/// Returns the distinct words that can be traced on the board.
pub fn find_words<'a>(board: &[Vec<char>], words: &[&'a str]) -> Vec<&'a str> {
    let mut root = Node::default();
    for &word in words {
        let mut node = &mut root;
        for letter in word.chars() {
            node = node.children.entry(letter).or_default();
        }
        node.word = Some(word);
    }
    // A cell is `None` while it is on the current path.
    let mut cells: Vec<Vec<_>> = board
        .iter()
        .map(|row| row.iter().copied().map(Some).collect())
        .collect();
    let mut found = Vec::new();
    for (r, row) in board.iter().enumerate() {
        for c in 0..row.len() {
            explore(&mut cells, (r, c), &mut root, &mut found);
        }
    }
    found
}

#[derive(Default)]
struct Node<'a> {
    /// The word that ends here, until it has been found.
    word: Option<&'a str>,
    children: BTreeMap<char, Node<'a>>,
}

fn explore<'a>(
    cells: &mut [Vec<Option<char>>],
    (r, c): (usize, usize),
    parent: &mut Node<'a>,
    found: &mut Vec<&'a str>,
) {
    if r >= cells.len() || c >= cells[r].len() {
        return;
    }
    let Some(letter) = cells[r][c] else {
        return;
    };
    let Some(node) = parent.children.get_mut(&letter) else {
        return;
    };
    if let Some(word) = node.word.take() {
        found.push(word);
    }
    cells[r][c] = None;
    for (dr, dc) in DIRECTIONS {
        let (Some(y), Some(x)) = (r.checked_add_signed(dr), c.checked_add_signed(dc)) else {
            continue;
        };
        explore(cells, (y, x), node, found);
    }
    cells[r][c] = Some(letter);
    // Prune a branch once all of its words have been found.
    if node.children.is_empty() {
        parent.children.remove(&letter);
    }
}

#[cfg(test)]
mod tests;
