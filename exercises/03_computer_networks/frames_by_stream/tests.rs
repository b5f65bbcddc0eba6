use super::{Frame, collect};
use counted::{expect, lines_with};

fn check(sent: &[(u32, &[u8], bool)]) {
    let frames: Vec<_> = sent
        .iter()
        .map(|&(stream, data, end)| Frame {
            stream,
            data: data.to_vec(),
            end,
        })
        .collect();
    let body = |id| {
        sent.iter()
            .filter(|f| f.0 == id)
            .flat_map(|f| f.1.to_vec())
            .collect()
    };
    let expected: Vec<(u32, Vec<u8>)> = sent
        .iter()
        .filter(|f| f.2)
        .map(|f| (f.0, body(f.0)))
        .collect();
    expect!(
        collect(&frames),
        expected,
        "the streams and their bodies after these frames:\n{}",
        lines_with(sent, |(id, data, end)| format!(
            "stream {id}, data {data:?}, end: {end}"
        ))
    );
}

#[test]
fn concatenates_frames_of_a_stream() {
    check(&[(1, &[7], false), (1, &[7], false), (1, &[8, 9], true)]);
}

#[test]
fn any_frame_may_be_empty() {
    check(&[(1, &[], true)]);
    check(&[(1, &[], false), (1, &[7], false), (1, &[], true)]);
}

#[test]
fn omits_incomplete_bodies() {
    check(&[]);
    check(&[(1, &[7], false)]);
}

#[test]
fn returns_bodies_in_completion_order() {
    check(&[(1, &[7], false), (3, &[8], true), (1, &[9], true)]);
}

#[test]
fn keeps_interleaved_streams_separate() {
    seeded::cases(200, |rng| {
        let mut open = vec![1, 2, 3, 5, 7, 9, 11, 257, 65_537, u32::MAX >> 1];
        let bytes = rng.bytes(64);
        let mut sent = Vec::new();
        while !open.is_empty() && sent.len() < 40 {
            let (i, from, end) = (rng.below(open.len()), rng.below(60), rng.chance(0.25));
            sent.push((open[i], &bytes[from..from + rng.below(4)], end));
            if end {
                open.remove(i);
            }
            check(&sent);
        }
    });
}

#[test]
fn handles_many_streams_and_large_bodies() {
    let frame = |i: u32, len, end| Frame {
        stream: (i << 22) + 1,
        data: vec![7; len],
        end,
    };
    let mut frames = vec![frame(0, 70_000, false)];
    for end in [false, true] {
        frames.extend((0..300).map(|i| frame(i, 1, end)));
    }
    let bodies = collect(&frames);
    let got = (bodies.len(), bodies.iter().map(|body| body.1.len()).sum());
    assert!(
        got == (300, 70_600_usize) && bodies[0].1.len() == 70_002,
        "300 open streams, the first with 70,002 bytes and the others with 2: \
         expected 300 such bodies with 70,600 bytes, got (bodies, bytes) {got:?}"
    );
}
