use super::html::{Token, decode, tokenize};
use super::{Profile, escape_html, render, safe_url, script_json};
use counted::{expect, fail, no_panic};
use serde_json::{Value, json};

#[test]
fn escaped_text_has_no_markup_characters() {
    for text in STRINGS {
        let escaped = no_panic!(escape_html(text), "escape_html({text:?})");
        if escaped.contains(['<', '>', '"', '\'']) {
            fail(
                format_args!("escape_html({text:?})"),
                "no angle brackets or quotes",
                format_args!("{escaped:?}"),
            );
        }
    }
}

#[test]
fn escaped_text_decodes_to_the_original() {
    for text in STRINGS {
        let escaped = no_panic!(escape_html(text), "escape_html({text:?})");
        expect!(
            decode(&escaped),
            text,
            "escape_html({text:?}) returned {escaped:?}\nthe text that a browser displays"
        );
    }
    // Browsers decode many more references than the tokenizer does, some without a semicolon.
    for text in ["&copy;", "&copy", "&#60"] {
        let escaped = no_panic!(escape_html(text), "escape_html({text:?})");
        if escaped.contains(text) {
            fail(
                format_args!("escape_html({text:?})"),
                "an escaped ampersand",
                format_args!("{escaped:?}"),
            );
        }
    }
}

#[test]
fn allowed_urls_are_kept() {
    for (input, expected) in [
        ("http://a.example/?x=1&y=%20", "http://a.example/?x=1&y=%20"),
        (" HTTPS://A.example", "https://a.example/"),
        ("mailto:ann@a.example", "mailto:ann@a.example"),
        (
            "https://a.example/javascript:é",
            "https://a.example/javascript:%C3%A9",
        ),
    ] {
        expect!(safe_url(input), expected, "safe_url({input:?})");
    }
}

#[test]
fn javascript_urls_are_rejected_in_any_spelling() {
    for scheme in [
        "javascript",
        "JaVaScRiPt",
        " javascript",
        "\u{1}javascript",
        "java\tscript",
        "java\nscript",
        "javascript\r",
    ] {
        let input = format!("{scheme}:alert(1)//https://a.example/");
        expect!(safe_url(&input), "about:invalid", "safe_url({input:?})");
    }
}

#[test]
fn everything_outside_the_allowlist_is_rejected() {
    for input in [
        "data:text/html,hi",
        "vbscript:x",
        "ftp://a.example/",
        "httpx://a.example/",
        "//a.example/",
        "/home",
        "https://",
        "&#106;avascript:x",
        "",
    ] {
        expect!(safe_url(input), "about:invalid", "safe_url({input:?})");
    }
}

#[test]
fn script_json_round_trips_without_angle_brackets() {
    for text in STRINGS {
        for value in [json!(text), json!({text: [text, 1, null, "\0\r"]})] {
            let call = format_args!("script_json({value})");
            let script = no_panic!(script_json(&value), "{call}");
            if script.contains('<') {
                fail(call, "JSON without a `<`", &script);
            }
            if !serde_json::from_str::<Value>(&script).is_ok_and(|parsed| parsed == value) {
                fail(call, "valid JSON for the same value", &script);
            }
        }
    }
}

#[test]
fn page_shows_any_name_unchanged() {
    for name in STRINGS {
        check_page(name, "https://a.example/", "https://a.example/", json!({}));
    }
}

#[test]
fn page_checks_and_encodes_the_website() {
    check_page("Ann", "javascript:alert(1)", "about:invalid", json!({}));
    for url in [
        "https://a.example/?a&lt;b&SETTINGS",
        "mailto:a\"onclick=\"alert(1)",
    ] {
        check_page("Ann", url, url, json!({}));
    }
    check_page(
        "Ann",
        "https://a.example/?q=<'>",
        "https://a.example/?q=%3C%27%3E",
        json!({}),
    );
}

#[test]
fn page_embeds_any_settings_unchanged() {
    for text in STRINGS {
        check_page("Ann", "", "about:invalid", json!({text: [text]}));
    }
}

#[test]
fn random_profiles_keep_the_page_structure() {
    seeded::cases(200, |rng| {
        let [name, bio] = [(); 2].map(|()| rng.vec(3, |rng| *rng.pick(&STRINGS)).concat());
        check_page(&name, "", "about:invalid", json!({"bio": bio}));
    });
}

#[test]
fn the_example_from_the_statement() {
    let settings = json!({"bio": "</script>"});
    check_page(
        "O'Neil <3",
        "https://a.example/?x&y",
        "https://a.example/?x&y",
        settings.clone(),
    );
    check_page(
        "O'Neil <3",
        "JavaScript:alert(1)",
        "about:invalid",
        settings,
    );
}

