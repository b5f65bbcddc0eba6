use super::latest;
use counted::expect;

fn check(last: u32, gaps: &[u32], taken: &[u32], expected: Option<Vec<u32>>) {
    expect!(
        latest(last, gaps, taken),
        expected,
        "latest(last: {last}, gaps: {gaps:?}, taken: {taken:?})"
    );
}

#[test]
fn schedules_sessions_as_late_as_possible() {
    check(8, &[1, 3, 3], &[4], Some(vec![1, 2, 5, 8]));
    check(20, &[2], &[], Some(vec![18, 20]));
    check(u32::MAX, &[], &[], Some(vec![u32::MAX]));
    check(
        u32::MAX,
        &[u32::MAX - 2],
        &[u32::MAX],
        Some(vec![1, u32::MAX - 1]),
    );
    check(5, &[1], &[0, 65_541], Some(vec![4, 5]));
}

#[test]
fn a_taken_day_moves_all_earlier_sessions() {
    check(9, &[2, 2], &[6, 9, 5, 6], Some(vec![2, 4, 8]));
    let got = latest(1_200, &[1], &Vec::from_iter(3..1_200));
    assert!(
        got == Some(vec![2, 1_200]),
        "1,200 days, one gap of 1, days 3 to 1,199 taken: expected Some([2, 1200]), got {got:?}"
    );
}

#[test]
fn returns_none_if_sessions_do_not_fit() {
    check(7, &[1, 3, 3], &[4], None);
    check(0, &[], &[], None);
    check(3, &[3], &[], None);
    check(3, &[u32::MAX], &[], None);
    check(u32::MAX, &[1 << 31, 1 << 31], &[], None);
    check(1, &[], &[1, 0], None);
    check(3, &[2], &[0, 1], None);
}

#[test]
fn small_calendars_match_brute_force() {
    seeded::cases(200, |rng| {
        let (last, n) = (rng.range(1..=9u32), rng.below(4));
        let gaps = rng.vec(n, |rng| rng.range(1..=3u32));
        let taken = rng.vec(3, |rng| rng.range(1..=10u32));
        let choices = (0..1u32 << last)
            .filter(|bits| bits.count_ones() as usize == n + 1)
            .map(|bits| {
                (1..=last)
                    .filter(|day| (bits >> (day - 1)) & 1 == 1)
                    .collect::<Vec<_>>()
            });
        let fits = |days: &Vec<u32>| {
            days.iter().all(|day| !taken.contains(day))
                && (0..n).all(|i| days[i] + gaps[i] <= days[i + 1])
        };
        check(last, &gaps, &taken, choices.filter(fits).max());
    });
}
