use super::rooms_needed;
use counted::growth::{N_LOG_N, grows};
use counted::problem::{equal, expect};
use seeded::{Rng, cases};

fn check(meetings: &[(u32, u32)]) {
    let in_progress = |time| {
        meetings
            .iter()
            .filter(|&&(start, end)| start <= time && time < end)
            .count()
    };
    let expected = meetings
        .iter()
        .map(|&(start, _)| in_progress(start))
        .max()
        .unwrap_or(0);
    expect(format_args!("rooms_needed({meetings:?})"), expected, || {
        rooms_needed(meetings)
    });
}

#[test]
fn separate_meetings_share_a_room() {
    check(&[]);
    check(&[(5, 6), (1, 2)]);
}

#[test]
fn overlapping_meetings_need_separate_rooms() {
    check(&[(1, 9), (2, 8), (3, 7)]);
    check(&[(1, 2), (1, 2)]);
}

#[test]
fn room_is_free_at_the_end_time() {
    check(&[(2, 3), (1, 2)]);
}

#[test]
fn short_meetings_share_a_room_during_a_long_one() {
    check(&[(9, 17), (14, 15), (10, 13)]);
    check(&[(9, 17), (13, 15), (10, 13)]);
}

#[test]
fn long_meetings_stay_in_progress() {
    check(&[(0, 20), (1, 2), (3, 9), (4, 8)]);
}

#[test]
fn random_schedules_match_brute_force() {
    cases(300, |rng| {
        let len = rng.below(9);
        check(&rng.vec(len, |rng| {
            let start = rng.range(0..12);
            (start, start + rng.range(1..7))
        }));
    });
}

#[test]
fn handles_many_long_meetings() {
    grows(N_LOG_N, 480, 60_000, "meetings", |trial| {
        let mut meetings: Vec<(u32, u32)> = (0..trial.size as u32)
            .map(|i| (1_000 * i, u32::MAX - 1_000 * i))
            .collect();
        Rng::new(trial.seed).shuffle(&mut meetings);

        let input = "meetings that all overlap, up to time u32::MAX";
        equal(trial.time(input, || rooms_needed(&meetings)), trial.size);
    });
}
