//! Tests for rendering Markdown.

use super::*;

fn plain(source: &str, columns: usize) -> Vec<String> {
    lines(source, columns, &Style::plain())
}

#[test]
fn paragraphs_are_joined_and_wrapped() {
    let source = "# What it proved\n\nThe map *never* loses\na key.\n\n\nNext.\n";
    assert_eq!(
        plain(source, 16),
        [
            "What it proved",
            "",
            "The map never",
            "loses a key.",
            "",
            "Next."
        ]
    );
}

#[test]
fn list_items_have_a_hanging_indent() {
    let source = "- one two three\n  four\n- five\n\n10. ten eleven twelve";
    assert_eq!(
        plain(source, 12),
        [
            "• one two",
            "  three four",
            "• five",
            "",
            "10. ten",
            "    eleven",
            "    twelve"
        ]
    );
}

#[test]
fn code_is_preserved() {
    let source = "See:\n```rust\nfn  a() {\n\n    *x += 1;\n}\n```\ndone `a_b` and a_b_c";
    assert_eq!(
        plain(source, 40),
        [
            "See:",
            "    fn  a() {",
            "",
            "        *x += 1;",
            "    }",
            "done `a_b` and a_b_c"
        ]
    );
    assert_eq!(plain("    let x = 1;", 40), ["    let x = 1;"]);
}

#[test]
fn long_code_is_wrapped_but_a_figure_is_truncated() {
    let code = "curl -d name=ada localhost/users";
    assert_eq!(
        plain(&format!("```sh\n{code}\n```"), 24),
        ["    curl -d name=ada \\", "      localhost/users"]
    );
    assert_eq!(
        plain(&format!("```figure\n{code}\n```"), 24),
        ["    curl -d name=ada lo…"]
    );
}

#[test]
fn the_rest_of_a_long_line_of_code_does_not_look_like_the_next_line() {
    assert_eq!(
        plain("```\nopen(name) -> Result<File>\nsync()\n```", 24),
        ["    open(name) ->", "        Result<File>", "    sync()"]
    );
}

#[test]
fn commands_can_be_copied() {
    let script = "cat <<'EOF'\nit's text\nEOF\necho one two three";
    assert_eq!(
        plain(&format!("```sh\n{script}\n```"), 16),
        [
            "cat <<'EOF'",
            "it's text",
            "EOF",
            "echo one two \\",
            "  three"
        ]
    );
    let colored = lines("Now run `git log -1`.", 16, &Style::colored());
    assert_eq!(console::strip_ansi_codes(&colored[1]), "git log -1.");
}

#[test]
fn tables_are_aligned_and_their_cells_wrap() {
    let source =
        "| what | `n` |\n| --- | ---: |\n| one look | 1 |\n| all of them | 1,000 |\n\nNext.";
    assert_eq!(
        plain(source, 40),
        [
            "what         `n`",
            "one look     1",
            "all of them  1,000",
            "",
            "Next."
        ]
    );
    assert_eq!(plain(source, 15)[2..4], ["all of    1,000", "them"]);
}

#[test]
fn inline_markup_is_styled() {
    let style = Style::colored();
    let shown = lines("**very bold** `code` 2 * 3 * 4", 60, &style).join("");
    assert_eq!(
        console::strip_ansi_codes(&shown),
        "very bold code 2 * 3 * 4"
    );
    assert!(
        shown.contains("\x1b[1mvery\x1b[0m \x1b[1mbold\x1b[0m"),
        "{shown:?}"
    );
    assert!(shown.contains("\x1b[36mcode\x1b[0m"));
}

#[test]
fn links_show_their_url() {
    assert_eq!(
        plain("[the RFC](https://x.y/z) a[0] \\*b", 80),
        ["the RFC (https://x.y/z) a[0] *b"]
    );
}

#[test]
fn malformed_markup_is_shown_as_text() {
    for source in [
        "`a",
        "**a",
        "[a](b",
        "*",
        "_",
        "\\",
        "```\nx",
        "####### x",
        "a ` b ` `",
    ] {
        assert!(!plain(source, 10).is_empty(), "{source}");
    }
    assert_eq!(plain("\x1b[2Jclear", 20), [r"\u{1b}[2Jclear"]);
}

#[test]
fn output_fits_every_width() {
    let source = "# Head line\n\n- an item with `some code` and **bold**\n\n```\nlong code line here\n```\n> quote";
    for columns in 1..50 {
        for line in plain(source, columns) {
            assert!(text::width(&line) <= columns, "{columns}: {line:?}");
        }
    }
}

#[test]
fn unicode_spaces_are_not_indentation() {
    assert_eq!(plain("\u{3000}\u{3000}Indented.", 20), ["Indented."]);
    assert_eq!(plain("\u{a0}  \u{2003}Indented.", 20), ["Indented."]);
}

#[test]
fn blocks_inside_a_list_item_are_indented() {
    let source = "1. one\n   - inner\n\n   more\n   ```\n   code\n   ```\n2. two";
    let expected = [
        "1. one",
        "   • inner",
        "",
        "   more",
        "       code",
        "2. two",
    ];
    assert_eq!(plain(source, 20), expected);
}

#[test]
fn html_is_shown_as_text() {
    assert_eq!(
        plain("a Vec<u8>\n\n<div>\nb", 20),
        ["a Vec<u8>", "", "<div> b"]
    );
}

#[test]
fn character_references_cannot_produce_escape_sequences() {
    assert_eq!(plain("&#27;[2J", 20), [r"\u{1b}[2J"]);
    assert_eq!(plain("[a](&#27;c)", 20), [r"a (\u{1b}c)"]);
}

#[test]
fn crlf_changes_nothing() {
    let source = "# Title\n\n- a\n  b\n\n```\nx\n\ny\n```\n";
    let saved = source.replace('\n', "\r\n");
    assert_eq!(plain(&saved, 20), plain(source, 20));
}

/// Fragments of Markdown syntax, mixed with unusual whitespace and control characters.
fn markdown(rng: &mut seeded::Rng) -> String {
    const FRAGMENTS: &[&str] = &[
        "\n",
        "\n\n",
        "\r\n",
        " ",
        "    ",
        "\t",
        "\u{3000}",
        "\u{a0}",
        "# ",
        "- ",
        "1. ",
        "> ",
        "```",
        "`",
        "*",
        "**",
        "_",
        "\\",
        "[",
        "](",
        ")",
        "![",
        "<",
        "<div>",
        "|",
        "|a|b|\n|-|-|\n",
        "---",
        "&#27;",
        "&#10;",
        "\x1b[2J",
        "word",
        "é",
        "漢字",
    ];

    let count = rng.below(30);
    rng.vec(count, |rng| *rng.pick(FRAGMENTS)).concat()
}

#[test]
fn any_input_fits_the_width_and_has_no_control_characters() {
    seeded::cases(256, |rng| {
        let source = markdown(rng);
        let columns = rng.range(2..60);

        for line in plain(&source, columns) {
            assert!(text::width(&line) <= columns, "{line:?} in {source:?}");
            assert!(!line.contains(char::is_control), "{line:?} in {source:?}");
        }
        for line in lines(&source, columns, &Style::colored()) {
            assert!(text::width(&line) <= columns, "{line:?} in {source:?}");
        }
    });
}
