use std::sync::Mutex;
use std::sync::mpsc::sync_channel;

use super::{Member, say};
use Outbox::{Closed, Free, Full};

const NAMES: [&str; 4] = ["ann", "bob", "cem", "anna"];
const LINE: &str = " Hi Zoë \n";

#[derive(Clone, Copy, Debug, PartialEq)]
enum Outbox {
    Free,
    Full,
    Closed,
}

#[test]
fn everyone_except_the_sender_receives_the_line() {
    for from in NAMES {
        check(&[Free; 4], from);
    }
}

#[test]
fn sender_does_not_have_to_be_a_member() {
    for from in ["zoe", "Ann", "ann ", ""] {
        check(&[Free, Free], from);
    }
    check(&[], "zoe");
    check(&[Closed], "zoe");
}

#[test]
fn delivers_empty_and_repeated_lines() {
    let (outbox, end) = sync_channel(3);
    let members = Mutex::new(vec![Member {
        name: "bob".into(),
        outbox,
    }]);
    let lines = ["", "hi", "hi"];
    for line in lines {
        say(&members, "ann", line);
    }
    let got: Vec<String> = end.try_iter().collect();
    assert!(
        got == lines,
        "ann says three lines to bob: expected {lines:?}, got {got:?}"
    );
}

#[test]
fn a_member_with_a_closed_outbox_is_removed() {
    check(&[Free, Closed, Free], "ann");
}

#[test]
fn a_long_line_reaches_a_large_room() {
    let (outbox, end) = sync_channel(300);
    let member = |number| Member {
        name: format!("member {number}"),
        outbox: outbox.clone(),
    };
    let members = Mutex::new((0..300).map(member).collect());
    let line = "é".repeat(5_000);
    say(&members, "zoe", &line);
    let got = end.try_iter().filter(|heard| *heard == line).count();
    assert!(
        got == 300,
        "a line of 10,000 bytes to 300 members: {got} got it unchanged"
    );
}

#[test]
fn removes_member_with_full_outbox_at_any_position() {
    counted::ends(|doing| {
        for number in 0..81 {
            let room = [1, 3, 9, 27].map(|digit| [Free, Full, Closed][number / digit % 3]);
            for from in NAMES.into_iter().rev().chain(["zoe"]) {
                doing.note(|| format!("{from} broadcasts to {NAMES:?} with outboxes {room:?}"));
                check(&room, from);
            }
        }
    });
}

#[test]
fn concurrent_broadcasts_reach_all_members_in_the_same_order() {
    // A sender that blocks on a full outbox would hang the rest of this test.
    counted::ends(|doing| {
        doing.note(|| "ann sends to bob, whose outbox is full".to_string());
        check(&[Free, Full], "ann");
    });
    // Long lines take time to copy, so the senders overlap even on a single CPU.
    let padding = ".".repeat(200);
    for _ in 0..3 {
        let (mut members, mut ends) = (Vec::new(), Vec::new());
        for number in 0..40 {
            let (outbox, end) = sync_channel(1200);
            members.push(Member {
                name: format!("member {number}"),
                outbox,
            });
            ends.push(end);
        }
        // These fill up one at a time, so the list changes while the threads are sending.
        let mut slow = Vec::new();
        for number in 0..40 {
            let (outbox, end) = sync_channel(1 + 29 * number);
            members.insert(
                2 * number,
                Member {
                    name: format!("slow {number}"),
                    outbox,
                },
            );
            slow.push(end);
        }
        let members = Mutex::new(members);
        loopback::together(8, |speaker| {
            for line in 0..150 {
                say(&members, "zoe", &format!("{speaker} {line} {padding}"));
            }
        });
        let left = members.lock().expect("nobody has panicked").len();
        // The details depend on the threads' timing, so they stay out of the failure messages.
        if left != 40 {
            eprintln!("{left} members remain");
            panic!(
                "40 of 80 outboxes filled up while 8 threads were sending: expected 40 members to \
                 remain, got a different number"
            );
        }

        let heard: Vec<Vec<String>> = ends.iter().map(|end| end.try_iter().collect()).collect();
        if let Some(lines) = heard.iter().find(|lines| lines.len() != 1200) {
            eprintln!("one outbox has {} lines", lines.len());
            panic!(
                "8 threads sent 150 lines each: expected 1,200 lines in every outbox, got a \
                 different number"
            );
        }

        let mut pairs = heard.iter().flat_map(|lines| heard[0].iter().zip(lines));
        if let Some((first, other)) = pairs.find(|(first, other)| first != other) {
            let [first, other] = [first, other].map(|line| line.trim_end_matches(['.', ' ']));
            eprintln!("where one member received {first:?}, another received {other:?}");
            panic!(
                "8 threads sent concurrently: expected the same order in every outbox, got \
                 different orders"
            );
        }
    }
}

#[track_caller]
fn check(room: &[Outbox], from: &str) {
    let (mut members, mut ends) = (Vec::new(), Vec::new());
    for (name, &state) in NAMES.iter().zip(room) {
        let (outbox, end) = sync_channel(if state == Full { 1 } else { 3 });
        outbox.send("old".to_string()).expect("room for one line");
        members.push(Member {
            name: name.to_string(),
            outbox,
        });
        ends.push((state != Closed).then_some(end));
    }
    let members = Mutex::new(members);
    say(&members, from, LINE);
    let members = members.into_inner().expect("nobody has panicked");
    let done = format!(
        "{from} says {LINE:?} to {:?} with the outboxes {room:?}",
        &NAMES[..room.len()]
    );
    for ((name, &state), end) in NAMES.into_iter().zip(room).zip(ends) {
        if let Some(end) = end {
            let got: Vec<String> = end.try_iter().skip(1).collect();
            let expected = vec![LINE; usize::from(name != from && state == Free)];
            assert!(
                got == expected,
                "{done}\n  new lines for {name}: expected {expected:?}, got {got:?}"
            );
        }
        let got = members.iter().filter(|member| member.name == name).count();
        let expected = usize::from(name == from || state == Free);
        assert!(
            got == expected,
            "{done}\n  entries for {name} on the list: expected {expected}, got {got}"
        );
    }
}
