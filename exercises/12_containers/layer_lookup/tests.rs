use counted::{expect, lines};
use std::collections::HashMap;

use super::{Change, read};

#[test]
fn lower_file_is_visible_through_layers_without_an_entry() {
    check(
        &[vec![file("/a", "one")], vec![file("/b", "two")], vec![]],
        "/a",
        Some("one"),
    );
    let mut tall = vec![Vec::new(); 130];
    for (at, content) in [(0, "low"), (129, "high")] {
        tall[at].push(file("/a", content));
        check(&tall, "/a", Some(content));
    }
}

#[test]
fn upper_file_shadows_lower_file() {
    for content in ["new", "", " Café\n"] {
        check(
            &[vec![file("/a", "old")], vec![file("/a", content)]],
            "/a",
            Some(content),
        );
    }
}

#[test]
fn removed_file_stays_hidden_until_added_again() {
    let layers = [
        vec![file("/a", "old")],
        vec![("/a".into(), Change::Removed)],
        vec![file("/a", "new")],
    ];
    check(&layers[..2], "/a", None);
    check(&layers, "/a", Some("new"));
}

#[test]
fn unknown_path_returns_none() {
    check(&[], "/a", None);
    check(&[vec![file("/A", "one")]], "/a", None);
}

#[test]
fn paths_must_match_exactly() {
    for other in [
        "/a", "/a/b/", "a/b", "/b", "/x/a/b", "/a/b ", "/a/B", "/a/b/c",
    ] {
        let layers = [
            vec![file("/a/b", "one")],
            vec![(other.into(), Change::Removed)],
        ];
        check(&layers, "/a/b", Some("one"));
        check(&layers[..1], other, None);
    }
    for other in ["/a", "/a/.wh.b", "/a//b", "/a/./b"] {
        let layers = [vec![file("/a/b", "one")], vec![file(other, "")]];
        check(&layers, "/a/b", Some("one"));
        check(&layers, other, Some(""));
    }
}

#[test]
fn reads_all_three_layer_stacks_correctly() {
    for mut number in 0..729 {
        let mut layers = vec![Vec::new(); 3];
        let mut seen = [("/a", None), ("/ab", None)];
        for (layer, content) in layers.iter_mut().zip(["low", "middle", "high"]) {
            for (path, visible) in &mut seen {
                if number % 3 == 1 {
                    layer.push(file(path, content));
                    *visible = Some(content);
                } else if number % 3 == 2 {
                    layer.push((path.to_string(), Change::Removed));
                    *visible = None;
                }
                number /= 3;
            }
        }
        for (path, expected) in seen {
            check(&layers, path, expected);
        }
    }
}

fn file(path: &str, content: &str) -> (String, Change) {
    (path.into(), Change::File(content.into()))
}

#[track_caller]
fn check(layers: &[Vec<(String, Change)>], path: &str, expected: Option<&str>) {
    let maps: Vec<HashMap<_, _>> = layers
        .iter()
        .map(|layer| layer.iter().cloned().collect())
        .collect();
    expect!(
        read(&maps, path),
        expected,
        "reading {path} from these layers, bottom first:\n{}",
        lines(layers)
    );
}
