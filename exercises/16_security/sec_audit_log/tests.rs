use super::Alert::{BruteForce, PasswordSpraying};
use super::Tampering::{BadEntry, Rewritten, Truncated};
use super::keys::{Key, next_key};
use super::{AuditLog, Checkpoint, Detector, Entry, Event, verify};
use counted::{Alloc, allocations};
use std::collections::BTreeSet;
use std::net::{IpAddr, Ipv4Addr};

#[global_allocator]
static ALLOCATOR: Alloc = Alloc;

const KEY: Key = [7; 32];
const COUNT: usize = 12;

fn event(time: u64, actor: &str, action: &str, details: &[(&str, &str)]) -> Event {
    let details = details
        .iter()
        .map(|&(name, value)| (name.into(), value.into()))
        .collect();
    Event {
        time,
        actor: actor.into(),
        action: action.into(),
        details,
    }
}

fn empty_log() -> AuditLog {
    AuditLog {
        key: KEY,
        head: Checkpoint::default(),
    }
}

/// Returns the entries, and the server's state after 0, 1, 2 and so on of them.
fn history() -> (Vec<Entry>, Vec<AuditLog>) {
    let (mut log, mut states) = (empty_log(), vec![empty_log()]);
    let append = |time| {
        let entry = log.append(event(
            time,
            "ann",
            "export",
            &[("rows", "10"), ("token", "abc")],
        ));
        states.push(log.clone());
        entry
    };
    ((0..COUNT as u64).map(append).collect(), states)
}

fn ip(number: u32) -> IpAddr {
    Ipv4Addr::from(0x0a00_0000 + number).into()
}

#[test]
fn untouched_log_verifies_against_every_checkpoint() {
    let (entries, states) = history();
    assert_eq!(
        verify(&[], &KEY, Checkpoint::default()),
        Ok(()),
        "an empty log"
    );
    for (count, state) in states.iter().enumerate() {
        let tag = entries[..count].last().map_or([0; 32], |entry| entry.tag);
        assert_eq!(
            state.head,
            Checkpoint { count, tag },
            "the head after {count} entries"
        );
        assert_eq!(
            verify(&entries, &KEY, state.head),
            Ok(()),
            "a checkpoint after {count} entries"
        );
    }
}

#[test]
fn secrets_are_redacted() {
    let details = |secret| {
        [
            ("New_Password", secret),
            ("note", "lost token"),
            ("x-TOKEN-id", secret),
            ("secret", secret),
        ]
    };
    let entry = empty_log().append(event(1, "zoë", "login", &details("hunter2")));
    assert_eq!(
        entry.event,
        event(1, "zoë", "login", &details("[redacted]"))
    );
}

#[test]
fn every_change_to_an_event_is_detected() {
    let mut pairs = vec![
        (event(1, "a", "b", &[]), event(1 + (1 << 32), "a", "b", &[])),
        (event(1, "1a", "b", &[]), event(11, "a", "b", &[])),
        (event(1, "a", "b", &[]), event(1, "x", "b", &[])),
        (event(1, "a", "b", &[]), event(1, "a", "x", &[])),
        (event(1, "a", "b", &[]), event(1, "a", "b", &[("", "")])),
        (
            event(1, "a", "b", &[("c", "d")]),
            event(1, "a", "b", &[("x", "d")]),
        ),
        (
            event(1, "a", "b", &[("token", "d")]),
            event(1, "a", "b", &[("token", "x")]),
        ),
        (
            event(1, "a", "b", &[("c", "d"), ("e", "f")]),
            event(1, "a", "b", &[("e", "f"), ("c", "d")]),
        ),
    ];
    for separator in (0..128)
        .map(|byte| char::from(byte).to_string())
        .chain([String::new()])
    {
        let (left, right) = (format!("a{separator}b"), format!("b{separator}c"));
        pairs.push((event(1, &left, "c", &[]), event(1, "a", &right, &[])));
        pairs.push((
            event(1, "", "", &[(&left, "c")]),
            event(1, "", "", &[("a", &right)]),
        ));
    }
    for (original, changed) in pairs {
        let mut entry = empty_log().append(original.clone());
        entry.event = changed.clone();
        assert_eq!(
            verify(&[entry], &KEY, Checkpoint::default()),
            Err(BadEntry(0)),
            "{original:?} was changed to {changed:?}"
        );
    }
}

#[test]
fn first_bad_entry_is_reported() {
    let (entries, states) = history();
    for index in 0..COUNT - 1 {
        let check = |change: &str, apply: &dyn Fn(&mut Vec<Entry>), bad| {
            let mut entries = entries.clone();
            apply(&mut entries);
            assert_eq!(
                verify(&entries, &KEY, states[COUNT].head),
                Err(BadEntry(bad)),
                "entry {index} was {change}"
            );
        };
        check("deleted", &|entries| drop(entries.remove(index)), index);
        check(
            "swapped with the next",
            &|entries| entries.swap(index, index + 1),
            index,
        );
        check(
            "duplicated",
            &|entries| entries.insert(index, entries[index].clone()),
            index + 1,
        );
        check(
            "given another tag",
            &|entries| entries[index].tag[31] ^= 1,
            index,
        );
    }
}

