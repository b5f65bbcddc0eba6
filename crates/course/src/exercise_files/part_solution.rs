//! Cuts one part out of an exercise's solution, if the parts are separate files, queries or functions.

use std::collections::BTreeSet;

use backlings_base::text::is_word_break;

use crate::exercise::hint_steps::numbered_steps;
use crate::languages::definitions::{self, Definition};
use crate::{Course, CourseError, Exercise, File, Part, problem_text, steps};

impl Course {
    /// Returns the solution's code for one part, without the problem statement: the file that the part is
    /// named after, or else the definitions that have its steps. Returns no files if it has neither.
    pub fn solution_of_part(
        &self,
        exercise: &Exercise,
        part: &Part,
    ) -> Result<Vec<File>, CourseError> {
        let own_steps = part.own_steps();
        if own_steps.is_empty() && !exercise.files.contains(&part.title) {
            return Ok(Vec::new());
        }

        let stubs = self.stub(exercise)?;
        let mut files = Vec::new();
        for file in self.changed_by_solution(exercise)? {
            let solution = without_statement(&file);
            if file.name == part.title {
                return Ok(vec![File::new(file.name, solution)]);
            }

            let stub = stubs.iter().find(|stub| stub.name == file.name);
            let stub = stub.map(without_statement).unwrap_or_default();
            let all_steps = steps::in_file(exercise, &file.name, &stub);
            match code_of_steps(&stub, &solution, &all_steps, &own_steps) {
                Some(code) if code.trim().is_empty() => {}
                Some(code) => files.push(File::new(file.name, code)),
                None => return Ok(Vec::new()),
            }
        }
        Ok(files)
    }
}

impl Part {
    /// Returns the numbers of the stub's steps that the part consists of, if they are known.
    pub fn own_steps(&self) -> BTreeSet<u32> {
        if self.steps.is_empty() {
            return numbered_steps(&self.title);
        }
        self.steps.clone()
    }
}

fn without_statement(file: &File) -> String {
    let text = file.text();
    let statement_end = problem_text::header(&file.name, &text).len();
    text[statement_end..].trim_start().into()
}

/// Returns the solution's definitions for `own_steps`, and what it has added or changed for their use.
/// Returns `None` if one of those steps isn't in a definition that the solution has too.
fn code_of_steps(
    stub: &str,
    solution: &str,
    all_steps: &[steps::Step],
    own_steps: &BTreeSet<u32>,
) -> Option<String> {
    let stub_lines: Vec<&str> = stub.lines().collect();
    let stub_definitions = definitions::find(&stub_lines);
    let lines: Vec<&str> = solution.lines().collect();
    let definitions = definitions::find(&lines);

    let mut selected = Vec::new();
    let mut with_steps = Vec::new();
    for steps::Step { line, step } in all_steps {
        let in_stub = stub_definitions
            .iter()
            .find(|it| it.lines.contains(&(line - 1)));
        let index =
            in_stub.and_then(|stub| definitions.iter().position(|it| is_same_item(it, stub)));
        with_steps.extend(index);
        if step
            .as_ref()
            .is_some_and(|(number, _)| own_steps.contains(number))
        {
            selected.push(index?);
        }
    }

    let is_provided = |definition: &Definition<'_>| {
        let mut originals = stub_definitions
            .iter()
            .filter(|it| is_same_item(it, definition));
        let solved = normalized(&code(&lines, definition));
        originals.any(|original| normalized(&code(&stub_lines, original)) == solved)
    };
    let helpers: Vec<usize> = (0..definitions.len())
        .filter(|index| !with_steps.contains(index) && !is_provided(&definitions[*index]))
        .collect();

    add_dependencies(&lines, &definitions, &helpers, &mut selected);
    Some(definitions::excerpt(&lines, &definitions, &selected))
}

fn is_same_item(one: &Definition<'_>, other: &Definition<'_>) -> bool {
    one.name == other.name && one.owner == other.owner && one.implements == other.implements
}

/// Returns a definition's lines, apart from comments and the end of a block.
fn code<'s>(lines: &[&'s str], definition: &Definition<'_>) -> Vec<&'s str> {
    let mut code = lines[definition.lines.clone()].to_vec();
    code.retain(|line| {
        let text = line.trim_start();
        !["", "}"].contains(line) && !text.starts_with("//") && !text.starts_with("# ")
    });
    code
}

