use raftkv_tests::{Op, Simulation, Stage};

/// Runs `requests` against one node. `expect_result` takes a client's number, a request and its result.
fn on_one_node(requests: impl Fn(&mut Simulation)) {
    Stage::SingleNode.run(1, |sim| {
        requests(sim);
        Some(())
    });
}

#[test]
fn get_of_a_missing_key_returns_null() {
    on_one_node(|sim| {
        sim.expect_result(1, Op::get("x"), None);
        sim.expect_result(1, Op::get("x"), None);
    });
}

#[test]
fn put_replaces_the_value_and_returns_null() {
    on_one_node(|sim| {
        for value in ["a", "b", "a"] {
            sim.expect_result(1, Op::put("x", value), None);
            sim.expect_result(1, Op::get("x"), Some(value));
        }
    });
}

#[test]
fn append_returns_the_whole_new_value() {
    on_one_node(|sim| {
        sim.expect_result(1, Op::put("x", "a"), None);
        sim.expect_result(2, Op::append("x", "b"), Some("ab"));
        sim.expect_result(2, Op::append("x", "b"), Some("abb"));
        sim.expect_result(3, Op::get("x"), Some("abb"));
    });
}

#[test]
fn append_creates_a_missing_key() {
    on_one_node(|sim| {
        sim.expect_result(1, Op::append("x", "a"), Some("a"));
        sim.expect_result(1, Op::get("x"), Some("a"));
    });
}

#[test]
fn an_empty_value_is_not_a_missing_key() {
    on_one_node(|sim| {
        sim.expect_result(1, Op::put("x", "a"), None);
        sim.expect_result(1, Op::append("x", ""), Some("a"));
        sim.expect_result(1, Op::put("x", ""), None);
        sim.expect_result(1, Op::get("x"), Some(""));
        sim.expect_result(1, Op::append("y", ""), Some(""));
        sim.expect_result(1, Op::get("y"), Some(""));
    });
}

#[test]
fn keys_and_values_are_arbitrary_strings() {
    let strings = [
        "",
        "x",
        "X",
        " x ",
        "xx",
        "a\nb",
        "\"\\",
        "\0",
        "null",
        "007",
        "né",
        "日本🦀",
        "\u{2028}",
        "__proto__",
        "constructor",
    ];
    on_one_node(|sim| {
        for text in strings {
            sim.expect_result(1, Op::get(text), None);
            sim.expect_result(1, Op::put(text, text), None);
        }
        for text in strings {
            sim.expect_result(2, Op::append(text, text), Some(&text.repeat(2)));
        }
    });
}

#[test]
fn a_line_can_be_long() {
    let value = "déjà vu, ".repeat(6_500);
    on_one_node(|sim| {
        sim.expect_result(1, Op::put("x", &value), None);
        sim.expect_result(1, Op::get("x"), Some(&value));
    });
}

#[test]
fn clients_share_the_keys() {
    on_one_node(|sim| {
        let mut expected = String::new();
        for number in 0..60 {
            expected += &number.to_string();
            sim.expect_result(
                number % 4,
                Op::append("x", &number.to_string()),
                Some(&expected),
            );
            sim.run_for(100);
        }
    });
}

#[test]
#[ignore]
fn serve_until_stopped() {
    raftkv_tests::serve();
}
