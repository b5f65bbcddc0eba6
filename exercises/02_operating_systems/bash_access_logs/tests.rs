use std::cmp::Reverse;
use std::collections::BTreeMap;

use bash_runner::Shell;
use seeded::Rng;

#[test]
fn count_errors_counts_the_5xx_responses() {
    check("count_errors.sh", &[], |log| {
        vec![log.iter().filter(|it| it.status >= 500).count().to_string()]
    });
}

#[test]
fn top_clients_are_ordered_by_count_and_address() {
    for limit in [2, 12] {
        check("top_clients.sh", &[&limit.to_string()], |log| {
            let mut clients = Vec::from_iter(counts(log.iter().map(|it| it.client)));
            clients.sort_by_key(|(_, count)| Reverse(*count));
            clients
                .iter()
                .take(limit)
                .map(|(client, count)| format!("{count} {client}"))
                .collect()
        });
    }
}

#[test]
fn missing_paths_are_listed_once() {
    check("missing_paths.sh", &[], |log| {
        let missing = log.iter().filter(|it| it.status == 404);
        counts(missing.map(|it| it.path))
            .into_keys()
            .map(String::from)
            .collect()
    });
}

#[test]
fn errors_per_minute_are_in_chronological_order() {
    check("errors_per_minute.sh", &[], |log| {
        let minutes = counts(log.iter().filter(|it| it.status >= 500).map(|it| it.minute));
        minutes
            .iter()
            .map(|(minute, count)| format!("{minute} {count}"))
            .collect()
    });
}

#[test]
fn p99_is_the_nearest_rank() {
    check("p99.sh", &[], |log| {
        let mut durations = Vec::from_iter(log.iter().map(|it| it.duration));
        durations.sort_unstable();
        vec![durations[(log.len() * 99).div_ceil(100) - 1].to_string()]
    });
}

#[test]
fn p99_counts_equal_durations_separately() {
    let mut shell = Shell::new("p99.sh");
    let line =
        |ms| format!("10.0.0.7 - - [12/Mar/2026:09:14:03 +0000] \"GET / HTTP/1.1\" 200 512 {ms}\n");
    shell.write("day.log", line(900) + &line(5).repeat(149));
    shell.describe("One request took 900 ms, and 149 took 5 ms each.");
    shell.run(&["day.log"]).prints([5]);
}

struct Request<'a> {
    client: &'a str,
    minute: &'a str,
    path: &'a str,
    status: u16,
    duration: u32,
}

fn parse(line: &str) -> Request<'_> {
    let fields = Vec::from_iter(line.split(' '));
    Request {
        client: fields[0],
        minute: &fields[3][13..18],
        path: fields[6].split('?').next().unwrap(),
        status: fields[8].parse().unwrap(),
        duration: fields[10].parse().unwrap(),
    }
}

fn counts<'a>(keys: impl Iterator<Item = &'a str>) -> BTreeMap<&'a str, usize> {
    let mut counts = BTreeMap::new();
    for key in keys {
        *counts.entry(key).or_default() += 1;
    }
    counts
}

fn check(script: &str, args: &[&str], model: impl Fn(&[Request]) -> Vec<String>) {
    let mut shell = Shell::new(script);
    let model = |lines: &[&str]| model(&Vec::from_iter(lines.iter().map(|it| parse(it))));
    let sample = include_str!("access.log");
    shell.write("access.log", sample);
    shell
        .run(&[&["access.log"], args].concat())
        .prints(model(&Vec::from_iter(sample.lines())));

    shell.check_log(
        &[&["quiet.log"], args].concat(),
        sample.lines().next().unwrap(),
        model,
    );
    let args = [&["web 1.log"], args].concat();
    let mut rng = Rng::new(1);
    for length in [24, 100, 199, 420] {
        shell.check_log(&args, &rng.vec(length, random_line).concat(), model);
    }
}

fn random_line(rng: &mut Rng) -> String {
    let network = rng.pick(&["10.0.0.", "10.0.0.", "10.0.0.1", "9.8.0.", "2001:db8::"]);
    let host = rng.range(1..=4);
    let user = rng.pick(&["-", "-", "ann"]);
    let minute = rng.pick(&["00:00", "09:08", "09:14", "09:59", "10:14", "23:59"]);
    let second = rng.below(60);
    let method = rng.pick(&["GET", "GET", "POST", "DELETE"]);
    let path = match rng.below(3) {
        0 => format!("/products/{}", rng.range(398..=505)),
        _ => rng
            .pick(&["/", "/cart", "/Cart", "/cart/404", "/a-b%20c.js"])
            .to_string(),
    };
    let query = rng.pick(&["", "", "?page=500", "?next=/cart?step=2", "?"]);
    let version = rng.pick(&["1.1", "2.0"]);
    let status = rng.pick(&[
        200, 200, 305, 403, 404, 404, 404, 499, 500, 501, 502, 503, 504, 599,
    ]);
    let size = rng.pick(&[0, 404, 500, 15030]);
    let longest = *rng.pick(&[90, 900, 30_000]);
    let duration = rng.below(longest);
    format!(
        "{network}{host} - {user} [03/Apr/2026:{minute}:{second:02} +0000] \
         \"{method} {path}{query} HTTP/{version}\" {status} {size} {duration}\n"
    )
}
