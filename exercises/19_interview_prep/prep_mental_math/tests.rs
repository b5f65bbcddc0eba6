use seeded::Rng;

fn read(text: &str) -> toml::Value {
    let table = text.trim_start_matches('\u{feff}').parse::<toml::Table>();
    table.unwrap_or_else(|error| panic!("{error}")).into()
}

/// The text with places for two digits, the unit of the exact answer, and that answer.
type Question = (&'static str, &'static str, fn(f64, f64) -> f64);
const QUESTIONS: [Question; 20] = [
    (
        "X0 million users make Y0 requests a day each. What is the rate?",
        "req/s",
        |x, y| x * y * 1e8 / 86_400.0,
    ),
    (
        "X billion requests come in a month. What is the rate?",
        "req/s",
        |x, _| x * 1e9 / 2_592_000.0,
    ),
    (
        "X00 million requests a day, with a peak factor of Y. What is the peak rate?",
        "req/s",
        |x, y| x * y * 1e8 / 86_400.0,
    ),
    (
        "X million phones each send a request every Y0 seconds. What is the rate?",
        "req/s",
        |x, y| x / y * 1e5,
    ),
    (
        "X00,000 requests a second, and a server can do Y,000. How many servers?",
        "servers",
        |x, y| x / y * 100.0,
    ),
    (
        "X million photos of Y00 kB come each day. How much data in a year?",
        "TB",
        |x, y| x * y * 36.5,
    ),
    (
        "X billion rows have Y00 bytes each. How much data with three copies?",
        "TB",
        |x, y| x * y * 0.3,
    ),
    (
        "X,000 log lines a second have Y00 bytes each. How much data in a day?",
        "GB",
        |x, y| x * y * 8.64,
    ),
    (
        "A cache holds a fifth of X0 million items of Y kB. How much data?",
        "GB",
        |x, y| x * y * 2.0,
    ),
    (
        "A disk of X TB is filled at Y MB/s. How long does it last?",
        "d",
        |x, y| x / y * 1e6 / 86_400.0,
    ),
    (
        "X0,000 answers a second have Y0 kB each. What bandwidth?",
        "Gb/s",
        |x, y| x * y * 0.8,
    ),
    (
        "X TB are copied at Y Gb/s. How long does it take?",
        "min",
        |x, y| x / y * 8000.0 / 60.0,
    ),
    (
        "X00,000 people watch video at Y Mb/s each. What bandwidth?",
        "Gb/s",
        |x, y| x * y * 100.0,
    ),
    (
        "A film runs for X0 minutes at Y Mb/s. How much data?",
        "MB",
        |x, y| x * y * 75.0,
    ),
    (
        "X0 TB must be sent in Y hours. What bandwidth?",
        "Gb/s",
        |x, y| x / y * 80_000.0 / 3600.0,
    ),
    (
        "X,000 requests a second take Y0 ms each. How many are in progress?",
        "requests",
        |x, y| x * y * 10.0,
    ),
    (
        "X0 workers each need Y0 ms for a request. What rate can they serve?",
        "req/s",
        |x, y| x / y * 1000.0,
    ),
    (
        "X00 calls of Y0 ms are made one after another. How long does it take?",
        "s",
        |x, y| x * y,
    ),
    (
        "X million jobs wait, and Y00 are done each second. How long does it take?",
        "min",
        |x, y| x / y * 1e4 / 60.0,
    ),
    (
        "A service is down 0.0X% of the time. How long is that in a year?",
        "min",
        |x, _| x * 52.56,
    ),
];

/// What a unit measures, and its size in bytes, seconds or things.
fn unit(name: &str) -> Option<(String, f64)> {
    if ["qps", "rps"].contains(&name.to_lowercase().as_str()) {
        return unit("req/s");
    }
    if let Some(prefix) = name.strip_suffix("bps") {
        return unit(&format!("{prefix}b/s"));
    }
    if let Some((above, below)) = name.split_once('/') {
        let (above, below) = (unit(above.trim())?, unit(below.trim())?);
        return Some((format!("{} per {}", above.0, below.0), above.1 / below.1));
    }
    let (kind, size) = match name {
        "req" | "requests" => ("requests", 1.0),
        "servers" => ("servers", 1.0),
        "ms" => ("time", 0.001),
        "s" | "second" | "seconds" => ("time", 1.0),
        "min" | "minute" | "minutes" => ("time", 60.0),
        "h" | "hour" | "hours" => ("time", 3600.0),
        "d" | "day" | "days" => ("time", 86_400.0),
        _ => {
            let (prefix, size) = [("B", 1.0), ("b", 0.125), ("bit", 0.125)]
                .into_iter()
                .find_map(|(end, size)| Some((name.strip_suffix(end)?.replace('K', "k"), size)))?;
            let power = ["", "k", "M", "G", "T", "P"]
                .iter()
                .position(|each| *each == prefix)?;
            ("data", size * 1000f64.powi(power as i32))
        }
    };
    Some((kind.into(), size))
}

