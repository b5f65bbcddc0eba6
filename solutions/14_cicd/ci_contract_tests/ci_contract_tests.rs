mod model;

use model::{Broker, Interaction, Matcher, Mismatch, Pair, Problem, Release, Response};
use serde_json::Value;
use std::collections::BTreeMap;
use std::mem::discriminant;

pub fn verify(contract: &[Interaction], respond: &dyn Fn(&str) -> Response) -> Vec<Mismatch> {
    let mut mismatches = Vec::new();
    for interaction in contract {
        let response = respond(&interaction.request);

        let mut paths = Vec::new();
        if response.status == interaction.status {
            check(&interaction.body, &response.body, "$", &mut paths);
        } else {
            // The body of a different status is usually an error page, so comparing it would add
            // only noise.
            paths.push("status".into());
        }

        mismatches.extend(paths.into_iter().map(|path| Mismatch {
            request: interaction.request.clone(),
            path,
        }));
    }
    mismatches
}

/// Adds the path of every mismatch in `value` to `mismatches`.
fn check(matcher: &Matcher, value: &Value, path: &str, mismatches: &mut Vec<String>) {
    let is_match = match (matcher, value) {
        (Matcher::Exact(expected), _) => expected == value,
        // The enum's variant is the JSON type, so any value of the example's type passes.
        (Matcher::Like(example), _) => discriminant(example) == discriminant(value),
        (Matcher::Format(format), Value::String(text)) => {
            let byte_matches = |(expected, actual): (u8, u8)| match expected {
                b'#' => actual.is_ascii_digit(),
                _ => expected == actual,
            };
            format.len() == text.len() && format.bytes().zip(text.bytes()).all(byte_matches)
        }
        (Matcher::EachLike { element, min }, Value::Array(items)) => {
            for (index, item) in items.iter().enumerate() {
                check(element, item, &format!("{path}[{index}]"), mismatches);
            }
            // Without a minimum, an empty array would pass without any element being checked.
            items.len() >= *min
        }
        (Matcher::Object(fields), Value::Object(object)) => {
            // Look only at the contract's fields, so that a provider is free to add others.
            for field in fields {
                let path = format!("{path}.{}", field.name);
                match object.get(&field.name) {
                    Some(value) => check(&field.matcher, value, &path, mismatches),
                    None if field.optional => {}
                    None => mismatches.push(path),
                }
            }
            // A mismatch in a field has been reported at that field's own path.
            true
        }
        _ => false,
    };

    if !is_match {
        mismatches.push(path.into());
    }
}

pub fn can_i_deploy(
    candidate: Release,
    environment: &str,
    broker: &Broker,
) -> Result<(), Vec<Problem>> {
    // What matters is the version that runs in this environment. A later deployment replaces an
    // earlier one.
    let mut deployed = BTreeMap::new();
    for &(deployed_to, release) in &broker.deployments {
        if deployed_to == environment {
            deployed.insert(release.app, release);
        }
    }

    let mut problems = Vec::new();
    for &(consumer, app) in &broker.contracts {
        // Check both directions: the candidate as a consumer, and as the provider of a deployed
        // consumer.
        let provider = if consumer == candidate {
            deployed.get(app).copied()
        } else if app == candidate.app && deployed.get(consumer.app) == Some(&consumer) {
            Some(candidate)
        } else {
            continue;
        };
        let Some(provider) = provider else {
            problems.push(Problem::NotDeployed(app));
            continue;
        };

        let pair = Pair { consumer, provider };
        // Only the most recent verification counts.
        let latest = broker
            .verifications
            .iter()
            .rfind(|(verified, _)| *verified == pair);
        match latest {
            Some((_, true)) => {}
            Some((_, false)) => problems.push(Problem::Failed(pair)),
            None => problems.push(Problem::Unverified(pair)),
        }
    }

    if problems.is_empty() {
        Ok(())
    } else {
        Err(problems)
    }
}

#[cfg(test)]
mod tests;