/// Removes the layout, and the bounds that a stub only has so that learners can print its values.
fn normalized(code: &[&str]) -> String {
    let text = code.concat().replace([' ', ','], "");
    text.replace("+std::fmt::Debug", "")
        .replace(":std::fmt::Debug", "")
}

/// Adds the blocks around the `selected` definitions, and the `helpers` that they use, even indirectly.
fn add_dependencies(
    lines: &[&str],
    definitions: &[Definition<'_>],
    helpers: &[usize],
    selected: &mut Vec<usize>,
) {
    let mut next = 0;
    while let Some(&index) = selected.get(next) {
        let user = &definitions[index];
        let code = code(lines, user);
        let words: BTreeSet<&str> = code.iter().flat_map(|it| it.split(is_word_break)).collect();

        let used = helpers.iter().copied().filter(|&helper| {
            let name = name_in_use(&definitions[helper]);
            name.is_none_or(|name| words.contains(name))
        });
        for dependency in used.chain(user.parent) {
            if !selected.contains(&dependency) {
                selected.push(dependency);
            }
        }
        next += 1;
    }
}

/// Returns the name that shows that code needs a definition. Trait methods, Python's special methods and
/// the methods of Go's interfaces are called implicitly, so they come with their type.
fn name_in_use<'s>(definition: &Definition<'s>) -> Option<&'s str> {
    let name = definition.name?;
    let is_implicit = definition.implements.is_some()
        || name.starts_with("__")
        || name.starts_with(char::is_uppercase);
    match definition.owner {
        Some(owner) if is_implicit => Some(owner),
        _ => Some(name),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn code_of(step: u32, stub: &str, solution: &str) -> Option<String> {
        code_of_steps(stub, solution, &steps::todo_lines(stub), &[step].into())
    }

    #[test]
    fn a_rust_method_comes_with_its_block_and_its_new_helpers() {
        let stub = "fn given() {}\n\nimpl<K: Ord + std::fmt::Debug> Tree<K> {\n    pub fn get() {\n        // TODO step 1: a\n    }\n\n    \
            pub fn put() {\n        // TODO step 2: b\n    }\n}\n";
        let get = "impl<K: Ord> Tree<K> {\n    /// Gets.\n    pub fn get() {\n        find(given())\n    }\n";
        let solution = format!(
            "fn given() {{}}\n\n{get}\n    pub fn put() {{\n        grow()\n    }}\n}}\n\nfn grow() {{}}\n\nfn find() {{}}\n"
        );
        assert_eq!(
            code_of(1, stub, &solution).unwrap(),
            format!("{get}}}\n\nfn find() {{}}\n")
        );
    }

    #[test]
    fn a_python_method_comes_with_a_changed_constructor() {
        let stub = "class A:\n    def get(self):\n        # TODO step 1: a\n\nclass B:\n    def get(self):\n        # TODO step 2: b\n";
        let second = "class B:\n    def __init__(self):\n        pass\n\n    def get(self):\n        return 2\n";
        let solution = format!("class A:\n    def get(self):\n        return 1\n\n{second}");
        assert_eq!(code_of(2, stub, &solution).unwrap(), second);
    }

    #[test]
    fn go_methods_differ_by_their_receivers() {
        let stub = "func (a *A) Get() {\n\t// TODO step 1: a\n}\n\nfunc (b *B) Get() {\n\t// TODO step 2: b\n}\n";
        let solution = "func (a *A) Get() { one() }\n\nfunc (b *B) Get() { two() }\n";
        assert_eq!(
            code_of(2, stub, solution).unwrap(),
            "func (b *B) Get() { two() }\n"
        );
    }

    #[test]
    fn a_query_ends_at_the_next_name() {
        let stub = "-- name: a\n-- TODO step 1: a\n\n-- name: b\n-- TODO step 2: b\n";
        let solution = "-- name: a\nSELECT b\nWHERE x = 1;\n\n-- name: b\nSELECT 2;\n";
        assert_eq!(
            code_of(1, stub, solution).unwrap(),
            "-- name: a\nSELECT b\nWHERE x = 1;\n"
        );
    }

    #[test]
    fn a_step_outside_of_any_definition_has_no_code_of_its_own() {
        assert_eq!(
            code_of(1, "paths:\n  # TODO step 1: a\n", "paths:\n  /a: {}\n"),
            None
        );
    }
}
