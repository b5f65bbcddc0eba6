use super::{Disk, Down, Marks, Message, Phone, Server, Tick, Up};
use counted::{expect, lines, lines_with, no_panic};

#[test]
fn new_message_is_numbered_and_sent_to_all_members() {
    serve(3, false, &[(0, send(0, "b")), (0, send(1, "a"))]);
    serve(2, false, &[(0, send(0, "a")), (0, send(1 << 16, "a"))]);
}

#[test]
fn duplicates_are_detected_by_sender_and_local_id() {
    serve(
        2,
        false,
        &[
            (0, send(1, "ok")),
            (0, send(0, "ok")),
            (1, send(0, "ok")),
            (0, send(1, "ok")),
        ],
    );
    serve(12, false, &[(1, send(11, "ok")), (11, send(1, "ok"))]);
}

#[test]
fn a_message_is_kept_until_all_have_acknowledged_it() {
    let resume = |n| Up::Resume(marks(n, 0));
    serve(
        2,
        false,
        &[
            (0, send(0, "a")),
            (0, send(1, "b")),
            (1, resume(0)),
            (1, resume(1)),
            (1, resume(0)),
            (0, ack(2, 0)),
            (1, ack(2, 0)),
        ],
    );
}

#[test]
fn ticks_wait_for_slowest_other_member() {
    serve(
        3,
        false,
        &[
            (0, send(0, "a")),
            (0, send(1, "b")),
            (1, ack(2, 0)),
            (2, ack(1, 1)),
            (1, ack(2, 2)),
            (1, ack(2, 0)),
            (1, ack(0, 0)),
        ],
    );
}

#[test]
fn watermarks_advance_independently() {
    for frame in [Up::Ack, Up::Resume] {
        let mut frames = Vec::from_iter((0..3).map(|local| (0, send(local, "a"))));
        frames.extend([marks(2, 0), marks(1, 1), marks(3, 0)].map(|marks| (1, frame(marks))));
        serve(2, false, &frames);
    }
}

#[test]
fn restart_loses_nothing() {
    serve(
        2,
        true,
        &[
            (0, send(0, "a")),
            (0, ack(1, 1)),
            (1, ack(1, 0)),
            (0, send(0, "a")),
            (0, send(1, "b")),
        ],
    );
}

#[test]
fn long_offline_period_loses_nothing() {
    let (mut server, mut disk) = (Server::new(2), Disk::default());
    for local in (0..1_100).chain([0]) {
        server.on_frame(&mut disk, 0, send(local, "a"));
    }
    let mut got = server.on_frame(&mut disk, 1, Up::Resume(marks(0, 0)));
    got.retain(|frame| matches!(frame.1, Down::Message(_)));
    expect!(
        got.len(),
        1_100,
        "1,100 messages, then the first one again: number of messages returned for a Resume"
    );
}

#[test]
fn phone_resends_only_unstored_messages() {
    for text in [" Né\n", ""] {
        let mut phone = Phone::default();
        expect!(phone.send(text), send(0, text), "send");
        let mut got = phone.on_connect();
        got.retain(|frame| matches!(frame, Up::Send { .. }));
        expect!(
            got,
            vec![send(0, text)],
            "the frames that on_connect resends"
        );
    }
    let mut phone = Phone::default();
    for local in 0..3 {
        expect!(phone.send("ok"), send(local, "ok"), "send");
    }
    expect!(
        phone.on_frame(Down::Stored { local: 1, seq: 1 }),
        None,
        "the reply to Stored"
    );
    for _ in 0..2 {
        let mut got = phone.on_connect();
        got.sort_by_key(|frame| matches!(frame, Up::Send { .. }));
        expect!(
            got,
            vec![Up::Resume(marks(0, 0)), send(0, "ok"), send(2, "ok")],
            "on_connect after three sends, of which the second was stored"
        );
    }
}

#[test]
fn a_phone_shows_messages_once_and_without_gaps() {
    let mut phone = Phone::default();
    let message = |seq| Message {
        seq,
        from: 1,
        text: "ok".into(),
    };
    let order = [1, 1, 4, 2, 1];
    for (i, has) in [1, 1, 1, 2, 2].into_iter().enumerate() {
        let what = format!("after messages {:?}", &order[..=i]);
        expect!(
            phone.on_frame(Down::Message(message(order[i]))),
            Some(ack(has, 0)),
            "the reply {what}"
        );
        expect!(
            phone.shown.clone(),
            Vec::from_iter((1..=has).map(message)),
            "the screen {what}"
        );
    }
    expect!(phone.read(), ack(2, 2), "read, with two messages shown");
    expect!(
        phone.on_connect(),
        vec![Up::Resume(marks(2, 2))],
        "on_connect, with two messages shown and read"
    );
    expect!(
        phone.on_frame(Down::Message(message(1))),
        Some(ack(2, 2)),
        "message 1 again, after reading"
    );
    let mut phone = Phone::default();
    phone.on_frame(Down::Message(message(1)));
    phone.read();
    expect!(
        phone.on_frame(Down::Message(message(2))),
        Some(ack(2, 1)),
        "message 2, after reading message 1"
    );
    expect!(
        phone.on_connect(),
        vec![Up::Resume(marks(2, 1))],
        "on_connect, with two messages shown and one read"
    );
}

