//! Reads the words of a handover's values.

/// What can introduce something that an answer rules out.
const EXCLUSIONS: [&str; 9] = [
    " but ",
    " except ",
    " excluding ",
    " apart from ",
    " other than ",
    " besides ",
    " rather than ",
    " instead of ",
    " not ",
];

/// What makes "but" or "not" qualify an answer instead, as in "not only" and "but mostly".
const QUALIFIERS: &str = "all especially just limited mainly mostly not only specific worst";
/// What "but" follows when it means "except", in the singular.
const WHOLES: &str =
    "all everything everyone nothing none endpoint partition pod replica request route";
/// What "not" follows when it describes the harm, as in "logins are not fast".
const AUXILIARIES: &str = "is are was were do does did can could will";
/// What "not" precedes when it describes the harm, as in "orders not found".
const STATES: &str = "being found getting loading responding showing working";

/// Returns whether `word` is in a `list` that is separated by spaces.
pub(super) fn is_one_of(word: &str, list: &str) -> bool {
    list.split(' ').any(|it| it.eq_ignore_ascii_case(word))
}

/// Returns whether `text` has any word of a `list` that is separated by spaces.
pub(super) fn has_any(text: &str, list: &str) -> bool {
    words(text).iter().any(|it| is_one_of(it, list))
}

/// Splits text at each of the `separators`, and omits the blank parts.
pub(super) fn split_at_any<'a>(text: &'a str, separators: &[&str]) -> Vec<&'a str> {
    let mut parts = vec![text];
    for separator in separators {
        parts = parts.iter().flat_map(|it| it.split(separator)).collect();
    }
    parts.retain(|it| !it.trim().is_empty());
    parts
}

/// Splits text into its runs of letters and its runs of digits, so that `api-3` equals `api3`.
pub(super) fn words(text: &str) -> Vec<String> {
    let characters = Vec::from_iter(text.to_lowercase().chars());
    let class = |it: &char| (it.is_alphabetic(), it.is_numeric());
    let runs = characters.chunk_by(|a, b| class(a) == class(b));
    let runs = runs.filter(|run| run[0].is_alphanumeric());
    runs.map(String::from_iter).collect()
}

/// Returns whether `text` has the [`words`] of `phrase`, one after another.
pub(super) fn has_phrase(text: &str, phrase: &str) -> bool {
    let phrase = words(phrase);
    !phrase.is_empty() && words(text).windows(phrase.len()).any(|it| it == phrase)
}

/// Returns whether an answer starts with "none" or one of its synonyms.
pub(super) fn is_negative(text: &str) -> bool {
    match Vec::from_iter(words(text).iter().map(String::as_str))[..] {
        [] | ["none" | "nothing" | "nobody", ..] | ["no" | "n"] | ["n", "a", ..] => true,
        // "No. 212" is a number.
        ["no", next, ..] => !next.starts_with(char::is_numeric) || !text.contains('.'),
        _ => false,
    }
}

/// Returns whether an answer has "also", "as well" or a final "too", unlike that of "too slow".
pub(super) fn is_additive(text: &str) -> bool {
    let mut clauses = text.split([',', ';', '.']).map(words);
    clauses.any(|it| it.last().is_some_and(|last| last == "too"))
        || ["also", "as well"].iter().any(|it| has_phrase(text, it))
}

/// Splits an answer into what it names and what it rules out. "Nothing but X" names X.
pub(super) fn split_exclusion(text: &str) -> (String, String) {
    let text = format!(" {text}");
    let lowercase = text.to_ascii_lowercase();
    let found = EXCLUSIONS.iter().flat_map(|it| lowercase.match_indices(it));
    let found = found.map(|(at, marker)| (&text[..at], marker, &text[at + marker.len()..]));
    let found = found.filter(|(before, marker, after)| rules_out(before, marker, after));
    let Some((before, marker, after)) = found.min_by_key(|it| it.0.len()) else {
        return (text, String::new());
    };
    if words(before).len() == 1 && is_negative(before) && marker != " not " {
        return split_exclusion(after);
    }
    // The answer resumes in "not X but Y" and in "not X, Y".
    let comma = if before.trim().is_empty() {
        ","
    } else {
        ", only "
    };
    let ends = [";", ". ", " but ", " - ", comma].map(|it| after.find(it));
    let (excluded, rest) = after.split_at(ends.into_iter().flatten().min().unwrap_or(after.len()));
    let (named, also_excluded) = split_exclusion(rest);
    (
        format!("{before}{named}"),
        format!("{excluded}, {also_excluded}"),
    )
}

/// Returns whether one of the [`EXCLUSIONS`] rules out the text after it.
fn rules_out(before: &str, marker: &str, after: &str) -> bool {
    let previous = before.rsplit(' ').next().unwrap_or_default();
    let next = after
        .split([' ', ',', ':', ';', '.'])
        .next()
        .unwrap_or_default();
    match marker {
        _ if is_one_of(next, QUALIFIERS) => false,
        " but " => is_one_of(previous.trim_end_matches('s'), WHOLES),
        " not " if previous.ends_with(char::is_alphanumeric) && !is_one_of(previous, "and but") => {
            let is_a_state =
                next.ends_with("ed") || next.ends_with("ble") || is_one_of(next, STATES);
            !is_a_state && !is_one_of(previous, AUXILIARIES)
        }
        _ => true,
    }
}

/// Removes the text in parentheses, unless there is nothing else or they don't match.
pub(super) fn without_remarks(text: &str) -> String {
    let mut depth = 0;
    let outside = String::from_iter(text.chars().filter(|it| {
        depth += i32::from(*it == '(') - i32::from(*it == ')');
        depth <= 0 && *it != ')'
    }));
    if outside.trim().is_empty() || depth != 0 {
        text.into()
    } else {
        outside
    }
}
