/// A binary tree. `None` is the empty tree.
pub type Tree = Option<Box<TreeNode>>;

/// A value and its two subtrees.
#[derive(Debug, PartialEq)]
pub struct TreeNode {
    pub value: i64,
    pub left: Tree,
    pub right: Tree,
}

/// The string is not a serialized tree.
#[derive(Debug, PartialEq)]
pub struct ParseError;

/// Converts a tree to a string.
pub fn serialize(root: &Tree) -> String {
    let mut text = String::new();
    write_tree(root, &mut text);
    text
}

/// Rebuilds a tree from the output of `serialize`.
pub fn deserialize(text: &str) -> Result<Tree, ParseError> {
    let mut tokens = text.split(',');
    let root = read_tree(&mut tokens)?;
    if tokens.next().is_some() {
        return Err(ParseError);
    }
    Ok(root)
}

/// Writes the values in pre-order, with `#` for each empty subtree.
fn write_tree(tree: &Tree, text: &mut String) {
    let Some(node) = tree else {
        text.push('#');
        return;
    };
    text.push_str(&node.value.to_string());
    for child in [&node.left, &node.right] {
        text.push(',');
        write_tree(child, text);
    }
}

/// Consumes the tokens of exactly one subtree.
fn read_tree<'a>(tokens: &mut impl Iterator<Item = &'a str>) -> Result<Tree, ParseError> {
    let token = tokens.next().ok_or(ParseError)?;
    if token == "#" {
        return Ok(None);
    }
    let value: i64 = token.parse().map_err(|_| ParseError)?;

    let left = read_tree(tokens)?;
    let right = read_tree(tokens)?;
    Ok(Some(Box::new(TreeNode { value, left, right })))
}

#[cfg(test)]
mod tests;
