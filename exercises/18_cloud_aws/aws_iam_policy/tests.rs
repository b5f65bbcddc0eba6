use crate::model::Decision::{Allow, ExplicitDeny, ImplicitDeny};
use crate::model::Operator::{NumericLessThan, StringEquals, StringLike};
use crate::model::{
    Condition, Decision, Effect, Operator, Patterns, Policies, Policy, Request, Statement,
};
use crate::{evaluate, minimize, wildcard_match};
use std::cell::Cell;

#[test]
fn wildcards_match_like_the_reference() {
    fn reference(pattern: &[char], text: &[char]) -> bool {
        match pattern {
            [] => text.is_empty(),
            ['*', rest @ ..] => (0..=text.len()).any(|n| reference(rest, &text[n..])),
            [c, rest @ ..] => {
                text.first().is_some_and(|t| *c == '?' || c == t) && reference(rest, &text[1..])
            }
        }
    }
    fn strings(alphabet: &[char]) -> Vec<Vec<char>> {
        let base = alphabet.len();
        (0..=4)
            .flat_map(|len| {
                (0..base.pow(len))
                    .map(move |n| (0..len).map(|i| alphabet[n / base.pow(i) % base]).collect())
            })
            .collect()
    }
    let texts = strings(&['a', '/', '*']);
    for pattern in strings(&['a', '/', '*', '?']) {
        for text in &texts {
            let (expected, got) = (reference(&pattern, text), wildcard_match(&pattern, text));
            assert!(
                expected == got,
                "pattern {pattern:?}, text {text:?}: expected {expected}, got {got}"
            );
        }
    }
}

#[test]
fn wildcards_do_not_backtrack_exponentially() {
    struct Letter<'a>(&'a Cell<usize>);
    impl PartialEq<char> for Letter<'_> {
        fn eq(&self, other: &char) -> bool {
            self.0.set(self.0.get() + 1);
            assert!(
                self.0.get() <= 4 * 26 * 61,
                "12 times *a and then b, against 60 times a: expected at most 6,344 comparisons"
            );
            *other == 'a'
        }
    }
    let count = Cell::new(0);
    let pattern = Vec::from_iter("*a".repeat(12).chars().chain(['b']));
    same(
        "12 times *a and then b, against 60 times a",
        false,
        wildcard_match(&pattern, &[(); 60].map(|()| Letter(&count))),
    );
}

#[test]
fn actions_and_resources_select_statements() {
    for (actions, resources, applies) in [
        ("s3:GetObject", "home/ann/é", true),
        ("sqs:* S3:get*", "x home/ann/?", true),
        ("s3:Get", "*", false),
        ("*", "home", false),
        ("*", "HOME/*", false),
        ("*", "home/ann/??", false),
        ("not iam:* sqs:*", "*", true),
        ("not iam:* S3:*", "*", false),
        ("*", "not x y", true),
        ("*", "not x home/*", false),
        ("*", "home/${aws:username}/*", true),
        ("*", "${aws:username}/*", false),
        ("*", "${undefined}*", false),
        ("*", "${undefined} *", true),
        ("*", "not ${undefined}*", true),
    ] {
        check_applies(
            &statement(Effect::Allow, actions, resources),
            &request("s3:GetObject", "home/ann/é", None),
            applies,
        );
    }
    check_applies(
        &statement(Effect::Allow, "*", "home/${undefined}"),
        &request("s3:GetObject", "home/${undefined}", None),
        false,
    );
}

