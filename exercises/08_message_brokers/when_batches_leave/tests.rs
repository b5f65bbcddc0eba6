use super::leave;
use counted::expect;

fn check(arrivals: &[u64], size: usize, linger: u64, expected: &[(u64, usize)]) {
    expect!(
        leave(arrivals, size, linger),
        expected,
        "leave(arrivals: {arrivals:?}, size: {size}, linger: {linger})\nthe batches, as (time sent, records)"
    );
}

#[test]
fn full_batch_is_sent_immediately() {
    check(&[0, 1, 2], 3, 5, &[(2, 3)]);
    expect!(
        leave(&vec![0; 70_001], 70_000, 5).first().copied(),
        Some((0, 70_000)),
        "70,001 records at 0, size 70,000, linger 5: the first batch"
    );
}

#[test]
fn linger_is_measured_from_the_first_record() {
    check(&[0, 1, 2, 4, 7], 3, 5, &[(2, 3), (9, 2)]);
    check(&[1 << 40; 300], 301, 1 << 40, &[(1 << 41, 300)]);
    check(&[0, 1], usize::MAX, 5, &[(5, 2)]);
    check(&[0, 1 << 32], 2, 5, &[(5, 1), ((1 << 32) + 5, 1)]);
    check(&[0, 1], 3, u64::MAX - 1, &[(u64::MAX - 1, 2)]);
    check(
        &[1, u64::MAX - 9, u64::MAX - 8],
        3,
        5,
        &[(6, 1), (u64::MAX - 4, 2)],
    );
}

#[test]
fn record_arriving_at_the_linger_deadline_starts_a_new_batch() {
    check(&[0, 5, 6], 2, 5, &[(5, 1), (6, 2)]);
}

#[test]
fn all_short_inputs_match_a_simulation() {
    for code in 0..729 {
        let arrivals: Vec<u64> = (0..6)
            .flat_map(|at| vec![u64::from(at); code / 3_usize.pow(at) % 3])
            .collect();
        for size in 1..=3 {
            for linger in 0..=4 {
                let (mut expected, mut waiting) = (vec![], vec![]);
                for now in 0..10 {
                    for round in 0..=arrivals.iter().filter(|&&at| at == now).count() {
                        if round > 0 {
                            waiting.push(now + linger);
                        }
                        if waiting.len() == size || waiting.first() == Some(&now) {
                            expected.push((now, waiting.len()));
                            waiting.clear();
                        }
                    }
                }
                check(&arrivals, size, linger, &expected);
            }
        }
    }
}
