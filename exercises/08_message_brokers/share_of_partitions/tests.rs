use super::shares;
use counted::expect;

fn check(members: &[&str], partitions: u32) {
    let mut expected: Vec<_> = members
        .iter()
        .map(|name| (name.to_string(), vec![]))
        .collect();
    expected.sort();
    let mut owners: Vec<_> = (0..members.len())
        .cycle()
        .take(partitions as usize)
        .collect();
    owners.sort();
    for (owner, partition) in owners.into_iter().zip(0..) {
        expected[owner].1.push(partition);
    }
    expect!(
        shares(members, partitions),
        expected,
        "shares({members:?}, {partitions})"
    );
}

#[test]
fn assigns_contiguous_ranges() {
    check(&["m1", "m2"], 4);
}

#[test]
fn first_members_get_the_extra_partitions() {
    check(&["m1", "m2", "m3"], 5);
}

#[test]
fn members_are_sorted() {
    check(&["m2", "m1"], 2);
    check(&["b", " c", "B", "", "b "], 7);
}

#[test]
fn a_member_without_partitions_is_listed() {
    check(&["m1", "m2"], 1);
}

#[test]
fn every_small_group_follows_the_rules() {
    for partitions in (0..=12).chain([301]) {
        for count in 0..=5 {
            check(&["m2", "m10", "Zoë", "é", "a"][..count], partitions);
        }
    }
}

#[test]
fn a_large_group_follows_the_rules() {
    let names: Vec<String> = (0..300).map(|i| format!("m{i:03}")).collect();
    let got = shares(
        &names.iter().map(String::as_str).collect::<Vec<_>>(),
        90_299,
    );
    for i in 0..300 {
        expect!(
            got.get(i).map(|(_, run)| (run.first().copied(), run.len())),
            Some((Some(301 * i as u32), if i < 299 { 301 } else { 300 })),
            "90,299 partitions for 300 members: (first, count) for member {i}"
        );
    }
}
