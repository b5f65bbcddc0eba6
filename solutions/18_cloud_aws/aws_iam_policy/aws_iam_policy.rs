mod model;

use model::{
    Condition, Decision, Effect, Operator, Patterns, Policies, Policy, Request, Statement,
    substitute,
};

/// Matches all of `text` against a pattern with `*` and `?`. `C` is `char`, except in the tests,
/// which count comparisons.
pub fn wildcard_match<C: PartialEq<char>>(pattern: &[char], text: &[C]) -> bool {
    let mut pattern_pos = 0;
    let mut text_pos = 0;
    // Where the pattern and the text continue after the most recent `*`.
    let mut last_star = None;

    while text_pos < text.len() {
        match pattern.get(pattern_pos) {
            Some('*') => {
                // Let the star match nothing at first.
                pattern_pos += 1;
                last_star = Some((pattern_pos, text_pos));
            }
            Some(&c) if c == '?' || text[text_pos] == c => {
                pattern_pos += 1;
                text_pos += 1;
            }
            _ => {
                // Backtrack, and let the last star match one more character. It can absorb anything
                // that an earlier star could, so those are never retried, which avoids exponential
                // time.
                let Some((after_star, matched_until)) = last_star else {
                    return false;
                };
                pattern_pos = after_star;
                text_pos = matched_until + 1;
                last_star = Some((pattern_pos, text_pos));
            }
        }
    }

    // The text is used up, and only stars can match the empty string.
    pattern[pattern_pos..].iter().all(|&c| c == '*')
}

fn matches_pattern(pattern: &str, text: &str) -> bool {
    let pattern: Vec<char> = pattern.chars().collect();
    let text: Vec<char> = text.chars().collect();
    wildcard_match(&pattern, &text)
}

/// Evaluates an `Action` or `Resource` list, or its `NotAction` or `NotResource` form.
fn matches_list(patterns: &Patterns, matches: impl Fn(&String) -> bool) -> bool {
    match patterns {
        Patterns::Any(list) => list.iter().any(matches),
        Patterns::Not(list) => !list.iter().any(matches),
    }
}

fn condition_holds(condition: &Condition, request: &Request) -> bool {
    let Some(actual) = request.context.get(&condition.key) else {
        // A missing key matches no value, so a negated condition holds.
        return condition.negated || condition.if_exists;
    };

    // A value with an undefined variable is skipped, so it matches nothing.
    let mut values = condition
        .values
        .iter()
        .filter_map(|value| substitute(value, request));
    let matched = values.any(|value| match condition.operator {
        Operator::StringEquals => *actual == value,
        Operator::StringLike => matches_pattern(&value, actual),
        Operator::NumericLessThan => match (actual.parse::<i64>(), value.parse::<i64>()) {
            (Ok(actual), Ok(limit)) => actual < limit,
            _ => false,
        },
    });
    if condition.negated { !matched } else { matched }
}

fn statement_applies(statement: &Statement, request: &Request) -> bool {
    let principals = statement.principals.as_ref();
    let principal_matches = principals.is_none_or(|names| names.contains(&request.principal));

    // Only actions are case-insensitive.
    let action = request.action.to_ascii_lowercase();
    let action_matches = matches_list(&statement.actions, |pattern| {
        matches_pattern(&pattern.to_ascii_lowercase(), &action)
    });
    let resource_matches = matches_list(&statement.resources, |pattern| {
        substitute(pattern, request).is_some_and(|arn| matches_pattern(&arn, &request.resource))
    });

    let mut conditions = statement.conditions.iter();
    let conditions_hold = conditions.all(|condition| condition_holds(condition, request));

    principal_matches && action_matches && resource_matches && conditions_hold
}

/// Returns whether any statement with this effect applies. The statements' order doesn't matter.
fn has_effect(policy: &Policy, effect: Effect, request: &Request) -> bool {
    policy
        .iter()
        .any(|statement| statement.effect == effect && statement_applies(statement, request))
}

pub fn evaluate(request: &Request, policies: &Policies) -> Decision {
    let Policies {
        identity,
        resource,
        boundary,
        scps,
    } = policies;

    // An explicit deny in any policy overrides every allow.
    let mut all = identity.iter().chain(resource).chain(boundary).chain(scps);
    if all.any(|policy| has_effect(policy, Effect::Deny, request)) {
        return Decision::ExplicitDeny;
    }

    // A permissions boundary grants nothing. If there is one, it limits the identity policies.
    let allows = |policy| has_effect(policy, Effect::Allow, request);
    let by_identity = identity.iter().any(allows) && boundary.iter().all(allows);
    let by_resource = resource.iter().any(allows);
    let granted = if request.cross_account {
        // Both accounts have to agree.
        by_identity && by_resource
    } else {
        by_identity || by_resource
    };

    // SCPs also only limit access, and every level of the organization has to allow the request.
    if granted && scps.iter().all(allows) {
        Decision::Allow
    } else {
        Decision::ImplicitDeny
    }
}

/// Narrows a policy to the requests in the log (least privilege). All requests come from the same
/// user within one account, and no other policy is involved.
pub fn minimize(policy: &Policy, log: &[Request]) -> Policy {
    let mut minimal = policy.clone();
    minimal.retain(|statement| statement.effect == Effect::Deny);

    for request in log {
        if has_effect(policy, Effect::Deny, request) {
            continue;
        }
        // No `Deny` applies, so any statement that does is an `Allow`.
        let Some(grant) = policy.iter().find(|it| statement_applies(it, request)) else {
            continue;
        };

        // Keep the conditions, or the new policy would allow requests that the old one didn't.
        let narrowed = Statement {
            actions: Patterns::Any(vec![request.action.clone()]),
            resources: Patterns::Any(vec![request.resource.clone()]),
            ..grant.clone()
        };
        if !minimal.contains(&narrowed) {
            minimal.push(narrowed);
        }
    }
    minimal
}

#[cfg(test)]
mod tests;
