use super::Shortener;
use counted::expect;

fn url(number: usize) -> String {
    format!("https://shop.test/Item/{number}")
}

fn filled(links: usize) -> (Shortener, Vec<String>) {
    let mut shortener = Shortener::default();
    let codes = (0..links)
        .map(|number| shortener.create(&url(number)))
        .collect();
    (shortener, codes)
}

#[track_caller]
fn has_code(number: usize, expected: &str) {
    expect!(
        filled(number + 1).1.remove(number),
        expected,
        "the code of link {number}"
    );
}

#[track_caller]
fn unknown(links: usize, texts: &[&str]) {
    let (shortener, _) = filled(links);
    for text in texts {
        expect!(
            shortener.resolve(text),
            None,
            "resolve({text:?}) with {links} links"
        );
    }
}

#[test]
fn the_first_links_have_one_digit() {
    for (number, digit) in ('0'..='9').chain('A'..='Z').chain('a'..='z').enumerate() {
        has_code(number, &digit.to_string());
    }
}

#[test]
fn most_significant_digit_comes_first() {
    for (number, code) in [
        (62, "10"),
        (135, "2B"),
        (3_843, "zz"),
        (3_844, "100"),
        (3_971, "123"),
    ] {
        has_code(number, code);
    }
}

#[test]
fn the_same_url_gets_a_new_code() {
    let got = filled(1).0.create(&url(0));
    assert!(
        got == "1",
        "second create for the same URL: expected \"1\", got {got:?}"
    );
}

#[test]
fn every_code_resolves_to_its_url() {
    let (shortener, codes) = filled(10_000);
    for (number, code) in codes.iter().enumerate() {
        let (expected, got) = (url(number), shortener.resolve(code));
        assert!(
            got == Some(expected.as_str()),
            "resolve({code:?}): expected Some({expected:?}), got {got:?}"
        );
    }
}

#[test]
fn url_is_stored_unmodified() {
    let mut shortener = Shortener::default();
    for url in [
        "",
        " HTTP://Shop.test/thé?a=%20#top ",
        "shop.test/",
        "shop.test/",
    ] {
        let code = shortener.create(url);
        let got = shortener.resolve(&code);
        assert!(
            got == Some(url),
            "resolve({code:?}): expected Some({url:?}), got {got:?}"
        );
    }
}

#[test]
fn unissued_code_is_unknown() {
    unknown(0, &["0"]);
    unknown(11, &["B", "a", "10"]);
}

#[test]
fn rejects_invalid_characters() {
    unknown(
        200,
        &[
            "", "-", "+1", " 1", "1 ", "1/", ":", "@", "[", "`", "{", "é", "Ł", "１",
        ],
    );
}

#[test]
fn rejects_leading_zeros() {
    unknown(200, &["00", "01", "02B"]);
}

#[test]
fn a_huge_number_is_unknown() {
    // 2^32, 2^64 and 62^64 each wrap to 0 in an integer type that is too small.
    unknown(
        200,
        &[
            "4gfFC4",
            "LygHa16AHYG",
            &format!("1{}", "0".repeat(64)),
            &"z".repeat(30),
        ],
    );
}
