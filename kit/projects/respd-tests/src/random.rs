//! Generates commands on a few awkward keys, so that they interact.

use seeded::Rng;

use crate::{Command, command};

/// Two of these differ only in case, and two are the same if they are decoded as UTF-8.
pub(crate) const KEYS: [&[u8]; 8] = [
    b"a",
    b"A",
    b"bb",
    b"",
    b"k\r\n \0",
    b"\xff",
    b"\xfe",
    b"__proto__",
];

const NUMBERS: [&str; 8] = [
    "0",
    "1",
    "-1",
    "9",
    "99",
    "-100",
    "9007199254740993",
    "9223372036854775806",
];
const TEXTS: [&[u8]; 8] = [
    b"",
    b"x",
    b"NX",
    b"01",
    b"1.5",
    b"\xc3\xa9\xff",
    b"\r\n$-1\r\n",
    b"a longer value",
];

/// The TTL in milliseconds of a key that the test lets expire. All others outlast the test.
pub(crate) const BRIEF_TTL: i64 = 1;

/// Returns a command from `respd_strings`, other than `DBSIZE`.
pub(crate) fn string_command(rng: &mut Rng) -> Command {
    let key = *rng.pick(&KEYS);
    let count = rng.range(1..=4);
    match rng.weighted(&[3, 3, 2, 2, 4, 2, 2]) {
        0 => command("SET").args([key, value(rng)]),
        1 => command("SET")
            .args([key, value(rng)])
            .arg(rng.pick(&["NX", "XX", "nx", "xX"])),
        2 => command("MSET").args(
            rng.vec(count, |rng| [*rng.pick(&KEYS), value(rng)])
                .concat(),
        ),
        3 => command("GET").arg(key),
        4 => command(rng.pick::<&str>(&["MGET", "EXISTS", "DEL"]))
            .args(rng.vec(count, |rng| *rng.pick(&KEYS))),
        5 => command(rng.pick::<&str>(&["INCR", "DECR"])).arg(key),
        _ => command(rng.pick::<&str>(&["INCRBY", "DECRBY"])).args([key, value(rng)]),
    }
}

/// Returns a command from `respd_expiry` that leaves no key about to expire.
pub(crate) fn ttl_command(rng: &mut Rng) -> Command {
    let key = *rng.pick(&KEYS);
    let seconds = 1000 * *rng.pick(&[1_i64, 2, 3, 4, 5, 6, 0, -1]);
    let (option, name, duration) = if rng.chance(0.5) {
        ("EX", "EXPIRE", seconds.to_string())
    } else {
        ("px", "PEXPIRE", (seconds * 1000).to_string())
    };
    match rng.weighted(&[3, 3, 1, 4]) {
        0 => {
            let mut options = [
                vec![option, &duration],
                rng.pick(&[vec![], vec!["NX"], vec!["XX"]]).clone(),
            ];
            rng.shuffle(&mut options);
            command("SET")
                .args([key, value(rng)])
                .args(options.concat())
        }
        1 => command(name).arg(key).arg(duration),
        2 => command("PERSIST").arg(key),
        _ => command("PTTL").arg(key),
    }
}

/// Returns a command that makes a key expire right away.
pub(crate) fn expiring_command(rng: &mut Rng) -> Command {
    command("PEXPIRE")
        .arg(rng.pick(&KEYS))
        .arg(BRIEF_TTL.to_string())
}

fn value(rng: &mut Rng) -> &'static [u8] {
    if rng.chance(0.6) {
        rng.pick(&NUMBERS).as_bytes()
    } else {
        rng.pick::<&[u8]>(&TEXTS)
    }
}