#[test]
fn any_value_satisfies_a_condition() {
    for (operator, values, actual, matched) in [
        (StringEquals, "a b", Some("b"), true),
        (StringEquals, "a b", Some("A"), false),
        (StringEquals, "a*", Some("ab"), false),
        (
            StringEquals,
            "${undefined} ${aws:username}",
            Some("ann"),
            true,
        ),
        (StringEquals, "${undefined}", Some(""), false),
        (StringEquals, "${undefined}", Some("${undefined}"), false),
        (StringLike, "x a*", Some("ab"), true),
        (StringLike, "a*", Some("Ab"), false),
        (StringLike, "*", None, false),
        (NumericLessThan, "10", Some("9"), true),
        (NumericLessThan, "10", Some("10"), false),
        (NumericLessThan, "10", Some("x"), false),
        (NumericLessThan, "x", Some("-1"), false),
        (NumericLessThan, "x 5000000000", Some("-1"), true),
    ] {
        for (negated, if_exists) in [(false, false), (true, false), (false, true), (true, true)] {
            let conditions = vec![Condition {
                negated,
                if_exists,
                ..condition(operator, values)
            }];
            let holds = matched != negated || (if_exists && actual.is_none());
            check_applies(
                &Statement {
                    conditions,
                    ..statement(Effect::Allow, "*", "*")
                },
                &request("a", "r", actual),
                holds,
            );
        }
    }
}

#[test]
fn every_condition_must_hold() {
    let conditions = vec![
        condition(StringLike, "1*"),
        condition(NumericLessThan, "15"),
    ];
    let statement = Statement {
        conditions,
        ..statement(Effect::Allow, "*", "*")
    };
    for (value, applies) in [("12", true), ("19", false), ("9", false)] {
        check_applies(&statement, &request("a", "r", Some(value)), applies);
    }
}

#[test]
fn a_resource_policy_applies_to_its_principals() {
    for (names, expected) in [("bob ann", Allow), ("anna an Ann", ImplicitDeny)] {
        let resource = Some(vec![Statement {
            principals: Some(words(names)),
            ..statement(Effect::Allow, "*", "*")
        }]);
        same(
            &format!("a request by ann, principals {names}"),
            expected,
            evaluate(
                &request("a", "r", None),
                &Policies {
                    resource,
                    ..Policies::default()
                },
            ),
        );
    }
}

#[test]
fn policy_types_combine_as_documented() {
    const KINDS: [&str; 5] = [
        "absent",
        "unrelated",
        "allow",
        "allow then deny",
        "deny then allow",
    ];
    let (allow, deny) = (
        statement(Effect::Allow, "a", "*"),
        statement(Effect::Deny, "a", "*"),
    );
    let unrelated = vec![
        statement(Effect::Allow, "b", "*"),
        statement(Effect::Deny, "c", "*"),
    ];
    let policies = [
        None,
        Some(unrelated),
        Some(vec![allow.clone()]),
        Some(vec![allow.clone(), deny.clone()]),
        Some(vec![deny, allow]),
    ];
    for n in 0..5_usize.pow(6) {
        let kinds = [0, 1, 2, 3, 4, 5].map(|i| n / 5_usize.pow(i) % 5);
        if kinds.iter().filter(|&&kind| kind > 2).count() > 1 {
            continue;
        }
        let [id1, id2, mut resource, boundary, scp1, scp2] =
            kinds.map(|kind| policies[kind].clone());
        for statement in resource.iter_mut().flatten() {
            statement.principals = Some(words("ann"));
        }
        let all = Policies {
            identity: id1.into_iter().chain(id2).collect(),
            resource,
            boundary,
            scps: scp1.into_iter().chain(scp2).collect(),
        };
        let sides =
            usize::from(kinds[..2].contains(&2) && kinds[3] != 1) + usize::from(kinds[2] == 2);
        for cross_account in [false, true] {
            let expected = if kinds.iter().any(|&kind| kind > 2) {
                ExplicitDeny
            } else if sides > usize::from(cross_account) && !kinds[4..].contains(&1) {
                Allow
            } else {
                ImplicitDeny
            };
            let names = kinds.map(|kind| KINDS[kind]);
            let input = format!(
                "identity {:?}, resource {:?}, boundary {:?}, SCPs {:?}, cross-account {cross_account}",
                &names[..2],
                names[2],
                names[3],
                &names[4..]
            );
            same(
                &input,
                expected,
                evaluate(
                    &Request {
                        cross_account,
                        ..request("a", "r", None)
                    },
                    &all,
                ),
            );
        }
    }
}