#[test]
fn tick_shows_furthest_status_reported_by_server() {
    use Tick::*;
    let (stored, ticks) = (
        || Down::Stored { local: 0, seq: 5 },
        |d, r| Down::Ticks(marks(d, r)),
    );
    for script in [
        vec![
            (stored(), Sent),
            (ticks(4, 4), Sent),
            (ticks(5, 4), Delivered),
            (ticks(4, 4), Delivered),
            (stored(), Delivered),
            (ticks(5, 5), Read),
            (ticks(5, 4), Read),
        ],
        vec![(ticks(6, 0), Pending), (stored(), Delivered)],
        vec![
            (ticks(6, 0), Pending),
            (ticks(5, 5), Pending),
            (stored(), Read),
            (ticks(7, 0), Read),
        ],
    ] {
        let (mut phone, mut came) = (Phone::default(), vec![]);
        phone.send("a");
        for (frame, expected) in script {
            came.push(frame.clone());
            expect!(phone.on_frame(frame), None, "the reply to Stored or Ticks");
            expect!(
                phone.tick(0),
                expected,
                "the phone sends a message and receives:\n{}\ntick(0)",
                lines(&came)
            );
        }
    }
}

#[test]
fn all_phones_converge_after_network_recovers() {
    seeded::cases(150, |rng| {
        let n = rng.range(2..=4);
        let (mut server, mut phones) = (Checked::new(n), rng.vec(n, |_| Phone::default()));
        let (mut ups, mut downs, mut ticks) = (vec![], vec![], vec![vec![]; n]);
        for _ in 0..rng.size() * 2 {
            let who = rng.below(n);
            match rng.weighted(&[2, 1, 1, 1, 8, 16]) {
                0 => {
                    ups.push((who, phones[who].send(["ok", " Né\n", ""][rng.below(3)])));
                    ticks[who].push(Tick::Pending);
                }
                1 => ups.push((who, phones[who].read())),
                2 => {
                    ups.retain(|frame| frame.0 != who || rng.chance(0.5));
                    downs.retain(|frame: &(usize, Down)| frame.0 != who);
                    ups.extend(
                        phones[who]
                            .on_connect()
                            .into_iter()
                            .map(|frame| (who, frame)),
                    );
                }
                3 => server.server = Server::new(n),
                4 if !ups.is_empty() => {
                    let (from, frame) = draw(rng, &mut ups);
                    downs.extend(server.on_frame(from, frame));
                }
                5 if !downs.is_empty() => {
                    let (to, frame) = draw(rng, &mut downs);
                    ups.extend(phones[to].on_frame(frame).map(|frame| (to, frame)));
                }
                _ => {}
            }
            for (local, before) in ticks[who].iter_mut().enumerate() {
                let (got, most) = (phones[who].tick(local), server.tick(who, local));
                assert!(
                    *before <= got && got <= most,
                    "phone {who}, tick({local}): expected a status between {before:?} and \
                     {most:?}, got {got:?}"
                );
                *before = got;
            }
        }
        // The network recovers: every member connects and reads, three times.
        for who in (0..n).cycle().take(3 * n) {
            let mut ups: Vec<_> = phones[who]
                .on_connect()
                .into_iter()
                .map(|frame| (who, frame))
                .collect();
            ups.push((who, phones[who].read()));
            for _ in 0..2 {
                for (from, frame) in std::mem::take(&mut ups) {
                    for (to, frame) in server.on_frame(from, frame) {
                        ups.extend(phones[to].on_frame(frame).map(|frame| (to, frame)));
                    }
                }
            }
        }
        for (phone, ticks) in phones.iter().zip(ticks) {
            expect!(
                &phone.shown,
                &server.log,
                "a phone's screen after the network has recovered"
            );
            for local in 0..ticks.len() {
                expect!(
                    phone.tick(local),
                    Tick::Read,
                    "a message's status after all members have read it"
                );
            }
        }
    });
}

