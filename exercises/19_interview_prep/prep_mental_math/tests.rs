use learner_files::Layout;
use seeded::Rng;
use toml::Value;

const LAYOUT: Layout = Layout(&[
    ("file", "seed answers:answers"),
    (
        "answers",
        "q1 q2 q3 q4 q5 q6 q7 q8 q9 q10 q11 q12 q13 q14 q15 q16 q17 q18 q19 q20",
    ),
]);

fn read() -> Value {
    let table = learner_files::read("drills.toml").parse::<toml::Table>();
    let file = table.unwrap_or_else(|error| panic!("{error}")).into();
    LAYOUT.note_unknown_keys(
        "drills.toml",
        "file",
        &file,
        Value::as_array,
        Value::as_table,
    );
    file
}

/// A question template with two digit placeholders, the unit of the exact answer, and its formula.
type Question = (&'static str, &'static str, fn(f64, f64) -> f64);
const QUESTIONS: [Question; 20] = [
    (
        "X0 million users each make Y0 requests per day. What is the request rate?",
        "req/s",
        |x, y| x * y * 1e8 / 86_400.0,
    ),
    (
        "A service gets X billion requests per month. What is the request rate?",
        "req/s",
        |x, _| x * 1e9 / 2_592_000.0,
    ),
    (
        "A service gets X00 million requests per day, with a peak factor of Y. What is the peak rate?",
        "req/s",
        |x, y| x * y * 1e8 / 86_400.0,
    ),
    (
        "X million phones each send a request every Y0 seconds. What is the rate?",
        "req/s",
        |x, y| x / y * 1e5,
    ),
    (
        "Traffic is X00,000 requests per second, and one server handles Y,000. How many servers?",
        "servers",
        |x, y| x / y * 100.0,
    ),
    (
        "Users upload X million Y00 kB photos per day. How much data is that per year?",
        "TB",
        |x, y| x * y * 36.5,
    ),
    (
        "A table has X billion rows of Y00 bytes each. How much storage do three replicas need?",
        "TB",
        |x, y| x * y * 0.3,
    ),
    (
        "A service logs X,000 lines per second, at Y00 bytes each. How much data is that per day?",
        "GB",
        |x, y| x * y * 8.64,
    ),
    (
        "A cache holds a fifth of X0 million items of Y kB each. How large is the cache?",
        "GB",
        |x, y| x * y * 2.0,
    ),
    (
        "A disk with X TB free fills at Y MB/s. How long until it is full?",
        "d",
        |x, y| x / y * 1e6 / 86_400.0,
    ),
    (
        "A service sends X0,000 responses per second, at Y0 kB each. How much bandwidth do you need?",
        "Gb/s",
        |x, y| x * y * 0.8,
    ),
    (
        "How long does it take to copy X TB at Y Gb/s?",
        "min",
        |x, y| x / y * 8000.0 / 60.0,
    ),
    (
        "X00,000 people stream video at Y Mb/s each. How much bandwidth do you need?",
        "Gb/s",
        |x, y| x * y * 100.0,
    ),
    (
        "A movie runs for X0 minutes at Y Mb/s. How much data is that?",
        "MB",
        |x, y| x * y * 75.0,
    ),
    (
        "How much bandwidth do you need to send X0 TB in Y hours?",
        "Gb/s",
        |x, y| x / y * 80_000.0 / 3600.0,
    ),
    (
        "A service handles X,000 requests per second, and each takes Y0 ms. How many are in flight?",
        "requests",
        |x, y| x * y * 10.0,
    ),
    (
        "X0 workers each take Y0 ms per request. What is their total throughput?",
        "req/s",
        |x, y| x / y * 1000.0,
    ),
    (
        "How long do X00 sequential calls of Y0 ms each take?",
        "s",
        |x, y| x * y,
    ),
    (
        "A backlog of X million jobs drains at Y00 jobs per second. How long until it is empty?",
        "min",
        |x, y| x / y * 1e4 / 60.0,
    ),
    (
        "A service is down 0.0X% of the time. How much downtime is that per year?",
        "min",
        |x, _| x * 52.56,
    ),
];

#[test]
fn request_rate_estimates_are_close() {
    ask_five(1);
}

#[test]
fn storage_estimates_are_close() {
    ask_five(6);
}

#[test]
fn bandwidth_estimates_are_close() {
    ask_five(11);
}

#[test]
fn latency_and_throughput_estimates_are_close() {
    ask_five(16);
}

/// Returns the quantity that a unit measures, and its size in bytes, seconds or items.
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

/// `text` is the question template from `QUESTIONS`, and `y` is its second digit.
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
            ", or a missing zero"
        } else {
            ""
        };
        return Err(format!("expected more (check the peak factor{or_zero})"));
    }
    let has_data = kind.starts_with("data") || text.contains("TB");
    let slips = [
        if has_data {
            (8.0, "bits versus bytes, or a factor of 10")
        } else {
            (10.0, "the number of zeros")
        },
        (24.0, "hours versus days"),
        (60.0, "minutes"),
        (1000.0, "the unit prefix, or million versus billion"),
        (3600.0, "seconds versus hours"),
        (86_400.0, "seconds versus days"),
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
    let file = read();
    let Some(answers) = file.get("answers") else {
        todo!("step 1: remove the # before [answers], and save to see the first questions")
    };
    let seed = file
        .get("seed")
        .and_then(Value::as_integer)
        .expect("expected `seed` to be an integer");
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
