//! The rules of the `.gitignore` files that apply to a project.
//!
//! Paths are relative to the project, with `/` separators. A directory's path ends with `/`, and
//! the project's own is empty.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};

use backlings_base::encoding::decode_lossy;
use backlings_base::logging::LogError as _;
use backlings_base::sync::lock;
use backlings_course::project::config::CONFIG;
use ignore::gitignore::{Gitignore, GitignoreBuilder, Glob};

/// The name of the files that contain the rules.
pub const GITIGNORE: &str = ".gitignore";

/// The rules of one `.gitignore` file.
#[derive(Clone, Debug)]
struct RuleFile {
    text: String,
    matcher: Arc<Gitignore>,
}

impl RuleFile {
    fn parse(contents: &[u8]) -> Self {
        // Braces are ordinary characters in Git, but alternatives in `ignore`.
        let text = decode_lossy(contents)
            .replace(r"\{", "{")
            .replace(r"\}", "}");
        Self::new(text.replace('{', r"\{").replace('}', r"\}"))
    }

    fn new(text: String) -> Self {
        // Every save lists the project again, and compiling the rules takes longer than the listing.
        static COMPILED: Mutex<BTreeMap<String, Arc<Gitignore>>> = Mutex::new(BTreeMap::new());

        let mut compiled = lock(&COMPILED);
        let entry = compiled.entry(text.clone());
        let matcher = Arc::clone(entry.or_insert_with(|| Arc::new(compile(&text))));
        Self { text, matcher }
    }

    /// Removes the rules that match `path`.
    fn without_rules_for(self, path: &str) -> Self {
        if self.last_match(path).is_none() {
            return self;
        }

        let is_kept = |line: &&str| Self::new((*line).into()).last_match(path).is_none();
        Self::new(self.text.split_inclusive('\n').filter(is_kept).collect())
    }

    fn last_match(&self, path: &str) -> Option<&Glob> {
        let is_dir = path.ends_with('/');
        let found = self.matcher.matched(path.trim_end_matches('/'), is_dir);
        found.inner().copied()
    }
}

fn compile(text: &str) -> Gitignore {
    let mut builder = GitignoreBuilder::new(".");
    // As in Git, a malformed pattern matches nothing.
    builder.allow_unclosed_class(false);
    for line in text.lines().filter(|line| !line.contains("//")) {
        builder
            .add_line(None, line)
            .log_error("reading a gitignore rule");
    }

    let matcher = builder.build().log_error("compiling gitignore rules");
    matcher.unwrap_or_else(Gitignore::empty)
}

impl PartialEq for RuleFile {
    fn eq(&self, other: &Self) -> bool {
        self.text == other.text
    }
}

/// The rules of a project and of the workspace around it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Rules {
    /// The files above the project, innermost first, each with the path from it to the project.
    outer: Vec<(String, RuleFile)>,
    /// The project's own files, by directory. Later ones take precedence.
    own: BTreeMap<String, Vec<RuleFile>>,
}

impl Rules {
    /// Adds the next file above the project.
    pub(super) fn add_outer(&mut self, to_project: &str, contents: &[u8]) {
        self.push_outer(to_project, RuleFile::parse(contents));
    }

    /// Adds the files of a `repository` that apply to the project, whose path in it is `dir`.
    pub fn add_enclosing(&mut self, repository: &Self, dir: &str) {
        for (above, files) in repository.own.iter().rev() {
            if let Some(to_project) = dir.strip_prefix(above) {
                for file in files.iter().rev() {
                    self.push_outer(to_project, file.clone());
                }
            }
        }
    }

    fn push_outer(&mut self, to_project: &str, file: RuleFile) {
        let config = format!("{to_project}{CONFIG}");
        // A rule such as `projects/**` keeps the whole project out of the workspace's repository.
        // It says nothing about which of its files are source code.
        let file = file.without_rules_for(&config);
        self.outer.push((to_project.into(), file));
    }

    /// Appends to the rules of one of the project's directories.
    pub fn add(&mut self, dir: &str, contents: &[u8]) {
        self.own
            .entry(dir.into())
            .or_default()
            .push(RuleFile::parse(contents));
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
        rule.is_some_and(|rule| !rule.is_whitelist()) && ![CONFIG, GITIGNORE].contains(&path)
    }

    /// Returns whether a `!` rule includes `path`.
    pub(super) fn includes(&self, path: &str) -> bool {
        self.deciding_rule(path).is_some_and(Glob::is_whitelist)
    }

    /// Like [`Self::includes`], but a rule that matches every name, such as `!*/` or `!src/**`,
    /// doesn't count.
    pub(super) fn includes_by_name(&self, path: &str) -> bool {
        self.deciding_rule(path).is_some_and(|rule| {
            let name = rule.original().trim_end_matches('/').rsplit('/').next();
            rule.is_whitelist() && name.is_some_and(|it| it.contains(char::is_alphanumeric))
        })
    }

    fn deciding_rule(&self, path: &str) -> Option<&Glob> {
        self.own_match(path).map(|(_, rule)| rule).or_else(|| {
            let mut outer = self.outer.iter();
            outer.find_map(|(prefix, file)| file.last_match(&format!("{prefix}{path}")))
        })
    }

    /// Returns the project's rule that ignores `path`, as a line for the file in `dir`.
    pub fn line_for(&self, path: &str, dir: &str) -> Option<String> {
        let (from, rule) = self
            .own_match(path)
            .filter(|(_, rule)| !rule.is_whitelist())?;
        let below = escape(from.strip_prefix(dir)?);
        let line = rule.original();
        let is_anchored = line.trim_end_matches('/').contains('/');
        Some(if below.is_empty() {
            line.into()
        } else if is_anchored {
            format!("/{below}{}", line.trim_start_matches('/'))
        } else {
            format!("/{below}**/{line}")
        })
    }

    fn own_match(&self, path: &str) -> Option<(&str, &Glob)> {
        // A directory sorts after its parents, so the innermost file comes first.
        self.own.iter().rev().find_map(|(dir, files)| {
            let inner = path.strip_prefix(dir).filter(|inner| !inner.is_empty())?;
            let rule = files.iter().rev().find_map(|it| it.last_match(inner))?;
            Some((dir.as_str(), rule))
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

/// Returns a pattern for a literal path.
fn escape(path: &str) -> String {
    let escaped = path.chars().map(|next| match next {
        '*' | '?' | '[' | '\\' | ' ' => format!("\\{next}"),
        '\n' | '\r' => "?".into(),
        _ => next.into(),
    });
    escaped.collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The expected results are those of `git check-ignore`.
    #[test]
    fn unusual_patterns_match_as_in_git() {
        for (line, ignored, kept) in [
            ("secret[[:punct:]]key", "secret.key", "secretskey"),
            ("a[[:punct:]]", "a]", "a1"),
            ("a[[:graph:]]", "a~", "a "),
            ("a[[:print:]]", "a ", "a\t"),
            ("a[[:cntrl:]]", "a\t", "a "),
            ("a[![:punct:]]", "ab", "a!"),
            ("[^/]*.key", "a.key", "b/a.key"),
            ("*.{js,css}", "a.{js,css}", "a.js"),
            ("\\{a}", "{a}", "a"),
            ("a[\nb", "b", "a["),
            ("/**//\nb", "b", "a/c"),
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
