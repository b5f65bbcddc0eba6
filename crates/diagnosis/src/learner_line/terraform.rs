//! Finds the line of a Terraform error, which starts with an address such as `aws_vpc.this: `.

use backlings_base::iter::only;
use backlings_base::text::is_word_break;
use backlings_judge::markers::{DECLARED_TWICE, FAILED_FUNCTION};

use super::search::{Line, MAX_TERMS, Text, bare_terms, quoted_terms};

pub(super) fn find<'t>(message: &str, texts: &[&'t Text]) -> Option<Line<'t>> {
    let files = texts.iter().filter(|text| text.name.ends_with(".tf"));
    let lines = Vec::from_iter(files.flat_map(|text| text.code()));

    if let Some((start, _)) = message.split_once(DECLARED_TWICE) {
        let blocks = declarations(start.rsplit(' ').next()?, &lines);
        return blocks.last().map(|block| block[0]);
    }

    message
        .match_indices(": ")
        .take(MAX_TERMS)
        .find_map(|(end, _)| {
            let address = message[..end].rsplit(char::is_whitespace).next()?;
            let blocks = declarations(address, &lines);
            let error = &message[end..];

            // Two modules can have blocks of the same name.
            let culprits = blocks.iter().filter_map(|block| culprit(error, block));
            only(culprits).or_else(|| only(&blocks).map(|block| block[0]))
        })
}

/// Returns the line of a block that has the argument or the reference that `error` names.
fn culprit<'t>(error: &str, block: &[Line<'t>]) -> Option<Line<'t>> {
    let calls = error
        .split_whitespace()
        .filter_map(|it| it.strip_suffix(FAILED_FUNCTION));
    let mut terms = quoted_terms(error)
        .into_iter()
        .chain(bare_terms(error))
        .chain(calls);

    let body = &block[1..];
    let line = terms.find_map(|term| {
        let argument = body.iter().find(|line| starts_with(line, &[term]));
        argument.or_else(|| body.iter().find(|line| line.has(term)))
    });
    let value = || {
        body.iter()
            .find(|line| starts_with(&block[0], &["output"]) && starts_with(line, &["value"]))
    };
    line.or_else(value).copied()
}

/// Returns the lines of each block or local value that has this address.
fn declarations<'l, 't>(address: &str, lines: &'l [Line<'t>]) -> Vec<&'l [Line<'t>]> {
    let names = address.split('.').filter_map(|name| name.split('[').next());
    let header = match Vec::from_iter(names)[..] {
        [.., "local", name] => {
            let locals = blocks(&["locals"], lines).into_iter();
            return locals.flat_map(|it| blocks(&[name], &it[1..])).collect();
        }
        [.., "data", kind, name] => vec!["data", kind, name],
        [.., "var", name] => vec!["variable", name],
        [.., kind @ ("output" | "module" | "provider"), name] => vec![kind, name],
        [.., kind, name] => vec!["resource", kind, name],
        _ => return Vec::new(),
    };
    blocks(&header, lines)
}

/// Returns the runs of lines that start with `header` and end where their brackets are closed.
fn blocks<'l, 't>(header: &[&str], lines: &'l [Line<'t>]) -> Vec<&'l [Line<'t>]> {
    let mut depth = 0_usize;
    let is_closed = |line: &Line<'_>| {
        depth += line.text.matches(['{', '[', '(']).count();
        depth = depth.saturating_sub(line.text.matches(['}', ']', ')']).count());
        // A bracket in a string may be unbalanced.
        if line.text.trim_end() == "}" {
            depth = 0;
        }
        depth == 0
    };
    let blocks = lines.split_inclusive(is_closed);
    blocks
        .filter(|block| starts_with(&block[0], header))
        .collect()
}

fn starts_with(line: &Line<'_>, words: &[&str]) -> bool {
    let own_words = line.text.split(|it| is_word_break(it) && it != '-');
    own_words
        .filter(|it| !it.is_empty())
        .take(words.len())
        .eq(words.iter().copied())
}
