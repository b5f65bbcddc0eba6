use super::{Session, route};
use counted::expect;

#[track_caller]
fn check(seen: u64, copies: &[u64], expected: Option<usize>) -> u64 {
    let mut session = Session { seen };
    let what = format_args!("the session has seen {seen}, and the replicas are at {copies:?}");
    expect!(
        route(&mut session, copies),
        expected,
        "{what}\nthe index of the chosen replica"
    );
    expect!(
        session.seen,
        expected.map_or(seen, |copy| copies[copy]),
        "{what}\n`seen` afterward"
    );
    session.seen
}

#[test]
fn replica_exactly_at_the_session_position_can_serve() {
    check(5, &[4, 5, 9], Some(1));
    check(0, &[0, 3], Some(0));
    check(u64::MAX, &[u64::MAX - 1, u64::MAX], Some(1));
}

#[test]
fn first_caught_up_replica_serves_the_read() {
    check(5, &[2, 7, 5, 9], Some(1));
    check(5, &[6, 6, 6], Some(0));
    check(1 << 32, &[5, 1 << 63], Some(1));
    check(5, &[u64::MAX, 5], Some(0));
}

#[test]
fn a_second_read_does_not_go_back_in_time() {
    let seen = check(0, &[7, 3, 9], Some(0));
    check(seen, &[3, 9], Some(1));
}

#[test]
fn returns_none_instead_of_a_stale_replica() {
    check(5, &[2, 4], None);
    check(0, &[], None);
}

#[test]
fn user_reads_own_writes_while_replicas_catch_up() {
    seeded::cases(500, |rng| {
        let (mut seen, mut leader, mut followers) = (0, 0, [0; 3]);
        for _ in 0..rng.size() / 2 {
            leader += rng.range(0..3);
            if rng.chance(0.3) {
                seen = leader;
            }
            followers[0] = rng.range(followers[0]..=leader);
            rng.shuffle(&mut followers);
            let mut copies = followers.to_vec();
            if rng.chance(0.8) {
                copies.push(leader);
            }
            let behind = copies
                .iter()
                .take_while(|&&position| position < seen)
                .count();
            seen = check(seen, &copies, (behind < copies.len()).then_some(behind));
        }
    });
}
