mod formula;

use formula::{DATA, FLOW, PLAIN, Quantity, RATE, TIME, eval, kind};
use learner_files::Layout;
use toml::Value;

const LAYOUT: Layout = Layout(&[
    (
        "file",
        "how:formulas url_shortener:system twitter_feed:system whatsapp:system uber:system \
         netflix:system google_drive:system rate_limiter:system web_crawler:system",
    ),
    ("formulas", "read_qps write_qps egress storage cache"),
    (
        "system",
        "assume:assumptions read_qps write_qps egress storage cache doubt:assumptions dominant",
    ),
    (
        "assumptions",
        "users reads ratio size kept meta copies peak hot",
    ),
]);

fn read() -> Value {
    let table = learner_files::read("estimates.toml").parse::<toml::Table>();
    let file = table.unwrap_or_else(|error| panic!("{error}")).into();
    LAYOUT.note_unknown_keys(
        "estimates.toml",
        "file",
        &file,
        Value::as_array,
        Value::as_table,
    );
    file
}

const ASSUMED: [(&str, [i32; 2]); 9] = [
    ("users", PLAIN),
    ("reads", RATE),
    ("ratio", PLAIN),
    ("size", DATA),
    ("kept", TIME),
    ("meta", DATA),
    ("copies", PLAIN),
    ("peak", PLAIN),
    ("hot", PLAIN),
];
const RESULTS: [(&str, [i32; 2]); 5] = [
    ("read_qps", RATE),
    ("write_qps", RATE),
    ("egress", FLOW),
    ("storage", DATA),
    ("cache", DATA),
];
const STORAGE: usize = 3;

fn model([users, reads, ratio, size, kept, meta, copies, peak, hot]: [f64; 9]) -> [f64; 5] {
    let rate = users * reads;
    [
        rate * peak,
        rate * peak / ratio,
        rate * peak * size,
        rate / ratio * kept * (size + meta) * copies,
        rate * 86_400.0 * hot * size,
    ]
}

#[test]
fn each_formula_has_the_right_unit_and_factors() {
    let file = file();
    let base = [1e6, 0.002, 7.0, 300.0, 1e7, 100.0, 3.0, 5.0, 0.11];
    for (r, (result, powers)) in RESULTS.into_iter().enumerate() {
        let yours = |values: [f64; 9]| {
            let names: Vec<_> = ASSUMED
                .iter()
                .zip(values)
                .map(|(each, value)| (each.0, Quantity(value, each.1)))
                .collect();
            value(&format!("how.{result}"), &file, powers, &names)
        };
        for (i, (name, _)) in ASSUMED.iter().enumerate() {
            let mut doubled = base;
            doubled[i] *= 2.0;
            let (expected, got) = (
                model(doubled)[r] / model(base)[r],
                yours(doubled) / yours(base),
            );
            assert!(
                (expected - got).abs() < 1e-6,
                "how.{result} for a size of 300 B and 100 B of metadata, when `{name}` doubles:\n\
                 expected a change by a factor of {expected:.2}, got {got:.2}"
            );
        }
        let factor = yours(base) / model(base)[r];
        assert!(
            (factor - 1.0).abs() < 1e-6,
            "how.{result}: expected no extra factor, because units are converted automatically, \
             got {factor:.2e}"
        );
    }
}

