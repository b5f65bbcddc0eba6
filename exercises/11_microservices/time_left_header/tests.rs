use super::{decode, encode};
use counted::expect;
use std::time::Duration;

const NANO: Duration = Duration::from_nanos(1);
const UNITS: [(char, Duration); 6] = [
    ('n', NANO),
    ('u', Duration::from_micros(1)),
    ('m', Duration::from_millis(1)),
    ('S', Duration::from_secs(1)),
    ('M', Duration::from_secs(60)),
    ('H', Duration::from_secs(3600)),
];

fn encodes(time: Duration, expected: &str) {
    expect!(encode(time), expected, "encode({time:?})");
}

#[test]
fn decodes_every_unit() {
    for (unit, one) in UNITS {
        for n in [1, 0, 750, 99_999_999] {
            for text in [format!("{n}{unit}"), format!("{n:08}{unit}")] {
                expect!(decode(&text), Some(one * n), "decode({text:?})");
            }
        }
    }
}

#[test]
fn rejects_malformed_values() {
    for text in "|S|5|5s|5h|5ms|5SS|+5S|-5S| 5S|5S |1.5S|5µ|100000000n|000000001S".split('|') {
        expect!(decode(text), None, "decode({text:?})");
    }
    for text in "5N|5U|5D|5mS|5 S|5S\n|-0S|1e3S|1_0S|5:S|٥S|0|0x|4294967297S".split('|') {
        expect!(decode(text), None, "decode({text:?})");
    }
}

#[test]
fn encodes_with_the_smallest_unit_that_fits() {
    encodes(Duration::ZERO, "0n");
    for (unit, one) in UNITS {
        encodes(one * 99_999_999, &format!("99999999{unit}"));
    }
    for ((unit, one), next) in UNITS
        .into_iter()
        .zip(["100000u", "100000m", "100000S", "1666666M", "1666666H"])
    {
        encodes(one * 100_000_000, next);
        encodes(one * 100_000_000 - NANO, &format!("99999999{unit}"));
    }
}

#[test]
fn rounds_durations_down() {
    seeded::cases(200, |rng| {
        for (unit, one) in UNITS {
            let n: u32 = rng.range(2_000_000..99_999_999);
            encodes(one * (n + 1) - NANO, &format!("{n}{unit}"));
        }
    });
}
