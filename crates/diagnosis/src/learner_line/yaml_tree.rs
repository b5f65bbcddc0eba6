//! Parses YAML into a tree in which every node knows its line.

use std::iter;

use saphyr_parser::{Event, Parser};

use super::search::{Line, Text};

/// A document, an entry of a mapping or an item of a sequence.
pub(super) struct Node<'t> {
    /// The line of the key, or else the line on which the value starts.
    pub line: Line<'t>,
    /// An entry's key, or an item's index.
    pub key: String,
    /// The value, if it is a scalar. Aliases aren't followed.
    pub value: String,
    pub children: Vec<Self>,
}

/// Returns a file's documents, up to the first syntax error.
pub(super) fn documents(text: &Text) -> Vec<Node<'_>> {
    let mut events = Parser::new_from_str(&text.source).map_while(|parsed| {
        let (event, span) = parsed.ok()?;
        // The last events are past the end of the file.
        let line = text
            .line(span.start.line())
            .or_else(|| text.lines().next_back())?;
        Some((event, line))
    });

    let mut documents = Vec::new();
    while let Some((event, _)) = events.next() {
        if matches!(event, Event::DocumentStart(_)) {
            documents.extend(Node::read(&mut events));
        }
    }
    documents
}

impl<'t> Node<'t> {
    /// Reads the next value, or returns `None` at the end of a collection. The parser limits the depth.
    fn read(events: &mut impl Iterator<Item = (Event<'t>, Line<'t>)>) -> Option<Self> {
        let (event, line) = events.next()?;
        let mut node = Self {
            line,
            key: String::new(),
            value: String::new(),
            children: Vec::new(),
        };

        match event {
            Event::Scalar(value, ..) => node.value = value.into(),
            Event::Alias(_) => {}
            Event::SequenceStart(..) => {
                while let Some(mut item) = Self::read(events) {
                    item.key = node.children.len().to_string();
                    node.children.push(item);
                }
            }
            Event::MappingStart(..) => {
                while let Some(key) = Self::read(events) {
                    node.children.extend(Self::read(events).map(|value| Self {
                        line: key.line,
                        key: key.value,
                        ..value
                    }));
                }
            }
            _ => return None,
        }
        Some(node)
    }

    pub fn child(&self, key: &str) -> Option<&Self> {
        self.children.iter().find(|child| child.key == key)
    }

    pub fn value_of(&self, key: &str) -> Option<&str> {
        Some(&self.child(key)?.value)
    }

    /// Returns this node and everything below it, in the order of the file.
    pub fn walk(&self) -> impl Iterator<Item = &Self> {
        let mut stack = vec![self];
        iter::from_fn(move || {
            let node = stack.pop()?;
            stack.extend(node.children.iter().rev());
            Some(node)
        })
    }
}