#[test]
fn a_minimized_policy_allows_the_log_and_nothing_new() {
    let mut requests = Vec::new();
    for action in ["s3:Get", "s3:Put", "iam:Get"] {
        for resource in ["ann/1", "ann/12", "bob/1"] {
            requests
                .extend([None, Some("x"), Some("y")].map(|value| request(action, resource, value)));
        }
    }
    seeded::cases(150, |rng| {
        let policy = rng.vec(1 + rng.size().min(3), |rng| {
            let effect = if rng.chance(0.25) {
                Effect::Deny
            } else {
                Effect::Allow
            };
            let conditions = Vec::from_iter(
                rng.chance(0.5)
                    .then(|| condition(StringEquals, ["x", "y"][rng.below(2)])),
            );
            Statement {
                conditions,
                ..statement(
                    effect,
                    ["*", "s3:*", "not s3:Put"][rng.below(3)],
                    ["*", "${aws:username}/*", "not ann/1"][rng.below(3)],
                )
            }
        });
        let log = rng.vec(rng.size().min(5), |rng| rng.pick(&requests).clone());
        let minimal = minimize(&policy, &log);
        let input = format!("policy {policy:?}\nlog {log:?}\nminimized {minimal:?}");
        let used = Vec::from_iter(
            log.iter()
                .filter(|request| decide(&policy, request) == Allow),
        );
        for request in &used {
            same(
                &format!("{input}\nlogged {request:?}"),
                Allow,
                decide(&minimal, request),
            );
        }
        for request in &requests {
            let (before, after) = (decide(&policy, request), decide(&minimal, request));
            let seen = used
                .iter()
                .any(|old| old.action == request.action && old.resource == request.resource);
            if before == ExplicitDeny {
                same(&format!("{input}\n{request:?}"), before, after);
            } else if before != Allow || !seen {
                assert!(
                    after != Allow,
                    "{input}\nexpected it not to allow {request:?}"
                );
            }
        }
    });
}

#[test]
fn the_example_from_the_statement() {
    let mut policies = Policies {
        identity: vec![vec![statement(Effect::Allow, "s3:*", "*")]],
        boundary: Some(vec![statement(Effect::Allow, "s3:Get*", "*")]),
        ..Policies::default()
    };
    for (action, expected) in [("s3:GetObject", Allow), ("s3:PutObject", ImplicitDeny)] {
        same(
            &format!("{policies:?}\n{action}"),
            expected,
            evaluate(&request(action, "r", None), &policies),
        );
    }
    policies.resource = Some(vec![Statement {
        principals: Some(words("ann")),
        ..statement(Effect::Allow, "s3:PutObject", "*")
    }]);
    same(
        &format!("{policies:?}\ns3:PutObject"),
        Allow,
        evaluate(&request("s3:PutObject", "r", None), &policies),
    );
}

#[test]
fn longer_wildcards_match_within_the_budget() {
    struct Counted<'a>(char, &'a dyn Fn());
    impl PartialEq<char> for Counted<'_> {
        fn eq(&self, other: &char) -> bool {
            self.1();
            self.0 == *other
        }
    }
    let check = |pattern: &[char], text: &[char]| {
        // `matched[n]` says whether the pattern so far matches the first n characters.
        let mut matched = Vec::from_iter((0..=text.len()).map(|n| n == 0));
        for &c in pattern {
            matched = Vec::from_iter((0..=text.len()).map(|n| match c {
                '*' => matched[..=n].contains(&true),
                _ => n > 0 && matched[n - 1] && (c == '?' || c == text[n - 1]),
            }));
        }
        let input = format!(
            "pattern {:?}, text {:?}",
            String::from_iter(pattern),
            String::from_iter(text)
        );
        let (count, budget) = (Cell::new(0), 4 * (pattern.len() + 1) * (text.len() + 1));
        let tick = || {
            count.set(count.get() + 1);
            assert!(
                count.get() <= budget,
                "{input}: expected at most {budget} comparisons"
            );
        };
        let letters = Vec::from_iter(text.iter().map(|&c| Counted(c, &tick)));
        same(
            &input,
            matched[text.len()],
            wildcard_match(pattern, &letters),
        );
    };
    seeded::cases(500, |rng| {
        let pattern = rng.vec(rng.size().min(7), |rng| {
            *rng.pick(&['a', 'b', '*', '*', '?'])
        });
        let length = rng.below(10);
        check(
            &pattern,
            &rng.vec(length, |rng| *rng.pick(&['a', 'a', 'b', 'A', '?'])),
        );
    });
    let stars = "*a".repeat(8);
    for pattern in [
        format!("{stars}b*"),
        format!("b{stars}"),
        format!("{stars}b{stars}"),
        "*?".repeat(8) + "b*a",
    ] {
        for text in [
            "a".repeat(40),
            "a".repeat(39) + "b",
            format!("b{}", "a".repeat(39)),
        ] {
            check(
                &Vec::from_iter(pattern.chars()),
                &Vec::from_iter(text.chars()),
            );
        }
    }
}

