use super::two_camps;
use counted::problem::bounded::{large, run};
use seeded::cases;

#[test]
fn separates_rivals() {
    let camps = two_camps(3, &vec![(0, 1), (1, 2)].into());
    assert!(
        matches!(
            camps.as_deref(),
            Some([true, false, true] | [false, true, false])
        ),
        "two_camps(3, [(0, 1), (1, 2)]): expected service 1 alone in its group, got {camps:?}"
    );

    check(4, &[(0, 2), (1, 3), (2, 3)]);
    check(2, &[(1, 0), (1, 0)]);
}

#[test]
fn triangle_cannot_be_split() {
    check(3, &[(0, 1), (1, 2), (2, 0)]);
}

#[test]
fn checks_every_component() {
    check(0, &[]);
    check(2, &[]);
    check(4, &[(1, 2), (2, 3), (3, 1)]);
}

#[test]
fn rejects_self_loop() {
    check(1, &[(0, 0)]);
}

#[test]
fn random_cases_match_brute_force() {
    cases(1_000, |rng| {
        let n = 2 + rng.size() / 16;
        let m = rng.below(n + 3);
        check(
            n,
            &rng.vec(m, |rng| {
                let a = rng.below(n);
                (a, (a + rng.range(1..n)) % n)
            }),
        );
    });
}

#[test]
fn very_long_chains_need_one_search() {
    large(
        "65,537 services; the first and the last are rivals",
        10,
        || {
            let rivals = [(0, 65_536)];
            let camps = two_camps(65_537, &rivals.to_vec().into()).unwrap_or_default();
            assert!(
                splits(65_537, &rivals, &camps),
                "expected the two to be in different groups"
            );
        },
    );
    large("a chain of 40,000 services", 399_990, || {
        let mut rivals: Vec<_> = (1..40_000)
            .map(|i| ((i - 1) * 7_919 % 40_000, i * 7_919 % 40_000))
            .collect();
        rivals.sort();
        let camps =
            two_camps(40_000, &rivals.clone().into()).expect("expected an assignment, got None");
        assert!(
            splits(40_000, &rivals, &camps),
            "expected an assignment that separates all rivals"
        );
    });
    for (n, how) in [(10_000, "forwards"), (10_001, "backwards")] {
        large(
            &format!("a cycle of {n} services, listed {how}"),
            10 * n as u64,
            move || {
                let mut rivals: Vec<_> = (1..n).map(|i| (i - 1, i)).collect();
                if how == "backwards" {
                    rivals.reverse();
                }
                rivals.push((0, n - 1));
                let got = two_camps(n, &rivals.clone().into());
                if n % 2 == 1 {
                    assert!(got.is_none(), "expected None, got an assignment");
                } else {
                    assert!(
                        got.is_some_and(|camps| splits(n, &rivals, &camps)),
                        "expected an assignment that separates all rivals"
                    );
                }
            },
        );
    }
}

fn splits(n: usize, rivals: &[(usize, usize)], camps: &[bool]) -> bool {
    camps.len() == n && rivals.iter().all(|&(a, b)| camps[a] != camps[b])
}

fn check(n: usize, rivals: &[(usize, usize)]) {
    let what = format!("two_camps({n}, {rivals:?})");
    let got = run(format_args!("{what}"), || {
        two_camps(n, &rivals.to_vec().into())
    });
    if (0..1_u32 << n).any(|bits| rivals.iter().all(|&(a, b)| bits >> a & 1 != bits >> b & 1)) {
        assert!(
            got.as_ref().is_some_and(|camps| splits(n, rivals, camps)),
            "{what}: expected {n} assignments that separate all rivals, got {got:?}"
        );
    } else {
        assert!(got.is_none(), "{what}: expected None, got {got:?}");
    }
}
