//! Functions that transform each value on its own, such as `sqrt` and `hour`.

/// Looks up a mathematical function by name.
pub(super) fn function(name: &str) -> Option<fn(f64) -> f64> {
    Some(match name {
        "abs" => f64::abs,
        "ceil" => f64::ceil,
        "floor" => f64::floor,
        "sqrt" => f64::sqrt,
        "exp" => f64::exp,
        "ln" => f64::ln,
        "log2" => f64::log2,
        "log10" => f64::log10,
        "sgn" => |value| if value == 0.0 { value } else { value.signum() },
        _ => return None,
    })
}

/// Looks up a function of a Unix time. Its argument defaults to the evaluation time.
pub(super) fn clock(name: &str) -> Option<fn(f64) -> f64> {
    Some(match name {
        "minute" => |time| (time / 60.0).floor().rem_euclid(60.0),
        "hour" => |time| (time / 3600.0).floor().rem_euclid(24.0),
        // January 1, 1970 was a Thursday.
        "day_of_week" => |time| ((time / 86_400.0).floor() + 4.0).rem_euclid(7.0),
        _ => return None,
    })
}
