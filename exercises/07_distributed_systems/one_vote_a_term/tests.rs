use super::Voter;
use counted::{expect, lines_with};

#[track_caller]
fn check(questions: &[(u64, usize)], expected: &[bool]) {
    let mut voter = Voter::default();
    for (i, &(term, candidate)) in questions.iter().enumerate() {
        let done = lines_with(&questions[..=i], |(term, candidate)| {
            format!("asked(term: {term}, candidate: {candidate})")
        });
        expect!(voter.asked(term, candidate), expected[i], "{done}");
    }
}

#[test]
fn only_the_first_candidate_gets_the_vote() {
    check(
        &[(1, 1), (1, 0), (1, 2), (1, 2)],
        &[true, false, false, false],
    );
}

#[test]
fn grants_repeated_request_from_same_candidate() {
    check(
        &[(1, 0), (1, 0), (1, 1), (1, 0)],
        &[true, true, false, true],
    );
}

#[test]
fn new_term_resets_vote() {
    check(
        &[(1, 0), (2, 1), (2, 0), (1 << 32, 2), (1 << 32, 0)],
        &[true, true, false, true, false],
    );
}

#[test]
fn rejects_stale_term_without_changing_state() {
    check(
        &[(5, 0), (4, 1), (4, 0), (5, 1), (5, 0)],
        &[true, false, false, false, true],
    );
}

#[test]
fn large_terms_and_ids_are_compared_exactly() {
    let (top, id) = (u64::MAX, usize::MAX);
    check(
        &[
            (top - 1, 0),
            (top, id),
            (top, id / 2),
            (top - 1, id),
            (1, id),
            (top, id),
        ],
        &[true, true, false, false, false, true],
    );
}

#[test]
fn never_votes_for_two_candidates_in_one_term() {
    let all = [(1, 0), (1, 1), (2, 0), (2, 1), (3, 0), (3, 1)];
    for code in 0..6_usize.pow(5) {
        let row = [0, 1, 2, 3, 4].map(|i| all[code / 6_usize.pow(i) % 6]);
        let expected = [0, 1, 2, 3, 4].map(|i| {
            let term = row[i].0;
            row[..i].iter().all(|q| q.0 <= term)
                && row.iter().find(|q| q.0 == term) == Some(&row[i])
        });
        check(&row, &expected);
    }
}