#[test]
fn only_the_parsed_scheme_decides() {
    for (input, expected) in [
        ("http:a.example", "http://a.example/"),
        ("ht\ntps://a.example/", "https://a.example/"),
        (
            "MAILTO:Ann@a.example?subject=data:x",
            "mailto:Ann@a.example?subject=data:x",
        ),
        (
            "https://ann:pw@a.example:8443/A?b#c",
            "https://ann:pw@a.example:8443/A?b#c",
        ),
        ("http://[::1]:80", "http://[::1]/"),
    ] {
        expect!(safe_url(input), expected, "safe_url({input:?})");
    }
    for input in [
        "httpsx://a.example/",
        "mailtox:a",
        "mail:a",
        "xhttp://a.example/",
        "blob:https://a.example/1",
        "file:///a",
        "wss://a.example/",
        "tel:123",
        "about:blank",
        "a.example",
        "http://a b/",
        "#top",
    ] {
        expect!(safe_url(input), "about:invalid", "safe_url({input:?})");
    }
}

#[test]
fn settings_can_be_any_json_value() {
    for settings in [
        json!(null),
        json!(false),
        json!(-0.5),
        json!(u64::MAX),
        json!("<"),
        json!([]),
        json!([[{"<": {"a": ["\\<", "<<"]}}]]),
    ] {
        check_page("Ann", "", "about:invalid", settings);
    }
}

#[test]
fn values_that_look_like_placeholders_are_not_expanded() {
    for text in [
        "NAME,WEBSITE,SETTINGS",
        "{name}{website}{settings}",
        "{{NAME}}{{WEBSITE}}{{SETTINGS}}",
        "{}$1%s",
    ] {
        let url = format!("https://a.example/?{text}");
        check_page(text, &url, &url, json!(text));
    }
}

#[test]
fn every_character_of_a_long_name_is_kept() {
    let name = String::from_iter(
        (1..=0x17f_u32)
            .filter_map(char::from_u32)
            .filter(|&c| c != '\r' && !('\u{80}'..='\u{9f}').contains(&c)),
    );
    check_page(&name, "", "about:invalid", json!(name));
}

const STRINGS: [&str; 19] = [
    "Ann",
    "",
    "O'Neil",
    "a < b > c",
    "Zoë 🦀 \u{13c}\u{2028}",
    " two\n\tlines ",
    "\u{1}\u{1b}\u{7f}",
    "&",
    "&lt;",
    "&amp;#39;",
    "\\",
    "\\u003c",
    "<script>alert(1)</script>",
    "</ScRiPt >",
    "<!--<script>",
    "<img src=x onerror=alert(1)>",
    "\" onfocus=\"alert(1)",
    "' onclick='alert(1)",
    "NAME WEBSITE SETTINGS",
];

fn start(name: &str, attributes: &[(&str, &str)]) -> Token {
    let attributes = attributes
        .iter()
        .map(|&(name, value)| (name.into(), value.into()));
    Token::Start(name.into(), attributes.collect())
}

fn describe(token: Option<&Token>) -> String {
    match token {
        Some(Token::Start(name, attributes)) if attributes.is_empty() => format!("<{name}>"),
        Some(Token::Start(name, attributes)) => {
            format!("<{name}> with the attributes {attributes:?}")
        }
        Some(Token::End(name)) => format!("</{name}>"),
        Some(Token::Text(text)) => format!("the text {text:?}"),
        Some(Token::Script(script)) => format!("a script that contains {script}"),
        None => "the end of the page".into(),
    }
}

/// Renders a profile and checks what a browser would see.
#[track_caller]
fn check_page(name: &str, website: &str, href: &str, settings: Value) {
    let profile = Profile {
        name: name.into(),
        website: website.into(),
        settings,
    };
    let input = format!(
        "name: {name:?}\nwebsite: {website:?}\nsettings: {}",
        profile.settings
    );
    let page = no_panic!(render(&profile), "{input}");
    let mut tokens = tokenize(&page);
    for token in &mut tokens {
        // Any JSON spelling of the same value is fine.
        if let Token::Script(script) = token
            && let Ok(value) = serde_json::from_str::<Value>(script)
        {
            *script = value.to_string();
        }
    }
    let mut expected = vec![
        start("h1", &[]),
        Token::Text(name.into()),
        Token::End("h1".into()),
        start("input", &[("value", name)]),
        start("a", &[("href", href), ("title", name)]),
        Token::Text("Website".into()),
        Token::End("a".into()),
        start("script", &[("type", "application/json")]),
        Token::Script(profile.settings.to_string()),
        Token::End("script".into()),
    ];
    expected.retain(|token| *token != Token::Text(String::new()));
    for index in 0..=expected.len() {
        let (expected, got) = (expected.get(index), tokens.get(index));
        if got != expected {
            let what = "the first difference in what a browser parses";
            fail(
                format_args!("{input}\nyour page: {page:?}\n{what}"),
                describe(expected),
                describe(got),
            );
        }
    }
}