#[test]
fn a_match_can_be_anywhere_in_a_list() {
    let (all, request) = (
        statement(Effect::Allow, "*", "*"),
        request("ann", "ann", Some("ann")),
    );
    for (list, found) in [
        ("ann x y", true),
        ("x ann y", true),
        ("x y ann", true),
        ("", false),
    ] {
        for (patterns, applies) in [(list.to_string(), found), (format!("not {list}"), !found)] {
            check_applies(&statement(Effect::Allow, &patterns, "*"), &request, applies);
            check_applies(&statement(Effect::Allow, "*", &patterns), &request, applies);
        }
        for operator in [StringEquals, StringLike] {
            check_applies(
                &Statement {
                    conditions: vec![condition(operator, list)],
                    ..all.clone()
                },
                &request,
                found,
            );
        }
    }
    for (names, named) in [
        ("x ann y", true),
        ("x y", false),
        ("* a?n", false),
        ("", false),
    ] {
        for (effect, decision) in [(Effect::Allow, Allow), (Effect::Deny, ExplicitDeny)] {
            let resource = Some(vec![Statement {
                effect,
                principals: Some(words(names)),
                ..all.clone()
            }]);
            let expected = if named { decision } else { ImplicitDeny };
            same(
                &format!("a request by ann, resource policy {resource:?}"),
                expected,
                evaluate(
                    &request,
                    &Policies {
                        resource,
                        ..Policies::default()
                    },
                ),
            );
        }
    }
}

#[test]
fn each_condition_reads_its_own_key_and_substitutes_variables() {
    let mut request = request("a", "r", Some("7"));
    request.context.extend(
        [
            ("max", "8"),
            ("empty", ""),
            ("half", "0.5"),
            ("big", "9007199254740992"),
        ]
        .map(|(key, value)| (key.into(), value.into())),
    );
    for (operator, key, values, holds) in [
        (StringLike, "aws:username", "${aws:username}*", true),
        (StringLike, "aws:username", "a?n", true),
        (StringLike, "aws:username", "${undefined}*", false),
        (StringLike, "empty", "*", true),
        (StringEquals, "KEY", "7", false),
        (StringEquals, "key", "07", false),
        (NumericLessThan, "key", "1 ${max} 2", true),
        (NumericLessThan, "key", "7.5", false),
        (NumericLessThan, "half", "1", false),
        (NumericLessThan, "big", "9007199254740993", true),
    ] {
        let optional = Condition {
            if_exists: true,
            key: "absent".into(),
            ..condition(StringEquals, "x")
        };
        let conditions = vec![
            optional,
            Condition {
                key: key.into(),
                ..condition(operator, values)
            },
            condition(StringEquals, "7"),
        ];
        check_applies(
            &Statement {
                conditions,
                ..statement(Effect::Allow, "*", "*")
            },
            &request,
            holds,
        );
    }
    check_applies(
        &statement(Effect::Allow, "${aws:username}", "*"),
        &self::request("ann", "r", None),
        false,
    );
}

