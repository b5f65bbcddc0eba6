#[test]
fn greets() {
    println!("The service printed nothing.");
    panic!("the greeting is missing");
}
