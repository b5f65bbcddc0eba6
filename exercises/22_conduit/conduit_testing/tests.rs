use learner_tests::{bugs, expect_baseline_pass, expect_noticed};

#[test]
fn a_correct_service_passes_your_tests() {
    expect_baseline_pass();
}

#[test]
fn notices_a_short_password() {
    expect_noticed(
        bugs::short_password,
        "registration accepts a password that is one character too short",
    );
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

#[test]
fn notices_a_leaked_email_address() {
    expect_noticed(bugs::leaked_email, "a profile includes the email address");
}

#[test]
fn notices_a_missing_ownership_check() {
    expect_noticed(bugs::no_ownership_check, "any user can edit any article");
}

#[test]
fn notices_an_article_that_is_not_deleted() {
    expect_noticed(
        bugs::ignored_delete,
        "deleting an article gets 204, but doesn't delete it",
    );
}

#[test]
fn notices_a_favorite_that_counts_twice() {
    expect_noticed(bugs::double_favorite, "a repeated favorite counts again");
}

#[test]
fn notices_an_ignored_offset() {
    expect_noticed(bugs::ignored_offset, "lists ignore `offset`");
}

#[test]
fn notices_a_wrong_total() {
    expect_noticed(
        bugs::count_of_page,
        "`articlesCount` only counts the current page",
    );
}

#[test]
fn notices_strangers_in_the_feed() {
    expect_noticed(
        bugs::unfiltered_feed,
        "the feed includes authors that the user doesn't follow",
    );
}