/// `text` is the question as it stands in `QUESTIONS`, and `y` is its second digit.
fn judge(answer: &str, wanted: &str, exact: f64, text: &str, y: f64) -> Result<(), String> {
    let (number, name) = answer.split_at(
        answer
            .rfind(|c: char| c.is_ascii_digit())
            .map_or(0, |at| at + 1),
    );
    let number: f64 = number
        .trim()
        .replace([',', '_'], "")
        .parse()
        .map_err(|_| "expected a number and a unit")?;
    let (number, name) = match name.trim().split_once(' ') {
        Some(("k" | "K" | "thousand", rest)) => (number * 1e3, rest),
        Some(("M" | "million", rest)) => (number * 1e6, rest),
        Some(("billion", rest)) => (number * 1e9, rest),
        _ => (number, name),
    };
    let (kind, scale) = unit(wanted).unwrap();
    let (_, size) = unit(name.trim())
        .filter(|unit| unit.0 == kind)
        .ok_or(format!("expected a unit of {kind}"))?;
    let ratio = number * size / (exact * scale);
    let near = |ratio: f64| (0.666_666..1.500_001).contains(&ratio);
    if near(ratio) {
        return Ok(());
    }
    if text.contains("peak factor") && near(ratio * y) {
        let or_zero = if near(ratio * 10.0) {
            ", or one zero"
        } else {
            ""
        };
        return Err(format!("expected more (check the peak factor{or_zero})"));
    }
    let has_data = kind.starts_with("data") || text.contains("TB");
    let slips = [
        if has_data {
            (8.0, "bits and bytes, or one zero")
        } else {
            (10.0, "the zeros")
        },
        (24.0, "hours and days"),
        (60.0, "minutes"),
        (1000.0, "a prefix, or million and billion"),
        (3600.0, "seconds and hours"),
        (86_400.0, "seconds and days"),
    ];
    let slip = slips
        .iter()
        .find(|slip| near(ratio / slip.0) || near(ratio * slip.0))
        .map_or("each step", |slip| slip.1);
    Err(format!(
        "expected {} (check {slip})",
        if ratio > 1.0 { "less" } else { "more" }
    ))
}

fn ask_five(first: usize) {
    let file = read(include_str!("drills.toml"));
    let Some(answers) = file.get("answers") else {
        todo!("step 1: remove the # before [answers], and save to see the first questions")
    };
    let seed = file
        .get("seed")
        .and_then(toml::Value::as_integer)
        .expect("expected a whole number `seed`");
    let mut rng = Rng::new(seed as u64);
    let mut faults = Vec::new();
    for ((text, wanted, exact), number) in QUESTIONS.into_iter().zip(1..) {
        let (x, y) = (2 + rng.below(8), 2 + rng.below(8));
        let answer = answers
            .get(format!("q{number}"))
            .map_or(String::new(), |value| {
                value.as_str().map_or(value.to_string(), String::from)
            });
        if (first..first + 5).contains(&number)
            && let Err(fault) = judge(&answer, wanted, exact(x as f64, y as f64), text, y as f64)
        {
            let text = text
                .replace('X', &x.to_string())
                .replace('Y', &y.to_string());
            faults.push(format!("q{number}: {text}"));
            if !answer.is_empty() {
                faults.push(format!("    {fault}, got {answer:?}"));
            }
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn five_estimates_of_requests_are_close() {
    ask_five(1);
}

#[test]
fn five_estimates_of_storage_are_close() {
    ask_five(6);
}

#[test]
fn five_estimates_of_networks_are_close() {
    ask_five(11);
}

#[test]
fn five_estimates_of_waiting_are_close() {
    ask_five(16);
}
