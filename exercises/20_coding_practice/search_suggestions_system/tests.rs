use super::Catalog;
use counted::growth::{LOG_N_PER_CALL, grows};
use counted::problem::{equal, expect, run, same_items};
use seeded::cases;
use std::collections::BTreeSet;

#[test]
fn handles_empty_catalog_and_empty_text() {
    check(&[], "ab");
    check(&["pen"], "");
}

#[test]
fn suggests_at_most_three_products() {
    check(&["pan", "peg", "pen", "pencil"], "pen");
}

#[test]
fn suggests_in_sorted_order() {
    check(&["pen", "pan", "pencil", "peg"], "pe");
    check(&["pen", "pan", "pencil", "peg"], "pet");
}

#[test]
fn counts_duplicates_once() {
    check(&["pen", "pen", "pet", "pet"], "p");
}

#[test]
fn suggests_nothing_after_a_mismatch() {
    check(&["pen", "pot"], "pan");
    check(&["pen"], "pens");
}

#[test]
fn treats_each_char_as_a_keystroke() {
    check(&["thème", "théière"], "thé");
    check(&["a🍵", "a\u{10ffff}z", "b"], "a🍵");
}

#[test]
fn is_case_sensitive() {
    check(&["pen", "Pen", "pZ", "pa"], "pe");
    check(&["pen", "Pen"], "Pe");
}

#[test]
fn random_catalogs_match_brute_force() {
    let words = strings(3, "abé");
    cases(200, |rng| {
        check(
            &rng.vec(rng.size() / 8, |rng| rng.pick(&words).as_str()),
            rng.pick(&words).as_str(),
        )
    });
}

#[test]
fn does_not_scan_the_catalog() {
    grows(LOG_N_PER_CALL, 128, 20_000, "products", |trial| {
        let names = Vec::from_iter((0..trial.size).map(|i| format!("sku{i:05}")));
        let products = Vec::from_iter(names.iter().rev().cloned());

        trial.time("many requests for the last few products", || {
            let catalog = Catalog::new(products);
            for name in names.iter().rev().take(16).cycle().take(trial.size / 5) {
                let lists = catalog.suggest(name);
                equal(lists.len(), 8);
                same_items(&lists[0], &["sku00000", "sku00001", "sku00002"]);
                same_items(&lists[7], &[name.as_str()]);
            }
        });
    });
}

#[test]
fn stops_after_the_last_match() {
    grows(LOG_N_PER_CALL, 128, 20_000, "products", |trial| {
        let mut products = Vec::from_iter((1..trial.size).map(|i| format!("sku{i:05}")));
        products.push("accessories".to_string());

        trial.time("many requests that match only the first product", || {
            let catalog = Catalog::new(products);
            for _ in 0..trial.size / 10 {
                equal(
                    catalog.suggest("accessories"),
                    vec![vec!["accessories"]; 11],
                );
            }
        });
    });
}

#[test]
fn does_not_scan_duplicates() {
    grows(LOG_N_PER_CALL, 128, 20_000, "products", |trial| {
        let mut products = vec!["pen".to_string(); trial.size];
        products.push("pencil".to_string());

        trial.time(
            "many requests to a catalog that lists pen again and again",
            || {
                let catalog = Catalog::new(products);
                for _ in 0..trial.size / 5 {
                    equal(catalog.suggest("pen"), vec![vec!["pen", "pencil"]; 3]);
                }
            },
        );
    });
}

/// Returns all strings of up to `max_len` of these characters, shortest first.
fn strings(max_len: u32, alphabet: &str) -> Vec<String> {
    let letters: Vec<char> = alphabet.chars().collect();
    let base = letters.len();
    let mut all = Vec::new();
    for len in 0..=max_len {
        for code in 0..base.pow(len) {
            all.push(
                (0..len)
                    .map(|i| letters[code / base.pow(i) % base])
                    .collect(),
            );
        }
    }
    all
}

fn check(products: &[&str], typed: &str) {
    let sorted = BTreeSet::from_iter(products.iter().copied());
    let expected: Vec<Vec<&str>> = (1..=typed.len())
        .filter_map(|end| typed.get(..end))
        .map(|prefix| {
            sorted
                .iter()
                .copied()
                .filter(|p| p.starts_with(prefix))
                .take(3)
                .collect()
        })
        .collect();
    let catalog = run(format_args!("Catalog::new({products:?})"), || {
        Catalog::new(products.iter().map(|p| p.to_string()).collect())
    });
    expect(
        format_args!("suggest({typed:?}) with {products:?}"),
        expected,
        || catalog.suggest(typed),
    );
}