/// Removes a random frame from the network, sometimes leaving a duplicate behind.
fn draw<T: Clone>(rng: &mut seeded::Rng, frames: &mut Vec<T>) -> T {
    let at = rng.below(frames.len());
    if rng.chance(0.2) {
        frames[at].clone()
    } else {
        frames.remove(at)
    }
}

fn marks(delivered: u64, read: u64) -> Marks {
    Marks { delivered, read }
}

fn ack(delivered: u64, read: u64) -> Up {
    Up::Ack(marks(delivered, read))
}

fn send(local: usize, text: &str) -> Up {
    Up::Send {
        local,
        text: text.into(),
    }
}

fn serve(members: usize, restarts: bool, frames: &[(usize, Up)]) {
    let mut checked = Checked::new(members);
    for (from, frame) in frames {
        if restarts {
            checked.server = Server::new(members);
        }
        checked.on_frame(*from, frame.clone());
    }
}

/// The learner's server, paired with a reference model that never loses state.
struct Checked {
    server: Server,
    disk: Disk,
    came: Vec<(usize, Up)>,
    log: Vec<Message>,
    keys: Vec<(usize, usize)>,
    marks: Vec<Marks>,
}

impl Checked {
    fn new(n: usize) -> Self {
        Self {
            server: Server::new(n),
            disk: Disk::default(),
            came: vec![],
            log: vec![],
            keys: vec![],
            marks: vec![marks(0, 0); n],
        }
    }

    fn seq(&self, from: usize, local: usize) -> Option<u64> {
        Some(self.keys.iter().position(|&key| key == (from, local))? as u64 + 1)
    }

    fn others(&self, who: usize) -> Marks {
        let mut low = marks(u64::MAX, u64::MAX);
        for m in self.marks[..who].iter().chain(&self.marks[who + 1..]) {
            low = marks(low.delivered.min(m.delivered), low.read.min(m.read));
        }
        low
    }

    fn tick(&self, who: usize, local: usize) -> Tick {
        let (seq, low) = (self.seq(who, local), self.others(who));
        seq.map_or(Tick::Pending, |seq| {
            [Tick::Sent, Tick::Delivered, Tick::Read]
                [usize::from(seq <= low.delivered) + usize::from(seq <= low.read)]
        })
    }

    fn on_frame(&mut self, from: usize, frame: Up) -> Vec<(usize, Down)> {
        let (all, mut expected) = (0..self.marks.len(), vec![]);
        match frame.clone() {
            Up::Send { local, text } => {
                let known = self.seq(from, local);
                let seq = known.unwrap_or(self.log.len() as u64 + 1);
                expected.push((from, Down::Stored { local, seq }));
                if known.is_none() {
                    let message = Message { seq, from, text };
                    expected.extend(all.map(|to| (to, Down::Message(message.clone()))));
                    self.log.push(message);
                    self.keys.push((from, local));
                }
            }
            Up::Ack(new) | Up::Resume(new) => {
                let old = self.marks[from];
                self.marks[from] = marks(old.delivered.max(new.delivered), old.read.max(new.read));
                expected.extend(all.map(|to| (to, Down::Ticks(self.others(to)))));
            }
        }
        let has = self.marks[from].delivered;
        if let Up::Resume(_) = frame {
            expected.extend(
                self.log
                    .iter()
                    .skip(has as usize)
                    .map(|m| (from, Down::Message(m.clone()))),
            );
        }
        self.came.push((from, frame.clone()));
        let frames = lines_with(&self.came, |(from, frame)| {
            format!("member {from} sends {frame:?}")
        });
        let came = format_args!("a group of {}\n{frames}", self.marks.len());
        let mut got = no_panic!(self.server.on_frame(&mut self.disk, from, frame), "{came}");
        for frames in [&mut got, &mut expected] {
            frames.sort_by_key(|(to, frame)| (*to, matches!(frame, Down::Message(_))));
        }
        let show = |(to, frame): &(usize, Down)| format!("  to member {to}: {frame:?}");
        assert!(
            got == expected,
            "{came}\nthe server's reply to the last frame\nexpected:\n{}\nactual:\n{}",
            lines_with(&expected, show),
            lines_with(&got, show)
        );
        let kept: Vec<u64> = self.disk.queue.iter().map(|m| m.seq).collect();
        let owed: Vec<u64> =
            (has.min(self.others(from).delivered) + 1..=self.log.len() as u64).collect();
        expect!(
            kept,
            owed,
            "{came}\nthe sequence numbers of the messages that are still queued on disk"
        );
        got
    }
}
