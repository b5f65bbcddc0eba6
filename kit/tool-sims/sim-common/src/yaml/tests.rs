use serde_json::json;

use super::Dialect::{Core, Kubectl, Merging, Ruby};
use super::{Node, documents, parse};

#[test]
fn a_bom_and_crlf_make_no_difference() {
    let value = parse("\u{feff}a: |\r\n  x\r\n  y\r\nb: no\r\n", Kubectl);
    assert_eq!(value, Ok(json!({"a": "x\ny\n", "b": false})));
}

#[test]
fn only_yaml_1_1_has_more_booleans_and_octal_numbers() {
    let read = |dialect| parse("[yes, 'yes', n, 0644]", dialect).unwrap();
    assert_eq!(read(Core), json!(["yes", "yes", "n", "0644"]));
    assert_eq!(read(Ruby), json!([true, "yes", "n", 420]));
    assert_eq!(read(Kubectl), json!([true, "yes", false, 420]));
}

#[test]
fn merge_keys_follow_the_dialect() {
    let source = "- &a {x: 1, z: 1}\n- &b {z: 2}\n- {x: 3, <<: [*a, *b]}";
    let read = |dialect| parse(source, dialect).unwrap()[2].clone();
    assert_eq!(read(Merging), json!({"x": 3, "z": 1}));
    assert_eq!(read(Ruby), json!({"x": 1, "z": 1}));
    assert!(read(Core)["<<"].is_array());
}

#[test]
fn a_duplicate_key_is_an_error_in_yaml_1_2() {
    let error = parse("a: 1\na: 2", Merging).unwrap_err();
    assert!(error.0.contains("duplicate key `a`"), "{error}");
    assert_eq!(parse("a: 1\na: 2", Ruby), Ok(json!({"a": 2})));
}

#[test]
fn tags_and_documents_are_kept() {
    let source = "---\n---\n!reference [a]\n---\n2";
    let expected = vec![json!({"!reference": ["a"]}), json!(2)];
    assert_eq!(documents(source, Ruby), Ok(expected));
    assert!(parse(source, Ruby).is_err());
}

#[test]
fn a_syntax_error_shows_the_line_and_the_cause() {
    let error = |source| parse(source, Core).unwrap_err().0;
    assert!(error("a:\n\tb: 1").contains("2 | \tb: 1\nIndent with spaces"));
    assert!(error("run: echo a: b").contains("quote any value that contains `: `"));
}

#[test]
fn a_wrong_value_is_reported_with_its_path() {
    let value = json!({"db": {"ports": [{"target": "x"}], "imgae": 1}});
    let db = Node::root(&value, "").at("db");
    assert_eq!(
        db.at("ports").items().unwrap()[0]
            .at("target")
            .int()
            .unwrap_err()
            .0,
        "`db.ports[0].target` must be an integer, got \"x\""
    );
    assert_eq!(
        db.keys("image ports").unwrap_err().0,
        "`db` has the unknown key `imgae` (did you mean `image`?)"
    );
}

#[test]
fn an_unquoted_exclamation_mark_is_named_as_the_cause() {
    for source in ["if: !cancelled()", "if: !contains(a, 'b')", "if: !a|b"] {
        let text = parse(source, Core).and_then(|value| Node::root(&value, "").at("if").text());

        let error = text.unwrap_err();
        assert!(error.0.contains("leading `!` as a tag"), "{error}");
    }
}