#[test]
fn an_empty_boundary_or_scp_allows_nothing() {
    let all = vec![statement(Effect::Allow, "*", "*")];
    for (boundary, middle, expected) in [
        (all.clone(), all.clone(), Allow),
        (vec![], all.clone(), ImplicitDeny),
        (all.clone(), vec![], ImplicitDeny),
    ] {
        let policies = Policies {
            identity: vec![vec![], all.clone(), vec![]],
            resource: None,
            boundary: Some(boundary),
            scps: vec![all.clone(), middle, all.clone()],
        };
        same(
            &format!("{policies:?}"),
            expected,
            evaluate(&request("a", "r", None), &policies),
        );
    }
}

#[test]
fn a_minimized_policy_keeps_whole_conditions_and_exact_resources() {
    let conditions = vec![
        condition(StringLike, "1* 2*"),
        Condition {
            negated: true,
            ..condition(StringEquals, "13")
        },
        condition(NumericLessThan, "15"),
    ];
    let policy = vec![Statement {
        conditions,
        ..statement(Effect::Allow, "s3:*", "*")
    }];
    let log = ["Ann", "ann", "BOB"].map(|resource| request("S3:get", resource, Some("12")));
    let minimal = minimize(&policy, &log);
    for (resource, value, expected) in [
        ("Ann", "12", Allow),
        ("ann", "12", Allow),
        ("BOB", "12", Allow),
        ("bob", "12", ImplicitDeny),
        ("ann", "9", ImplicitDeny),
        ("ann", "13", ImplicitDeny),
        ("ann", "19", ImplicitDeny),
    ] {
        let request = request("S3:get", resource, Some(value));
        same(
            &format!(
                "policy {policy:?}\nlog {log:?}\nminimized {minimal:?}\nis {request:?} allowed?"
            ),
            expected == Allow,
            decide(&minimal, &request) == Allow,
        );
    }
}

#[track_caller]
fn same<T: PartialEq + std::fmt::Debug>(input: &str, expected: T, got: T) {
    assert!(
        expected == got,
        "{input}\nexpected {expected:?}\ngot      {got:?}"
    );
}

fn words(list: &str) -> Vec<String> {
    list.split_whitespace().map(String::from).collect()
}

/// A list that starts with "not " becomes `Patterns::Not`.
fn statement(effect: Effect, actions: &str, resources: &str) -> Statement {
    let patterns = |list: &str| match list.strip_prefix("not ") {
        Some(list) => Patterns::Not(words(list)),
        None => Patterns::Any(words(list)),
    };
    Statement {
        effect,
        principals: None,
        actions: patterns(actions),
        resources: patterns(resources),
        conditions: vec![],
    }
}

fn request(action: &str, resource: &str, value: Option<&str>) -> Request {
    let mut context = vec![("aws:username".into(), "ann".into())];
    context.extend(value.map(|value| ("key".into(), value.into())));
    Request {
        principal: "ann".into(),
        cross_account: false,
        action: action.into(),
        resource: resource.into(),
        context: context.into_iter().collect(),
    }
}

fn condition(operator: Operator, values: &str) -> Condition {
    Condition {
        operator,
        negated: false,
        if_exists: false,
        key: "key".into(),
        values: words(values),
    }
}

fn decide(policy: &Policy, request: &Request) -> Decision {
    evaluate(
        request,
        &Policies {
            identity: vec![policy.clone()],
            ..Policies::default()
        },
    )
}

#[track_caller]
fn check_applies(statement: &Statement, request: &Request, applies: bool) {
    for (effect, decision) in [(Effect::Allow, Allow), (Effect::Deny, ExplicitDeny)] {
        let policy = vec![Statement {
            effect,
            ..statement.clone()
        }];
        same(
            &format!("{policy:?}\n{request:?}"),
            if applies { decision } else { ImplicitDeny },
            decide(&policy, request),
        );
    }
}
