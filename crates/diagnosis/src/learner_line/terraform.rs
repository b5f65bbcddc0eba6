//! Finds the line of a Terraform error, which starts with an address such as `aws_vpc.this: `.

use backlings_base::iter::only;
use backlings_judge::markers::{DECLARED_TWICE, FAILED_FUNCTION};
use hcl_edit::Span as _;
use hcl_edit::structure::{Body, Structure};

use super::search::{Line, MAX_TERMS, Text, bare_terms, quoted_terms};

/// A block or a local value.
struct Declaration<'a, 't> {
    file: &'t Text,
    structure: &'a Structure,
}

pub(super) fn find<'t>(message: &str, texts: &[&'t Text]) -> Option<Line<'t>> {
    let files: Vec<(&Text, Body)> = texts
        .iter()
        .filter(|text| text.name.ends_with(".tf"))
        .filter_map(|text| Some((*text, text.source.parse().ok()?)))
        .collect();

    if let Some((start, _)) = message.split_once(DECLARED_TWICE) {
        let address = start.rsplit(' ').next()?;
        return declarations(address, &files).last()?.first_line();
    }

    message
        .match_indices(": ")
        .take(MAX_TERMS)
        .find_map(|(end, _)| {
            let address = message[..end].rsplit(char::is_whitespace).next()?;
            let declarations = declarations(address, &files);
            let error = &message[end..];

            // Two modules can have blocks of the same name.
            let culprits = declarations.iter().filter_map(|it| it.culprit(error));
            only(culprits).or_else(|| only(&declarations)?.first_line())
        })
}

fn declarations<'a, 't>(address: &str, files: &'a [(&'t Text, Body)]) -> Vec<Declaration<'a, 't>> {
    let mut found = Vec::new();
    for (file, body) in files {
        let structures = with_address(address, body).into_iter();
        found.extend(structures.map(|structure| Declaration { file, structure }));
    }
    found
}

/// Returns the blocks or local values that have this address.
fn with_address<'a>(address: &str, body: &'a Body) -> Vec<&'a Structure> {
    let names = address.split('.').filter_map(|name| name.split('[').next());
    let (ident, labels) = match Vec::from_iter(names)[..] {
        [.., "local", name] => {
            let locals = body.get_blocks("locals").flat_map(|block| &block.body);
            return locals.filter(|it| name_of(it) == name).collect();
        }
        [.., "data", kind, name] => ("data", vec![kind, name]),
        [.., "var", name] => ("variable", vec![name]),
        [.., kind @ ("output" | "module" | "provider"), name] => (kind, vec![name]),
        [.., kind, name] => ("resource", vec![kind, name]),
        _ => return Vec::new(),
    };

    let is_match = |structure: &&Structure| {
        let block = structure.as_block();
        block.is_some_and(|block| block.has_ident(ident) && block.has_labels(&labels))
    };
    body.iter().filter(is_match).collect()
}

impl<'t> Declaration<'_, 't> {
    fn first_line(&self) -> Option<Line<'t>> {
        self.line_at(self.structure.span()?.start)
    }

    /// Returns the line that has the argument or the reference that `error` names.
    fn culprit(&self, error: &str) -> Option<Line<'t>> {
        let calls = error
            .split_whitespace()
            .filter_map(|it| it.strip_suffix(FAILED_FUNCTION));
        let mut terms = quoted_terms(error)
            .into_iter()
            .chain(bare_terms(error))
            .chain(calls);

        let line = terms.find_map(|term| self.argument(term).or_else(|| self.line_with(term)));
        if line.is_none() && name_of(self.structure) == "output" {
            return self.argument("value");
        }
        line
    }

    fn argument(&self, name: &str) -> Option<Line<'t>> {
        self.line_at(find_nested(self.structure, name)?.span()?.start)
    }

    /// Searches the lines after the first, which only names the declaration.
    fn line_with(&self, term: &str) -> Option<Line<'t>> {
        let first = self.first_line()?.number;
        let last = self.line_at(self.structure.span()?.end)?.number;
        let mut lines = self.file.code();
        lines.find(|line| (first + 1..=last).contains(&line.number) && line.has(term))
    }

    fn line_at(&self, offset: usize) -> Option<Line<'t>> {
        let before = self.file.source.get(..offset)?;
        self.file.line(1 + before.matches('\n').count())
    }
}

/// Finds an argument or a block at any depth of `parent`.
fn find_nested<'a>(parent: &'a Structure, name: &str) -> Option<&'a Structure> {
    parent.as_block()?.body.iter().find_map(|child| {
        if name_of(child) == name {
            Some(child)
        } else {
            find_nested(child, name)
        }
    })
}

fn name_of(structure: &Structure) -> &str {
    match structure {
        Structure::Attribute(attribute) => attribute.key.as_str(),
        Structure::Block(block) => block.ident.as_str(),
    }
}
