//! Name validation and "did you mean" suggestions.

use backlings_base::exit::UsageError;

/// No name, title or term has this many bytes, so longer input isn't compared with any of them.
pub(crate) const MAX_SEARCH_BYTES: usize = 200;

/// Returns whether `name` is valid for an exercise, topic or group: `[a-z][a-z0-9_]*`, at most 48
/// characters.
pub fn is_name(name: &str) -> bool {
    name.len() <= 48
        && name.starts_with(|first: char| first.is_ascii_lowercase())
        && name
            .chars()
            .all(|each| each.is_ascii_lowercase() || each.is_ascii_digit() || each == '_')
}

/// Returns whether `name` is a plain file name, without a directory or a leading dot.
pub(crate) fn is_file_name(name: &str) -> bool {
    !name.is_empty()
        && !name.starts_with('.')
        && name
            .chars()
            .all(|each| each.is_ascii_alphanumeric() || "._-".contains(each))
}

/// Returns the known name that is most similar to the input, if any is close enough.
pub fn did_you_mean<'a>(input: &str, known: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    const MIN_SIMILARITY: f64 = 0.75;
    if input.len() > MAX_SEARCH_BYTES {
        return None;
    }

    known
        .into_iter()
        .map(|name| {
            let similarity = strsim::jaro_winkler(input, name);
            let contains = input.len() >= 3 && name.contains(input);
            let floor = if contains { MIN_SIMILARITY } else { 0.0 };
            (similarity.max(floor), name)
        })
        .filter(|(similarity, _)| *similarity >= MIN_SIMILARITY)
        .max_by(|one, two| one.0.total_cmp(&two.0))
        .map(|(_, name)| name)
}

/// Returns `did you mean "…"?` if a known name is close enough.
pub fn suggestion<'a>(input: &str, known: impl IntoIterator<Item = &'a str>) -> Option<String> {
    did_you_mean(input, known).map(|name| format!("did you mean \"{name}\"?"))
}

/// Returns `; did you mean "…"?`, or an empty string if there is no suggestion.
pub fn hint<'a>(input: &str, known: impl IntoIterator<Item = &'a str>) -> String {
    suggestion(input, known).map_or_else(String::new, |it| format!("; {it}"))
}

/// Returns an error for an unknown name that suggests a close match or lists the valid names.
pub fn unknown<'a>(what: &str, name: &str, known: impl IntoIterator<Item = &'a str>) -> UsageError {
    let known: Vec<&str> = known.into_iter().collect();
    let help = suggestion(name, known.iter().copied());
    let help = help.unwrap_or_else(|| format!("choose one of: {}", known.join(", ")));
    UsageError(format!("unknown {what} \"{name}\"; {help}"))
}

/// Describes a reference to something that the course doesn't have.
pub(crate) fn dangling(place: &str, what: &str, name: &str) -> String {
    format!("{place} refers to the {what} \"{name}\", which does not exist")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_must_be_lowercase_identifiers() {
        for good in ["two_sum", "a", "lru_cache_o1"] {
            assert!(is_name(good), "{good}");
        }
        for bad in [
            "",
            "Two",
            "1st",
            "two-sum",
            "../etc",
            "a b",
            "ä",
            &"a".repeat(49),
        ] {
            assert!(!is_name(bad), "{bad}");
        }
    }

    #[test]
    fn file_names_must_not_contain_a_directory() {
        for good in ["two_sum.rs", "Dockerfile", "main-2.tf"] {
            assert!(is_file_name(good), "{good}");
        }
        for bad in ["", ".hidden", "../x", "a/b", "a\\b", ".."] {
            assert!(!is_file_name(bad), "{bad}");
        }
    }

    #[test]
    fn closest_name_is_suggested() {
        let known = ["two_sum", "kadane", "lru_cache_o1"];
        assert_eq!(did_you_mean("two_sun", known), Some("two_sum"));
        assert_eq!(did_you_mean("lru", known), Some("lru_cache_o1"));
        assert_eq!(did_you_mean("cache", known), Some("lru_cache_o1"));
        assert_eq!(did_you_mean("zzz", known), None);
        assert_eq!(did_you_mean("", known), None);
    }

    #[test]
    fn very_long_input_is_not_compared_with_any_name() {
        let known = std::iter::from_fn(|| panic!("a name was read"));
        assert_eq!(did_you_mean(&"a".repeat(10_000), known), None);
    }
}
