use super::Instances;
use counted::{expect, lines_with};

fn check(start: u64, reports: &[(&str, u64)]) {
    let mut instances = Instances::default();
    for now in (start..start + 45).chain([start + 3600, start + (1 << 32)]) {
        for report in reports.iter().filter(|r| r.1 == now) {
            instances.report(report.0, now);
        }
        let mut expected: Vec<_> = reports
            .iter()
            .filter(|r| (r.1..r.1 + 10).contains(&now))
            .map(|r| r.0.to_string())
            .collect();
        expected.sort();
        expected.dedup();
        expect!(
            instances.present(now),
            expected,
            "present(now: {now}), with this schedule of reports:\n{}",
            lines_with(reports, |(name, at)| format!("report({name:?}, now: {at})"))
        );
    }
}

#[test]
fn heartbeat_is_valid_for_ten_seconds() {
    check(0, &[("a", 0)]);
}

#[test]
fn uses_the_latest_heartbeat() {
    check(0, &[("b", 0), ("a", 2), ("b", 8)]);
    check(0, &[("a", 0), ("a ", 1), ("A", 20)]);
}

#[test]
fn random_reports_follow_the_rules() {
    seeded::cases(50, |rng| {
        let start = *rng.pick(&[0, 1 << 33]);
        check(
            start,
            &rng.vec(7, |rng| {
                (
                    *rng.pick(&["a", "ab", "b", "c"]),
                    rng.range(start..start + 30),
                )
            }),
        );
    });
}
