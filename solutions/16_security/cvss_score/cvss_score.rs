use std::collections::HashMap;

const METRIC_COUNT: usize = 8;
const MAX_SCORE: f64 = 10.0;

/// Given: rounds up to one decimal place, but treats a floating-point error such as 4.000000001 as
/// 4.0 (appendix A).
fn round_up(number: f64) -> f64 {
    ((number * 100_000.0).round() / 10_000.0).ceil() / 10.0
}

/// Returns the base score, or `None` if the vector is malformed. The coefficients are those of the
/// equations in section 7.1 of the CVSS 3.1 specification.
pub fn cvss31_base(vector: &str) -> Option<f64> {
    let parts = vector.strip_prefix("CVSS:3.1/")?.split('/');
    // All eight names are looked up below, so with exactly eight parts there can be no duplicates.
    if parts.clone().count() != METRIC_COUNT {
        return None;
    }

    let metrics: HashMap<&str, &str> = parts.filter_map(|part| part.split_once(':')).collect();
    let scope_changed = match *metrics.get("S")? {
        "U" => false,
        "C" => true,
        _ => return None,
    };
    let metric = |name: &str| weight(name, metrics.get(name)?, scope_changed);

    let exploitability = 8.22 * metric("AV")? * metric("AC")? * metric("PR")? * metric("UI")?;
    // The impact sub-score (ISS) combines confidentiality, integrity and availability.
    let iss = 1.0 - (1.0 - metric("C")?) * (1.0 - metric("I")?) * (1.0 - metric("A")?);
    let impact = if scope_changed {
        7.52 * (iss - 0.029) - 3.25 * (iss - 0.02).powi(15)
    } else {
        6.42 * iss
    };

    // A vulnerability that does no harm scores 0, however easy it is to exploit.
    if impact <= 0.0 {
        return Some(0.0);
    }

    let scope_factor = if scope_changed { 1.08 } else { 1.0 };
    let sum = scope_factor * (impact + exploitability);
    Some(round_up(sum.min(MAX_SCORE)))
}

/// Returns the weight of a metric's value (section 7.4), or `None` if the value is invalid.
fn weight(name: &str, value: &str, scope_changed: bool) -> Option<f64> {
    Some(match (name, value) {
        // Required privileges reduce the score less if the attack reaches beyond their scope.
        ("PR", "L") if scope_changed => 0.68,
        ("PR", "H") if scope_changed => 0.5,
        ("AV" | "PR" | "UI", "N") => 0.85,
        ("AV", "A") | ("PR", "L") | ("UI", "R") => 0.62,
        ("AV", "L") => 0.55,
        ("AV", "P") => 0.2,
        ("AC", "L") => 0.77,
        ("AC", "H") => 0.44,
        ("PR", "H") => 0.27,
        ("C" | "I" | "A", "H") => 0.56,
        ("C" | "I" | "A", "L") => 0.22,
        ("C" | "I" | "A", "N") => 0.0,
        _ => return None,
    })
}

#[cfg(test)]
mod tests;
