use super::{RetryAt, ShardClock, ShardMap, compose, split};
use counted::expect;

#[test]
fn an_id_is_time_then_shard_then_sequence() {
    for id in [11637205501278089, 0, u64::MAX]
        .into_iter()
        .chain((0..64).map(|bit| 1 << bit))
    {
        let parts = parts(id);
        expect!(compose(parts.0, parts.1, parts.2), id, "compose{parts:?}");
        expect!(split(id), parts, "split({id}), as (ms, shard, sequence)");
    }
}

#[test]
fn sequence_starts_at_zero_each_millisecond() {
    run(0, &[(0, 3), (1, 2), (9, 1)], false);
}

#[test]
fn a_millisecond_has_1024_ids() {
    run(6, &[(5, 1026), (3, 1), (6, 2)], false);
}

#[test]
fn no_duplicate_ids_when_clock_jumps_backward() {
    run(
        7,
        &[(5, 2), (6, 1), (5, 2), (6, 1), (2, 1030), (7, 1)],
        false,
    );
    run(7, &[(1 << 40, 1), (0, 1025)], false);
}

#[test]
fn no_duplicate_ids_after_restart() {
    run(7, &[(5, 2), (5, 1), (4, 1021), (5, 1), (6, 1)], true);
    // The very first ID is 0.
    run(0, &[(0, 1), (0, 1)], true);
}

#[test]
fn ids_increase_with_random_clocks() {
    seeded::cases(60, |rng| {
        let start: u64 = *rng.pick(&[0, (1 << 32) - 4, (1 << 40) - 4, (1 << 41) - 20]);
        let bursts: Vec<_> = (0..8)
            .map(|i| (start + i + rng.range(0..5), *rng.pick(&[1, 2, 600])))
            .collect();
        run(rng.range(0..8192), &bursts, rng.chance(0.5));
    });
}

#[test]
fn moving_a_shard_changes_only_its_server() {
    for (shards, servers) in [(1, 1), (7, 2), (2000, 3), (8192, 300)] {
        let mut map = ShardMap::new(shards, servers);
        let mut expected: Vec<u16> = (0..shards).map(|shard| shard % servers).collect();
        let moves = [(shards - 1, servers), (0, servers + 5), (shards - 1, 0)];
        for done in 0..=3 {
            let state = format!("new({shards}, {servers}) with moves {:?}", &moves[..done]);
            for user in [0, 5, 31341, 70_000, u64::MAX] {
                let (expected, got) = (user % u64::from(shards), map.shard_of_user(user));
                assert!(
                    u64::from(got) == expected,
                    "{state}, user {user}: expected shard {expected}, got {got}"
                );
            }
            for (shard, &expected) in (0..).zip(&expected) {
                let got = map.server_of((77 << 23) + shard * 1024 + 9);
                assert!(
                    got == expected,
                    "{state}, an ID in shard {shard}: expected server {expected}, got {got}"
                );
            }
            if let Some(&(shard, server)) = moves.get(done) {
                map.move_shard(shard, server);
                expected[usize::from(shard)] = server;
            }
        }
    }
}

fn parts(id: u64) -> (u64, u16, u16) {
    (
        id / 1024 / 8192,
        (id / 1024 % 8192) as u16,
        (id % 1024) as u16,
    )
}

/// A burst is a timestamp and a number of calls. If `restarts` is set, the shard restarts before
/// each burst.
#[track_caller]
fn run(shard: u16, bursts: &[(u64, usize)], restarts: bool) {
    let (mut clock, mut last, mut latest, mut used) = (ShardClock::new(shard, None), None, 0, 0);
    for &(now, calls) in bursts {
        if restarts {
            clock = ShardClock::new(shard, last);
        }
        if now > latest {
            (latest, used) = (now, 0);
        }
        for call in 0..calls {
            let restart = if restarts && call == 0 {
                "the generator restarts\n"
            } else {
                ""
            };
            let expected = if used < 1024 {
                Ok((latest, shard, used))
            } else {
                Err(RetryAt(latest + 1))
            };
            let before = last.map(parts);
            expect!(
                clock.next_id(now).inspect(|&id| last = Some(id)).map(parts),
                expected,
                "the last ID, as (ms, shard, sequence), is {before:?}\n{restart}next_id(now: {now})"
            );
            used += 1;
        }
    }
}
