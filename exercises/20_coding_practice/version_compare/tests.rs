use super::compare_versions;
use counted::expect;
use counted::growth::{LINEAR, grows};
use counted::problem::equal;
use std::cmp::Ordering::{self, Equal, Greater, Less};

#[track_caller]
fn check(a: &str, b: &str, expected: Option<Ordering>) {
    let show = |text: &str| match text.len() {
        0..100 => format!("{text:?}"),
        len => format!("{:?}... of {len} bytes", &text[..20]),
    };
    let (first, second) = (show(a), show(b));
    expect!(
        compare_versions(a, b),
        expected,
        "compare_versions({first}, {second})"
    );
    expect!(
        compare_versions(b, a),
        expected.map(Ordering::reverse),
        "compare_versions({second}, {first})"
    );
}

#[test]
fn first_differing_component_decides() {
    check("1.2", "1.3", Some(Less));
    check("2.0.0", "1.9.9", Some(Greater));
    check("1.2.3", "1.2.3", Some(Equal));
    check("7", "7.1", Some(Less));
}

#[test]
fn parts_are_compared_as_numbers() {
    check("1.10", "1.9", Some(Greater));
    check("10", "9", Some(Greater));
    check("1.2", "1.10", Some(Less));
}

#[test]
fn missing_numbers_count_as_zero() {
    check("1", "1.0.0", Some(Equal));
    check("1.0", "1.0.1", Some(Less));
    check("0", "0.0", Some(Equal));
    check("1.0.0.0.2", "1", Some(Greater));
    check("1.0.1", "1.1", Some(Less));
}

#[test]
fn ignores_leading_zeros() {
    check("01", "1", Some(Equal));
    check("1.007", "1.7", Some(Equal));
    check("1.010", "1.9", Some(Greater));
    check("000", "0", Some(Equal));
}

#[test]
fn components_can_be_large() {
    check("1.2147483647", "1.2147483646", Some(Greater));
    check("1.65536", "1.1", Some(Greater));
    check("1.2147483647", "2", Some(Less));
}

/// Checks that an invalid version is rejected as either argument.
#[track_caller]
fn check_refused(text: &str) {
    check(text, "1", None);
    check(text, text, None);
    check("2.1", text, None);
}

#[test]
fn rejects_empty_component() {
    for text in ["", ".", "1..2", "1.", ".1"] {
        check_refused(text);
    }
}

#[test]
fn rejects_component_that_is_not_a_number() {
    for text in [
        "1.x",
        "v1",
        "1.2 ",
        "1,2",
        "1.٣",
        "٣",
        "1.2-rc",
        " 1",
        "1\n",
        "1_0",
        "1:",
        "1/",
        "1+2",
        "ı",
        "0+1",
        "1.2.3.4.5.x",
    ] {
        check_refused(text);
    }
}

/// Compares two digit strings numerically, one decimal place at a time.
fn by_places(a: &str, b: &str) -> Ordering {
    let width = a.len().max(b.len());
    format!("{a:0>width$}").cmp(&format!("{b:0>width$}"))
}

#[test]
fn random_versions_match_reference() {
    seeded::cases(3_000, |rng| {
        let digits = *rng.pick(&["01", "09", "0123456789"]);
        let mut version = || {
            let parts = rng.range(1..=4);
            let parts = rng.vec(parts, |rng| {
                let len = *rng.pick(&[1, 1, 2, 3, 9]);
                rng.vec(len, |rng| *rng.pick(digits.as_bytes()) as char)
                    .into_iter()
                    .collect::<String>()
            });
            parts.join(".")
        };
        let (a, b) = (version(), version());
        let part = |version: &str, i: usize| version.split('.').nth(i).unwrap_or("0").to_string();
        let expected = (0..4)
            .map(|i| by_places(&part(&a, i), &part(&b, i)))
            .find(|order| order.is_ne());
        check(&a, &b, Some(expected.unwrap_or(Equal)));
    });
}

#[test]
fn runs_in_linear_time() {
    grows(LINEAR, 500, 100_000, "components", |trial| {
        let long = "0.".repeat(trial.size - 1) + "1";
        let got = trial.time("0.0.0 and so on with a final 1, compared with 0", || {
            compare_versions(&long, "0")
        });
        equal(got, Some(Greater));

        let long = format!("1{}", ".0".repeat(trial.size - 1));
        trial.time("1.0.0 and so on, compared with 1", || {
            check(&long, "1", Some(Equal))
        });
    });
}
