//! Finds the Terraform block that a message is about, from an address such as `aws_vpc.this: `.

use backlings_base::iter::only;

use super::search::{Line, MAX_TERMS, Text, bare_terms, quoted_terms};

pub(super) fn find<'t>(message: &str, texts: &[&'t Text]) -> Option<Line<'t>> {
    let mut colons = message.match_indices(": ").take(MAX_TERMS);
    colons.find_map(|(end, _)| {
        let address = message[..end].rsplit(char::is_whitespace).next()?;
        let words = header_words(address)?;

        let files = texts.iter().filter(|text| text.name.ends_with(".tf"));
        let lines = files.flat_map(|text| text.code());
        let headers = Vec::from_iter(lines.filter(|line| is_header(line.text, &words)));

        // Two modules can have blocks of the same name.
        let culprits = headers
            .iter()
            .filter_map(|header| culprit(*header, &message[end..]));
        only(culprits).or_else(|| only(headers))
    })
}

/// Returns the type and the labels of the block that has this address.
fn header_words(address: &str) -> Option<Vec<&str>> {
    let names = address.split('.').filter_map(|name| name.split('[').next());
    Some(match Vec::from_iter(names)[..] {
        [.., "data", kind, name] => vec!["data", kind, name],
        [.., "var", name] => vec!["variable", name],
        [.., kind @ ("output" | "module" | "provider"), name] => vec![kind, name],
        [.., kind, name] => vec!["resource", kind, name],
        _ => return None,
    })
}

fn is_header(line: &str, words: &[&str]) -> bool {
    let Some((header, _)) = line.split_once('{') else {
        return false;
    };
    let written = header.split_whitespace().map(|word| word.trim_matches('"'));
    written.eq(words.iter().copied())
}

/// Returns the line of a block that has the argument or the value that `error` names.
fn culprit<'t>(header: Line<'t>, error: &str) -> Option<Line<'t>> {
    let indentation = |line: &Line<'_>| line.text.len() - line.text.trim_start().len();
    let below = header
        .file
        .code()
        .skip_while(|line| line.number <= header.number);
    let body = Vec::from_iter(below.take_while(|line| indentation(line) > indentation(&header)));

    let argument = |name: &str| {
        let sets_it = |line: &&Line<'_>| line.text.trim().split([' ', '=']).next() == Some(name);
        body.iter().find(sets_it)
    };
    let mut terms = quoted_terms(error).into_iter().chain(bare_terms(error));
    let line =
        terms.find_map(|term| argument(term).or_else(|| body.iter().find(|it| it.has(term))));
    if line.is_none() && header.text.starts_with("output") {
        return argument("value").copied();
    }
    line.copied()
}
