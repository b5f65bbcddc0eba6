use super::route;
use counted::expect;

fn check(table: &[&str], paths: &str) {
    for path in paths.split(' ') {
        // Strip trailing segments from the path until it is found in the table.
        let cuts = path.rmatch_indices('/').map(|(at, _)| &path[..at.max(1)]);
        let expected = [path]
            .into_iter()
            .chain(cuts)
            .find_map(|cut| table.iter().position(|p| *p == cut));
        expect!(route(table, path), expected, "route({table:?}, {path:?})");
    }
}

#[test]
fn prefix_matches_only_at_segment_boundaries() {
    check(
        &["/api"],
        "/api /api/ /api/7 /apix /api-x /API /x/api //api /apé /api%2F7",
    );
    check(&[], "/");
    check(
        &["/Zoë", "/a"],
        "/Zoë /Zoë/7 /zoë /Zoëx/7 /a.b /a_b /a;b /a2 /a/../b /a//",
    );
}

#[test]
fn root_matches_every_path() {
    check(&["/"], "/ /a /a/b");
}

#[test]
fn longest_prefix_wins_in_any_order() {
    let all = ["/", "/a", "/ab", "/a/a", "/a/b", "/a/b/c"];
    for code in 0..216 {
        let [a, b, c] = [1, 6, 36].map(|digit| all[code / digit % 6]);
        if a != b && b != c && a != c {
            check(
                &[a, b, c],
                "/ /a /b /ab /abc /a/ab /a/a/a /a/b /a//b /a/bc /a/b/c/d",
            );
        }
    }
}
