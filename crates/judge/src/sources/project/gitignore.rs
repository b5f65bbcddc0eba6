//! The rules of the `.gitignore` files that apply to a project.
//!
//! Paths are relative to the project, with `/` separators. A directory's path ends with `/`, and
//! the project's own is empty.

use std::collections::BTreeMap;

use backlings_base::encoding::decode_lossy;
use backlings_course::project::config::CONFIG;

use super::pattern::{Pattern, escape};

/// The name of the files that contain the rules.
pub const GITIGNORE: &str = ".gitignore";

/// One line of a `.gitignore` file.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Rule {
    line: String,
    pattern: Pattern,
    is_negated: bool,
    is_anchored: bool,
    only_dirs: bool,
}

impl Rule {
    fn parse(line: &str) -> Option<Self> {
        let trimmed = line.trim_end_matches(' ');
        let backslashes = trimmed.len() - trimmed.trim_end_matches('\\').len();
        // A backslash keeps the space that follows it.
        let line = line.get(..trimmed.len() + backslashes % 2)?;
        if line.is_empty() || line.starts_with('#') {
            return None;
        }
        let text = line.strip_prefix('!').unwrap_or(line);
        let text = text.strip_suffix('/').unwrap_or(text);
        Some(Self {
            line: line.into(),
            pattern: Pattern::new(text.strip_prefix('/').unwrap_or(text))?,
            is_negated: line.starts_with('!'),
            is_anchored: text.contains('/'),
            only_dirs: line.ends_with('/'),
        })
    }
}

/// The rules of a project and of the workspace around it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Rules {
    /// The files above the project, innermost first, each with the path from it to the project.
    outer: Vec<(String, Vec<Rule>)>,
    /// The project's own files, by directory.
    own: BTreeMap<String, Vec<Rule>>,
}

impl Rules {
    /// Adds the next file above the project.
    pub(super) fn add_outer(&mut self, to_project: &str, contents: &[u8]) {
        let mut rules = parse(contents);
        let config = format!("{to_project}{CONFIG}");
        // A rule such as `projects/**` keeps the whole project out of the workspace's repository.
        // It says nothing about which of its files are source code.
        rules.retain(|rule| last_match(std::slice::from_ref(rule), &config).is_none());
        self.outer.push((to_project.into(), rules));
    }

    /// Appends to the rules of one of the project's directories.
    pub fn add(&mut self, dir: &str, contents: &[u8]) {
        self.own
            .entry(dir.into())
            .or_default()
            .extend(parse(contents));
    }

    /// Removes the rules of one of the project's directories.
    pub fn remove(&mut self, dir: &str) {
        self.own.remove(dir);
    }

    /// Returns whether `path` or one of the directories above it is ignored.
    pub fn ignores(&self, path: &str) -> bool {
        parents(path).chain([path]).any(|path| self.matches(path))
    }

    /// Like [`Self::ignores`], for a path whose directory is known not to be ignored.
    pub(super) fn matches(&self, path: &str) -> bool {
        let rule = self.deciding_rule(path);
        rule.is_some_and(|rule| !rule.is_negated) && ![CONFIG, GITIGNORE].contains(&path)
    }

    /// Returns whether a `!` rule includes `path`.
    pub fn includes(&self, path: &str) -> bool {
        self.deciding_rule(path).is_some_and(|rule| rule.is_negated)
    }

    /// Like [`Self::includes`], but a rule that matches every name, such as `!*/` or `!src/**`,
    /// doesn't count.
    pub(super) fn includes_by_name(&self, path: &str) -> bool {
        self.deciding_rule(path).is_some_and(|rule| {
            let name = rule.line.trim_end_matches('/').rsplit('/').next();
            rule.is_negated && name.is_some_and(|it| it.contains(char::is_alphanumeric))
        })
    }

    fn deciding_rule(&self, path: &str) -> Option<&Rule> {
        self.own_match(path).map(|(_, rule)| rule).or_else(|| {
            let mut outer = self.outer.iter();
            outer.find_map(|(prefix, rules)| last_match(rules, &format!("{prefix}{path}")))
        })
    }

    /// Returns the project's rule that ignores `path`, as a line for the file in `dir`.
    pub fn line_for(&self, path: &str, dir: &str) -> Option<String> {
        let (from, rule) = self.own_match(path).filter(|(_, rule)| !rule.is_negated)?;
        let below = escape(from.strip_prefix(dir)?);
        let line = &rule.line;
        Some(if below.is_empty() {
            line.clone()
        } else if rule.is_anchored {
            format!("/{below}{}", line.trim_start_matches('/'))
        } else {
            format!("/{below}**/{line}")
        })
    }

    fn own_match(&self, path: &str) -> Option<(&str, &Rule)> {
        // A directory sorts after its parents, so the innermost file comes first.
        self.own.iter().rev().find_map(|(dir, rules)| {
            let inner = path.strip_prefix(dir).filter(|inner| !inner.is_empty())?;
            Some((dir.as_str(), last_match(rules, inner)?))
        })
    }
}

/// Returns the line that ignores only `path`.
pub fn exact_line(path: &str) -> String {
    format!("/{}", escape(path))
}

/// Returns the directories between the project and `path`, outermost first.
pub fn parents(path: &str) -> impl DoubleEndedIterator<Item = &str> {
    let slashes = path.trim_end_matches('/').match_indices('/');
    slashes.map(|(index, _)| &path[..=index])
}

fn parse(contents: &[u8]) -> Vec<Rule> {
    decode_lossy(contents)
        .lines()
        .filter_map(Rule::parse)
        .collect()
}

fn last_match<'r>(rules: &'r [Rule], path: &str) -> Option<&'r Rule> {
    let is_dir = path.ends_with('/');
    let path = path.trim_end_matches('/');
    let name = path.rsplit('/').next()?;
    rules.iter().rfind(|rule| {
        let subject = if rule.is_anchored { path } else { name };
        (is_dir || !rule.only_dirs) && rule.pattern.matches(subject)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The expected results are those of `git check-ignore`.
    #[test]
    fn bracket_expressions_match_as_in_git() {
        for (line, ignored, kept) in [
            ("secret[[:punct:]]key", "secret.key", "secretskey"),
            ("a[[:punct:]]", "a]", "a1"),
            ("a[[:graph:]]", "a~", "a "),
            ("a[[:print:]]", "a ", "a\t"),
            ("a[[:cntrl:]]", "a\t", "a "),
            ("a[![:punct:]]", "ab", "a!"),
            ("[^/]*.key", "a.key", "b/a.key"),
            ("a[A-\\]]", "a]", "a^"),
            ("a[]-a]", "a_", "ab"),
            ("a[[:x]", "a:", "ab"),
            ("a\\/b", "a/b", "ab"),
        ] {
            let mut rules = Rules::default();
            rules.add("", line.as_bytes());
            assert!(rules.ignores(ignored), "{line}");
            assert!(!rules.ignores(kept), "{line}");
        }
    }
}
