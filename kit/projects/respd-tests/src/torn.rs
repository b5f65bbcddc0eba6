//! Simulates a power failure by cutting bytes from the append-only file.

use std::fs::File;

use tcp_tests::{Client, Server};

use crate::{Command, Redis, Reply, command, file_sizes};

/// Sends `writes`, and cuts the file to the length that `cut` chooses from its sizes before and after each
/// write. Then restarts the server, and checks the keys a, b and c.
#[track_caller]
pub fn check_torn(server: &mut Server, writes: &[Command], cut: impl FnOnce(&[u64]) -> u64) {
    let mut ann = server.connect("ann");
    let (mut states, mut files) = (vec![state(&mut ann)], vec![file_sizes(server.data_dir())]);
    for write in writes {
        ann.call(write);
        files.push(file_sizes(server.data_dir()));
        states.push(state(&mut ann));
    }
    let sizes_of = |path| {
        files
            .iter()
            .map(|it| *it.get(path).unwrap_or(&0))
            .collect::<Vec<_>>()
    };
    let grew = |path: &_| sizes_of(*path).is_sorted_by(|before, after| before < after);
    let Some(path) = files[writes.len()].keys().find(grew) else {
        ann.fail("no file in DATA_DIR grows with each write")
    };
    let sizes = sizes_of(path);
    let length = cut(&sizes);
    server.kill();
    File::options()
        .write(true)
        .open(path)
        .and_then(|file| file.set_len(length))
        .unwrap();
    let name = path.file_name().unwrap().display();
    server.note(&format!(
        "The test cut {name} from {} to {length} bytes.",
        sizes[writes.len()]
    ));

    server.restart();
    let mut ann = server.connect("ann");
    let recovered = state(&mut ann);
    let complete = sizes[1..].iter().filter(|size| **size <= length).count();
    // A record that has only lost its terminator may count as complete.
    if !states[complete..].iter().take(2).any(|it| *it == recovered) {
        let details = [
            (
                "Torn:",
                writes.get(complete).map_or("nothing".into(), |it| {
                    format!(
                        "{it}, of which {} bytes are left",
                        length.saturating_sub(sizes[complete])
                    )
                }),
            ),
            ("Expected:", states[complete].to_string()),
            ("Received:", recovered.to_string()),
            (
                "Note:",
                "The test tears the file several times. A torn record that stays in the file after a \
                 restart hides the writes that follow it."
                    .into(),
            ),
        ];
        ann.fail_with(
            "after a torn write, a, b and c aren't as the complete records left them",
            &details,
        );
    }
}

/// Returns the values of a, b and c, and whether each has a TTL.
fn state(client: &mut Client) -> Reply {
    let has_ttl = |key| {
        Reply::from(if client.integer(command("TTL").arg(key)) >= 0 {
            "TTL"
        } else {
            "no TTL"
        })
    };
    let ttls = Reply::from(["a", "b", "c"].map(has_ttl));
    [client.call("MGET a b c"), ttls].into()
}
