use learner_tests::{bugs, expect_baseline_pass, expect_noticed};

#[test]
fn a_correct_service_passes_your_tests() {
    expect_baseline_pass();
}

#[test]
fn notices_a_login_with_the_wrong_password() {
    expect_noticed(
        bugs::wrong_password,
        "a login with the wrong password succeeds",
    );
}

#[test]
fn notices_an_erased_bio() {
    expect_noticed(
        bugs::erased_bio,
        "an update that leaves out the bio erases it",
    );
}