#[test]
fn truncation_before_the_checkpoint_is_detected() {
    let (entries, states) = history();
    for length in 0..=COUNT {
        let expected = if length < 8 { Err(Truncated) } else { Ok(()) };
        assert_eq!(
            verify(&entries[..length], &KEY, states[8].head),
            expected,
            "{length} entries, checkpoint at 8"
        );
    }
}

#[test]
fn key_is_replaced_after_every_entry() {
    let (_, states) = history();
    for index in 0..COUNT {
        assert_eq!(
            states[index + 1].key,
            next_key(&states[index].key),
            "the key after entry {index}"
        );
    }
}

#[test]
fn stolen_key_cannot_forge_earlier_entries() {
    let (entries, states) = history();
    for index in 0..COUNT {
        let mut forger = AuditLog {
            key: states[index + 1].key,
            head: states[index].head,
        };
        let mut forged = entries[..index].to_vec();
        forged.push(forger.append(event(0, "bob", "export", &[])));
        assert_eq!(
            verify(&forged, &KEY, Checkpoint::default()),
            Err(BadEntry(index)),
            "entry {index} was re-signed with the key that the server held afterward"
        );
    }
}

#[test]
fn checkpoint_exposes_entries_rewritten_after_a_takeover() {
    let (entries, states) = history();
    for index in 0..8 {
        let (mut forger, mut forged) = (states[index].clone(), entries.clone());
        forged[index].event.actor = "bob".into();
        for entry in &mut forged[index..] {
            *entry = forger.append(entry.event.clone());
        }
        assert_eq!(
            verify(&forged, &KEY, states[8].head),
            Err(Rewritten),
            "entry {index} was changed and the rest re-signed, with a checkpoint at 8"
        );
    }
}

#[test]
fn brute_force_is_detected_across_addresses() {
    for (last, expected) in [(299, &[BruteForce][..]), (300, &[])] {
        let mut detector = Detector::default();
        for time in 0..4 {
            assert_eq!(
                detector.failed_login(time, "ann", ip(time as u32)),
                [],
                "the failure at time {time}"
            );
        }
        assert_eq!(
            detector.failed_login(last, "ann", ip(9)),
            expected,
            "failures at 0, 1, 2, 3 and {last}"
        );
    }
}

#[test]
fn password_spraying_is_detected_across_accounts() {
    let mut detector = Detector::default();
    for account in [1, 1, 2, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11] {
        let expected = &[PasswordSpraying][..usize::from(account >= 10)];
        assert_eq!(
            detector.failed_login(0, &account.to_string(), ip(1)),
            expected,
            "{account} accounts from one address"
        );
    }
}

#[test]
fn detector_matches_a_model() {
    seeded::cases(20, |rng| {
        let (mut detector, mut now, mut window) = (Detector::default(), 0, Vec::new());
        for _ in 0..150 {
            now += rng.range(0..=2u64) * 10;
            let (account, source) = (rng.below(13), rng.range(0..2));
            window.retain(|&(time, _, _)| now - time < 300);
            window.push((now, account, source));
            let failures = window.iter().filter(|failure| failure.1 == account).count();
            let targets: BTreeSet<_> = window
                .iter()
                .filter(|failure| failure.2 == source)
                .map(|failure| failure.1)
                .collect();
            let rules = [
                (failures >= 5).then_some(BruteForce),
                (targets.len() >= 10).then_some(PasswordSpraying),
            ];
            let expected: Vec<_> = rules.into_iter().flatten().collect();
            assert_eq!(
                detector.failed_login(now, &account.to_string(), ip(source)),
                expected,
                "the last of these (time, account, address) failures: {window:?}"
            );
        }
    });
}

#[test]
fn detector_forgets_old_failures() {
    let mut detector = Detector::default();
    let ((), used) = allocations(|| {
        for number in 0..5000 {
            detector.failed_login(u64::from(number) * 30, &number.to_string(), ip(number));
        }
    });
    assert!(
        used.left < 50_000,
        "5,000 failures, at most 10 per window: expected under 50,000 bytes in use, got {}",
        used.left
    );
}

#[test]
fn tag_depends_on_the_previous_tag() {
    let tag_after = |tag| {
        let mut log = AuditLog {
            key: KEY,
            head: Checkpoint { count: 1, tag },
        };
        log.append(event(1, "ann", "export", &[])).tag
    };
    for byte in 0..32 {
        let mut other = [1; 32];
        other[byte] = 2;
        assert!(
            tag_after([1; 32]) != tag_after(other),
            "the same key and event after previous tags that differ in byte {byte}: expected different tags, got the same one"
        );
    }
}

