//! Detects tests that depend on the learner's imports.
//!
//! `use super::*` also brings in whatever the learner's file imports. A different solution may not
//! need those imports, and removing one must not break the tests.

use std::collections::BTreeSet;

use backlings_judge::rust_source::is_punct;
use proc_macro2::{Ident, TokenStream, TokenTree};

/// Returns the standard library names that the tests use but only the learner's file imports, in
/// sorted order.
pub(crate) fn borrowed(learner: &str, tests: &str) -> Vec<String> {
    let learner = Names::of(learner);
    let tests = Names::of(tests);

    learner
        .from_std
        .intersection(&tests.used)
        .filter(|name| !tests.imported.contains(*name))
        .cloned()
        .collect()
}

#[derive(Default)]
struct Names {
    imported: BTreeSet<String>,
    /// Those of the imports that come from the standard library.
    from_std: BTreeSet<String>,
    /// The identifiers that must be in scope, because they don't follow a `.` or `::`.
    used: BTreeSet<String>,
}

impl Names {
    fn of(source: &str) -> Self {
        let mut names = Self::default();
        names.visit(source.parse().unwrap_or_default());
        names
    }

    /// Records the imports in `stream` and the unqualified names that it uses, at any depth.
    fn visit(&mut self, stream: TokenStream) {
        let tokens: Vec<TokenTree> = stream.into_iter().collect();
        for (index, token) in tokens.iter().enumerate() {
            let preceding = &tokens[..index];
            let is_attribute = matches!(preceding, [.., last] if is_punct(last, '#'));
            let is_member = matches!(preceding, [.., last] if is_punct(last, '.'));
            let is_path_segment =
                matches!(preceding, [.., one, two] if is_punct(one, ':') && is_punct(two, ':'));
            let is_qualified = is_member || is_path_segment;
            let following = &tokens[index + 1..];

            match token {
                // Skip attributes. The names in `#[derive(…)]` are macros that are always in scope.
                TokenTree::Group(group) if !is_attribute => self.visit(group.stream()),
                TokenTree::Ident(word) if word == "use" && !following.is_empty() => {
                    self.add_import(word, following)
                }
                TokenTree::Ident(word) if !is_qualified => {
                    self.used.insert(word.to_string());
                }
                _ => {}
            }
        }
    }

    /// Records the names that a `use` imports. `rest` starts after the keyword, and isn't empty.
    fn add_import(&mut self, keyword: &Ident, rest: &[TokenTree]) {
        let path = rest
            .split(|token| is_punct(token, ';'))
            .next()
            .unwrap_or(rest);
        let names = leaves(path, keyword);

        if ["std", "core", "alloc"].contains(&rest[0].to_string().as_str()) {
            self.from_std.extend(names.clone());
        }
        self.imported.extend(names);
    }
}

/// Returns the names that the path of a `use` brings into scope. `parent` is what `self` means.
fn leaves(path: &[TokenTree], parent: &Ident) -> Vec<String> {
    match path {
        [.., TokenTree::Ident(name)] if name == "self" => vec![parent.to_string()],
        [.., TokenTree::Ident(name)] if name != "_" => vec![name.to_string()],
        [before @ .., TokenTree::Group(list)] => {
            let parent = match before {
                [.., TokenTree::Ident(module), _, _] => module,
                _ => parent,
            };
            let list: Vec<TokenTree> = list.stream().into_iter().collect();
            list.split(|token| is_punct(token, ','))
                .flat_map(|item| leaves(item, parent))
                .collect()
        }
        _ => Vec::new(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reports_names_that_only_the_learner_imports() {
        let learner = "use std::cmp::Ordering;\nuse std::collections::{HashMap, hash_map::Entry as Place, BTreeMap};\nuse std::io::{self, Read};\nuse counted::Probe;\n";
        let borrowed = |tests: &str| borrowed(learner, tests);
        assert_eq!(
            borrowed("fn f(a: Ordering, m: HashMap<Probe, io::Error>, p: Place) {}"),
            ["HashMap", "Ordering", "Place", "io"]
        );
        assert!(borrowed("use std::cmp::Ordering;\nfn f(a: Ordering) {}").is_empty());
        assert!(borrowed("use std::collections::{\n    BTreeMap,\n    HashMap,\n};\nfn f(a: HashMap<u8, BTreeMap<u8, u8>>) {}").is_empty());
        assert!(borrowed("fn f(a: std::cmp::Ordering) {} // Ordering").is_empty());
        assert!(borrowed("fn f() { panic!(\"an \\\" Ordering\"); x.io(); }").is_empty());
        assert!(borrowed("#[derive(Ordering)]\nstruct S;").is_empty());
        assert_eq!(borrowed("fn f() { Ordering::Less }"), ["Ordering"]);
    }
}
