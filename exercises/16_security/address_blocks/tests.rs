use super::{in_block, is_public};
use counted::expect;
use std::net::Ipv4Addr;

const SPECIAL: [(Ipv4Addr, u32); 6] = [
    (Ipv4Addr::new(10, 0, 0, 0), 8),
    (Ipv4Addr::new(172, 16, 0, 0), 12),
    (Ipv4Addr::new(192, 168, 0, 0), 16),
    (Ipv4Addr::new(127, 0, 0, 0), 8),
    (Ipv4Addr::new(169, 254, 0, 0), 16),
    (Ipv4Addr::new(100, 64, 0, 0), 10),
];

#[test]
fn addresses_are_compared_as_numbers() {
    check(Ipv4Addr::new(10, 1, 2, 3), SPECIAL[0], true);
    check(Ipv4Addr::new(100, 1, 2, 3), SPECIAL[0], false);
}

#[test]
fn block_includes_its_first_and_last_address() {
    for block in SPECIAL {
        for (ip, inside) in edges(block) {
            check(ip, block, inside);
        }
    }
}

#[test]
fn compares_exactly_the_prefix_bits() {
    let block = Ipv4Addr::new(203, 0, 113, 77);
    for bits in 1..=32 {
        check(block, (block, bits), true);
        for flipped in 0..32 {
            check(
                (u32::from(block) ^ (1 << (31 - flipped))).into(),
                (block, bits),
                flipped >= bits,
            );
        }
    }
}

#[test]
fn zero_length_prefix_matches_everything() {
    let ends = [Ipv4Addr::UNSPECIFIED, Ipv4Addr::BROADCAST];
    for block in ends {
        for ip in ends {
            check(ip, (block, 0), true);
            assert!(
                !is_public(ip, &[(block, 0)]),
                "is_public({ip}, [({block}, 0)]): expected false, got true"
            );
        }
    }
}

#[test]
fn address_outside_all_blocks_is_public() {
    for length in 0..=SPECIAL.len() {
        let list = &SPECIAL[..length];
        for block in SPECIAL {
            for (ip, inside) in edges(block) {
                let expected = !(inside && list.contains(&block));
                expect!(is_public(ip, list), expected, "is_public({ip}, {list:?})");
            }
        }
    }
}

#[test]
fn blocks_may_overlap_or_contain_one_address() {
    let ip = Ipv4Addr::new(10, 1, 2, 3);
    for list in [
        &[(ip, 32)][..],
        &[(ip, 8), (ip, 16)],
        &[SPECIAL[0], (Ipv4Addr::new(10, 0, 1, 0), 24)],
        &[SPECIAL[0], (SPECIAL[0].0, 16)],
        &[(SPECIAL[0].0, 16), SPECIAL[0]],
        &[(Ipv4Addr::new(11, 9, 9, 9), 7)],
    ] {
        assert!(
            !is_public(ip, list),
            "is_public({ip}, {list:?}): expected false, got true"
        );
    }
}

fn edges((block, bits): (Ipv4Addr, u32)) -> [(Ipv4Addr, bool); 4] {
    let first = u32::from(block);
    let after = first + 2u32.pow(32 - bits);
    [
        (first, true),
        (after - 1, true),
        (first - 1, false),
        (after, false),
    ]
    .map(|(ip, inside)| (ip.into(), inside))
}

#[track_caller]
fn check(ip: Ipv4Addr, (block, bits): (Ipv4Addr, u32), expected: bool) {
    expect!(
        in_block(ip, block, bits),
        expected,
        "{ip} in {block}/{bits}"
    );
}
