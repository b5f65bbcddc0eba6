//! Reads the words of a handover's values.

/// What can introduce something that an answer rules out.
const EXCLUSIONS: [&str; 9] = [
    " but not ",
    " except ",
    " excluding ",
    " apart from ",
    " other than ",
    " besides ",
    " rather than ",
    " instead of ",
    " not ",
];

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

/// Splits an answer into what it names and what it rules out. "Nothing but X" names X.
pub(super) fn split_exclusion(text: &str) -> (String, String) {
    let text = format!(" {text}");
    let lowercase = text.to_ascii_lowercase();
    let markers = EXCLUSIONS.iter().chain(&[" but "]);
    let found = markers.flat_map(|it| lowercase.match_indices(it));
    let found = found.filter(|&(at, marker)| {
        let (before, after) = (&lowercase[..at], &lowercase[at + marker.len()..]);
        match marker {
            " but " => ["thing", "one", "all", "pods", "routes"]
                .iter()
                .any(|it| before.ends_with(it)),
            // "Logins are not working" rules nothing out.
            " not " => {
                let follows_verb = [
                    " is", " are", " was", " were", " do", " does", " can", " did",
                ];
                let next = after.split([' ', ',']).next().unwrap_or_default();
                !follows_verb.iter().any(|it| before.ends_with(it))
                    && !["working", "loading", "responding", "only", "just", "all"].contains(&next)
            }
            _ => true,
        }
    });
    let Some((at, marker)) = found.min_by_key(|(at, _)| *at) else {
        return (text, String::new());
    };
    let (named, excluded) = (&text[..at], &text[at + marker.len()..]);
    if words(named).len() == 1 && is_negative(named) && !marker.ends_with("not ") {
        return (excluded.into(), String::new());
    }
    (named.into(), excluded.into())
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
