use super::Rates;
use counted::problem::{expect, large, run};
use seeded::cases;
use std::collections::BTreeMap;

const UNITS: [&str; 7] = ["a", "b", "c", "d", "e", "ab", "€"];

fn check(equations: &[(&str, &str, f64)]) {
    let rates = run(format_args!("Rates::new({equations:?})"), || {
        Rates::new(equations)
    });
    for a in UNITS {
        // Maps each unit x to a / x.
        let mut known = BTreeMap::new();
        if equations.iter().any(|e| e.0 == a || e.1 == a) {
            known.insert(a, 1.0);
        }
        for &(x, y, r) in equations.iter().cycle().take(7 * equations.len()) {
            if let Some(&v) = known.get(x) {
                known.insert(y, v * r);
            }
            if let Some(&v) = known.get(y) {
                known.insert(x, v / r);
            }
        }
        for b in UNITS {
            expect(
                format_args!("ratio({a:?}, {b:?}) given {equations:?}"),
                known.get(b).copied(),
                || rates.ratio(a, b),
            );
        }
    }
}

#[test]
fn converts_gallons_to_pints() {
    let equations = [("gallon", "quart", 4.0), ("quart", "pint", 2.0)];
    let rates = Rates::new(&equations);
    for (a, b, ratio) in [("gallon", "pint", 8.0), ("pint", "quart", 0.5)] {
        expect(
            format_args!("ratio({a:?}, {b:?}) given {equations:?}"),
            Some(ratio),
            || rates.ratio(a, b),
        );
    }
}

#[test]
fn unknown_units_have_no_ratio() {
    check(&[]);
}

#[test]
fn converts_in_both_directions() {
    check(&[("a", "b", 4.0)]);
    let huge = (1_u128 << 100) as f64;
    check(&[("a", "b", huge), ("b", "c", huge)]);
}

#[test]
fn multiplies_along_a_chain() {
    check(&[("a", "b", 4.0), ("b", "c", 2.0)]);
}

#[test]
fn unrelated_units_have_no_ratio() {
    check(&[("a", "b", 4.0), ("c", "d", 2.0)]);
}

#[test]
fn connects_two_groups() {
    check(&[("a", "b", 4.0), ("c", "d", 2.0), ("a", "c", 16.0)]);
}

#[test]
fn connects_groups_of_different_sizes_through_any_units() {
    let groups = [("a", "b", 4.0), ("c", "d", 2.0), ("d", "e", 8.0)];
    for x in ["a", "b"] {
        for y in ["c", "d", "e"] {
            for link in [(x, y, 32.0), (y, x, 32.0)] {
                check(&[&groups[..], &[link]].concat());
            }
        }
    }
}

#[test]
fn accepts_redundant_equations() {
    check(&[("a", "b", 4.0), ("b", "a", 0.25), ("c", "c", 1.0)]);
}

#[test]
fn random_equations_match_brute_force() {
    cases(100, |rng| {
        let values = rng.vec(7, |rng| f64::from(1 << rng.below(6)));
        check(&rng.vec(rng.size() / 12, |rng| {
            let (a, b) = (rng.below(7), rng.below(7));
            (UNITS[a], UNITS[b], values[a] / values[b])
        }));
    });
}

/// Queries a chain whose equations all point forward or all point backward.
fn check_chain(backward: bool) {
    large("200 queries about a chain of 200 units", move || {
        let names: Vec<String> = (0..200).map(|i| i.to_string()).collect();
        let equations: Vec<(&str, &str, f64)> = (0..199)
            .map(|i| (names[i].as_str(), names[i + 1].as_str(), [2.0, 0.5][i % 2]))
            .map(|(a, b, r)| if backward { (b, a, 1.0 / r) } else { (a, b, r) })
            .collect();
        let rates = Rates::new(&equations);
        for (i, a) in names.iter().enumerate() {
            let b = &names[199 - i];
            expect(
                format_args!("ratio({a:?}, {b:?})"),
                Some([2.0, 0.5][i % 2]),
                || rates.ratio(a, b),
            );
        }
    });
}

#[test]
fn follows_long_chains() {
    check_chain(false);
    check_chain(true);
}

#[test]
fn does_not_try_every_path() {
    large(
        "an equation for every pair of 16 units, and a query about an unrelated unit",
        || {
            let names: Vec<String> = (0..16).map(|i| i.to_string()).collect();
            let mut equations = vec![("x", "y", 2.0)];
            for (i, a) in names.iter().enumerate() {
                for b in &names[..i] {
                    equations.push((a, b, 1.0));
                }
            }

            let rates = Rates::new(&equations);
            expect(format_args!("ratio(\"0\", \"x\")"), None, || {
                rates.ratio("0", "x")
            });
        },
    );
}
