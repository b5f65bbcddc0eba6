use super::generate_parentheses;
use counted::problem::{equal, expect, large};
use std::ops::ControlFlow;

#[test]
fn solves_the_example() {
    expect(
        format_args!("generate_parentheses(2)"),
        vec!["(())".to_string(), "()()".to_string()],
        || sorted(2),
    );
}

#[test]
fn zero_pairs_give_the_empty_string() {
    check(0);
}

#[test]
fn lists_each_string_once() {
    for pairs in 1..=7 {
        check(pairs);
    }
}

#[test]
fn does_not_filter_all_strings() {
    large("the number of strings with 11 pairs", || {
        equal(generate_parentheses.results(11).len(), 58_786)
    });
}

fn check(pairs: usize) {
    expect(
        format_args!("generate_parentheses({pairs})"),
        brute_force(pairs),
        || sorted(pairs),
    );
}

fn sorted(pairs: usize) -> Vec<String> {
    let mut all = generate_parentheses.results(pairs);
    all.sort();
    all
}

fn brute_force(pairs: usize) -> Vec<String> {
    let len = 2 * pairs;
    let balanced = |mask: &u32| {
        mask.count_ones() as usize == pairs
            && (0..len).all(|i| 2 * (mask >> i).count_ones() as usize <= len - i)
    };
    let spell = |mask: u32| {
        (0..len)
            .rev()
            .map(|i| if mask >> i & 1 == 0 { '(' } else { ')' })
            .collect()
    };
    (0..1 << len).filter(balanced).map(spell).collect()
}

/// Lets the tests call a function that either returns its results or passes them to a callback.
trait Answer<Form> {
    fn results(self, pairs: usize) -> Vec<String>;
}

struct Returns;
struct Visits;

impl<F: Fn(usize) -> Vec<String>> Answer<Returns> for F {
    fn results(self, pairs: usize) -> Vec<String> {
        self(pairs)
    }
}

impl<F> Answer<Visits> for F
where
    F: Fn(usize, &mut dyn FnMut(&str) -> ControlFlow<()>) -> ControlFlow<()>,
{
    fn results(self, pairs: usize) -> Vec<String> {
        let mut all = Vec::new();
        let _ = self(pairs, &mut |result| {
            all.push(result.to_owned());
            ControlFlow::Continue(())
        });
        all
    }
}
