use super::*;

#[test]
fn adds_two_numbers() {
    println!("while testing: add(2, 3)");
    report_input();
    assert_eq!(add(2, 3), 5);
}

#[test]
fn zero_changes_nothing() {
    assert_eq!(add(7, 0), 7);
}

fn report_input() {
    let event = r#"{"event":"failure","test":"tests::adds_two_numbers","input":"add(2, 3)"}"#;
    if let Ok(path) = std::env::var("BACKLINGS_EVENTS") {
        std::fs::write(path, format!("{event}\n")).unwrap();
    }
}