/// `ranges` lists the ranges of the first five assumptions.
fn check(system: &str, ranges: &str) {
    let file = file();
    let assumed =
        ASSUMED.map(|(name, powers)| value(&format!("{system}.assume.{name}"), &file, powers, &[]));
    let ranges = ranges
        .split(", ")
        .chain(["10 B to 10 kB", "2 to 5", "1.5 to 10", "0.001 to 0.3"]);
    for (i, range) in ranges.enumerate() {
        let ends: Vec<f64> = range
            .split(" to ")
            .map(|end| eval(end, &[]).unwrap().0)
            .collect();
        let path = format!("{system}.assume.{}", ASSUMED[i].0);
        assert!(
            (ends[0] * 0.999_999..ends[1] * 1.000_001).contains(&assumed[i]),
            "{path}: expected {range}, got {}",
            find(&path, &file)
        );
    }
    for ((name, powers), exact) in RESULTS.into_iter().zip(model(assumed)) {
        let factor = value(&format!("{system}.{name}"), &file, powers, &[]) / exact;
        assert!(
            (0.799_999..1.200_001).contains(&factor),
            "{system}.{name}: expected the value that your assumptions imply, got {factor:.3} \
             times that"
        );
    }
    let doubt = find(&format!("{system}.doubt"), &file);
    let mut effects = Vec::new();
    for (i, (name, powers)) in ASSUMED
        .into_iter()
        .enumerate()
        .filter(|(_, each)| doubt.get(each.0).is_some())
    {
        let mut other = assumed;
        other[i] = value(&format!("{system}.doubt.{name}"), &file, powers, &[]);
        let factor = model(other)[STORAGE] / model(assumed)[STORAGE];
        if (other[i] / assumed[i] - 1.0).abs() > 1e-9 {
            effects.push((name, factor.max(1.0 / factor)));
        }
    }
    assert!(
        effects.len() >= 2,
        "{system}.doubt: expected at least 2 changed assumptions, got {}",
        effects.len()
    );
    let got = find(&format!("{system}.dominant"), &file);
    let largest = effects.iter().map(|each| each.1).fold(1.0, f64::max);
    assert!(
        effects
            .iter()
            .any(|each| got.as_str() == Some(each.0) && each.1 > largest * 0.999_999),
        "{system}.dominant: expected the assumption that changes storage by a factor of \
         {largest:.2}, got {got}"
    );
}

#[test]
fn url_shortener_estimates_are_consistent() {
    check(
        "url_shortener",
        "1e6 to 5e8, 1/day to 20/day, 10 to 1000, 50 B to 2 kB, 1 year to 10 year",
    );
}

#[test]
fn twitter_feed_estimates_are_consistent() {
    check(
        "twitter_feed",
        "5e7 to 6e8, 20/day to 1000/day, 20 to 2000, 100 B to 5 kB, 1 year to 20 year",
    );
}

#[test]
fn whatsapp_estimates_are_consistent() {
    check(
        "whatsapp",
        "2e8 to 3e9, 10/day to 300/day, 1 to 10, 50 B to 2 kB, 1 day to 90 day",
    );
}

#[test]
fn uber_estimates_are_consistent() {
    check(
        "uber",
        "1e6 to 1e8, 50/day to 2000/day, 0.05 to 10, 16 B to 500 B, 1 day to 5 year",
    );
}

#[test]
fn netflix_estimates_are_consistent() {
    check(
        "netflix",
        "2e7 to 3e8, 30/day to 240/day, 1e4 to 1e7, 5 MB to 150 MB, 1 year to 20 year",
    );
}

#[test]
fn google_drive_estimates_are_consistent() {
    check(
        "google_drive",
        "1e7 to 1e9, 1/day to 100/day, 1 to 20, 100 kB to 20 MB, 1 year to 20 year",
    );
}

#[test]
fn rate_limiter_estimates_are_consistent() {
    check(
        "rate_limiter",
        "1e4 to 1e8, 100/day to 1e5/day, 1 to 2, 8 B to 200 B, 1 s to 1 day",
    );
}

#[test]
fn web_crawler_estimates_are_consistent() {
    check(
        "web_crawler",
        "1e5 to 1e8, 5/day to 1000/day, 1 to 10, 10 kB to 2 MB, 30 day to 10 year",
    );
}

fn find(path: &str, file: &Value) -> Value {
    path.split('.')
        .try_fold(file, |value, key| value.get(key))
        .unwrap_or_else(|| panic!("expected {path}, got none"))
        .clone()
}

fn file() -> Value {
    let file = read();
    if find("how", &file)
        .as_table()
        .is_some_and(|how| how.is_empty())
    {
        todo!("step 1: write the five formulas, and then fill in the systems")
    }
    file
}

fn value(path: &str, file: &Value, powers: [i32; 2], names: &[(&str, Quantity)]) -> f64 {
    let value = find(path, file);
    let text = value.as_str().map_or(value.to_string(), String::from);
    let got = eval(&text, names).unwrap_or_else(|error| panic!("{path}: {error}"));
    assert!(
        got.1 == powers,
        "{path}: expected {}, got {}",
        kind(powers),
        kind(got.1)
    );
    assert!(
        got.0 > 0.0 && got.0.is_finite(),
        "{path}: expected a finite value above 0, got {text}"
    );
    got.0
}