#[test]
fn the_example_from_the_statement() {
    let (entries, states) = history();
    let (mut edited, mut deleted) = (entries[..5].to_vec(), entries[..5].to_vec());
    edited[2].event.actor = "bob".into();
    deleted.remove(2);
    for (change, entries, expected) in [
        ("edit entry 2", &edited[..], Err(BadEntry(2))),
        ("delete entry 2", &deleted[..], Err(BadEntry(2))),
        ("keep entries 0 to 2", &entries[..3], Err(Truncated)),
        ("keep entries 0 to 3", &entries[..4], Ok(())),
    ] {
        assert_eq!(
            verify(entries, &KEY, states[4].head),
            expected,
            "five entries and a checkpoint at 4: {change}"
        );
    }
}

#[test]
fn verify_checks_every_tag_and_then_the_checkpoint() {
    let (entries, states) = history();
    for length in 1..=4 {
        for (count, state) in (1..).zip(&states[1..=4]) {
            let mut checkpoint = state.head;
            checkpoint.tag[8 * count - length] ^= 1;
            let what = format!("{length} entries, and a checkpoint at {count} with another tag");
            let expected = if length < count { Truncated } else { Rewritten };
            assert_eq!(
                verify(&entries[..length], &KEY, checkpoint),
                Err(expected),
                "{what}"
            );
            for bad in 0..length {
                let mut entries = entries[..length].to_vec();
                entries[bad].tag[8 * bad + count] ^= 1;
                assert_eq!(
                    verify(&entries, &KEY, checkpoint),
                    Err(BadEntry(bad)),
                    "{what}; entry {bad} has a wrong tag"
                );
            }
        }
    }
}

#[test]
fn empty_and_repeated_secrets_are_redacted() {
    let details = |first, second| {
        [
            ("token", first),
            ("pass", "word"),
            ("token", second),
            ("apiSecretKey", first),
        ]
    };
    let entry = empty_log().append(event(1, "token", "password", &details("", "abc")));
    assert_eq!(
        entry.event,
        event(1, "token", "password", &details("[redacted]", "[redacted]"))
    );
}

#[test]
fn every_change_to_the_details_is_detected() {
    let original = event(1, "a", "b", &[("c", "d"), ("e", "f"), ("g", "h")]);
    let mut changes = vec![
        event(1, "a", "b", &[("c", "d"), ("e", "F"), ("g", "h")]),
        event(1, "a", "b", &[("c", "d"), ("E", "f"), ("g", "h")]),
        event(1, "a", "b", &[("c", "d"), ("f", "e"), ("g", "h")]),
        event(1, "a", "b", &[("c", "d"), ("e", "f"), ("g", "h ")]),
        event(
            1,
            "a",
            "b",
            &[("c", "d"), ("e", "f"), ("g", "h"), ("c", "d")],
        ),
    ];
    for separator in ["", "\0", "\n", "\u{1e}", ",", ";", "|", "&"] {
        for equals in [separator, "=", ":", "\u{1f}"] {
            changes.push(event(
                1,
                "a",
                "b",
                &[("c", "d"), ("e", &format!("f{separator}g{equals}h"))],
            ));
            changes.push(event(
                1,
                "a",
                &format!("b{separator}c{equals}d"),
                &[("e", "f"), ("g", "h")],
            ));
        }
    }
    for changed in changes {
        let mut entry = empty_log().append(original.clone());
        entry.event = changed.clone();
        assert_eq!(
            verify(&[entry], &KEY, Checkpoint::default()),
            Err(BadEntry(0)),
            "{original:?} was changed to {changed:?}"
        );
    }
}

#[test]
fn detector_forgets_old_failures_of_an_active_account_or_address() {
    for (accounts, addresses) in [(1, 1), (1, 10_000), (10_000, 1)] {
        let mut detector = Detector::default();
        let ((), used) = allocations(|| {
            for number in 0..10_000 {
                let now = 1_700_000_000 + u64::from(number) * 100;
                detector.failed_login(
                    now,
                    &(number % accounts).to_string(),
                    ip(number % addresses),
                );
            }
        });
        assert!(
            used.left < 50_000,
            "10,000 failures, 3 per window, on {accounts} accounts from {addresses} addresses: expected under 50,000 bytes in use, got {}",
            used.left
        );
    }
}

#[test]
fn a_value_cannot_absorb_the_next_detail() {
    // Common ways to write a length of 1: as text, and as an integer in either byte order.
    let mut lengths = Vec::from(["1", "1:", "1,", "1;", "1|", "1 "].map(String::from));
    for width in [1, 2, 4, 8] {
        let zeros = "\0".repeat(width - 1);
        lengths.extend([format!("{zeros}\u{1}"), format!("\u{1}{zeros}")]);
    }
    for length in lengths {
        // Both events have two details, so encoding their number doesn't tell them apart.
        let (first, second) = (format!("d{length}ef"), format!("f{length}gh"));
        let original = event(1, "a", "b", &[("c", "d"), ("e", &second)]);
        let changed = event(1, "a", "b", &[("c", &first), ("g", "h")]);
        let mut entry = empty_log().append(original.clone());
        entry.event = changed.clone();
        assert_eq!(
            verify(&[entry], &KEY, Checkpoint::default()),
            Err(BadEntry(0)),
            "{original:?} was changed to {changed:?}"
        );
    }
}
