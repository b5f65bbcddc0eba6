//! Splits strings while respecting quotes and parentheses, and matches glob patterns.

pub(crate) use shellsim::lexer::name;

/// Splits a string at the separators and returns each part with the separator that precedes it.
pub(crate) fn split<'a>(
    text: &'a str,
    separators: &[&'static str],
) -> Vec<(&'static str, &'a str)> {
    let (mut pieces, mut open) = (Vec::new(), Vec::new());
    let (mut before, mut start, mut next) = ("", 0, 0);
    for (at, sign) in text.char_indices() {
        if at < next {
            continue;
        }
        if open.is_empty()
            && let Some(found) = separators
                .iter()
                .find(|each| text[at..].starts_with(**each))
        {
            pieces.push((before, &text[start..at]));
            (before, start, next) = (*found, at + found.len(), at + found.len());
            continue;
        }
        match (open.last(), sign) {
            (Some(closing), _) if *closing == sign => {
                open.pop();
            }
            (Some('\''), _) => {}
            (_, '\\') => next = at + 2,
            (Some('"'), '(') if text[..at].ends_with('$') => open.push(')'),
            (Some('"'), _) => {}
            (_, '(') => open.push(')'),
            (_, '{') => open.push('}'),
            (_, '\'' | '"') => open.push(sign),
            _ => {}
        }
    }
    pieces.push((before, &text[start..]));
    pieces
}

/// Splits at the last operator, which makes operators left-associative.
pub(crate) fn binary<'a>(
    text: &'a str,
    operators: &[&'static str],
) -> Option<(&'a str, &'static str, &'a str)> {
    let (operator, right) = split(text, operators).pop()?;
    (!operator.is_empty()).then(|| {
        (
            &text[..text.len() - right.len() - operator.len()],
            operator,
            right,
        )
    })
}

pub(crate) fn between<'a>(text: &'a str, open: &str, close: &str) -> Option<&'a str> {
    text.strip_prefix(open)?.strip_suffix(close)
}

/// Matches a name against glob patterns with `*` and `**`. The last matching pattern wins, and a
/// leading `!` negates it.
pub(crate) fn selected(patterns: &[String], name: &str) -> bool {
    let last = patterns.iter().rfind(|each| {
        glob(
            each.trim_start_matches('!')
                .trim_start_matches("./")
                .as_bytes(),
            name.as_bytes(),
        )
    });
    last.is_some_and(|pattern| !pattern.starts_with('!'))
}

fn glob(pattern: &[u8], name: &[u8]) -> bool {
    match pattern {
        [] => name.is_empty(),
        [b'*', b'*', b'/', rest @ ..] if glob(rest, name) => true,
        [b'*', b'*', rest @ ..] => (0..=name.len()).any(|at| glob(rest, &name[at..])),
        [b'*', rest @ ..] => {
            (0..=name.len()).any(|at| !name[..at].contains(&b'/') && glob(rest, &name[at..]))
        }
        [first, rest @ ..] => name.first() == Some(first) && glob(rest, &name[1..]),
    }
}
