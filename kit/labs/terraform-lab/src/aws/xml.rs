//! Parses the plain XML in Moto's responses, which has no comments or CDATA.

#[derive(Debug, Default)]
pub(super) struct Element {
    name: String,
    text: String,
    pub(super) children: Vec<Element>,
}

static MISSING: Element = Element {
    name: String::new(),
    text: String::new(),
    children: Vec::new(),
};

impl Element {
    /// Returns the root element, or an empty one if there is none.
    pub(super) fn parse(xml: &str) -> Self {
        let mut open = vec![Self::default()];
        for (tag, text) in xml.split('<').filter_map(|chunk| chunk.split_once('>')) {
            if tag.starts_with('?') {
                continue;
            }

            if !tag.starts_with('/') {
                open.push(Self {
                    name: tag.split([' ', '\n', '/']).next().unwrap_or(tag).into(),
                    text: text.trim().into(),
                    children: Vec::new(),
                });
            }
            if (tag.starts_with('/') || tag.ends_with('/'))
                && let Some(closed) = open.pop()
                && let Some(parent) = open.last_mut()
            {
                parent.children.push(closed);
            }
        }

        let root = open.pop().and_then(|mut document| document.children.pop());
        root.unwrap_or_default()
    }

    /// Returns the children that have this name.
    pub(super) fn all<'a>(&'a self, name: &str) -> impl Iterator<Item = &'a Self> {
        self.children.iter().filter(move |child| child.name == name)
    }

    /// Returns the first child that has this name, or an empty element.
    pub(super) fn child(&self, name: &str) -> &Self {
        self.all(name).next().unwrap_or(&MISSING)
    }

    /// Returns the text of a child.
    pub(super) fn text(&self, name: &str) -> &str {
        &self.child(name).text
    }
}
