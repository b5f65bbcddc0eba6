#[derive(Clone, Copy, Debug, PartialEq)]
pub struct SpanContext {
    pub trace: u128,
    pub span: u64,
    pub sampled: bool,
}

/// Key-value pairs, in order.
pub type Pairs = Vec<(String, String)>;

/// Provided. Parses one `tracestate` member that has no surrounding whitespace. Returns `None` if
/// it's invalid.
pub fn member(text: &str) -> Option<(String, String)> {
    let (key, value) = text.split_once('=')?;
    let plain = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit();
    let valid = key.starts_with(plain)
        && key.len() <= 256
        && key.chars().all(|c| plain(c) || "_-*/@".contains(c))
        && (1..=256).contains(&value.len())
        && value
            .chars()
            .all(|c| (' '..='~').contains(&c) && c != '=' && c != ',');
    valid.then(|| (key.into(), value.into()))
}

const VERSION_DIGITS: usize = 2;
const TRACE_ID_DIGITS: usize = 32;
const SPAN_ID_DIGITS: usize = 16;
const FLAGS_DIGITS: usize = 2;
const SAMPLED_FLAG: u128 = 0x01;
const MAX_MEMBERS: usize = 32;

fn parse_hex(text: &str, max_digits: usize) -> Option<u128> {
    // `from_str_radix` alone would accept a leading `+`.
    if text.len() > max_digits || !text.bytes().all(|b| b.is_ascii_hexdigit()) {
        return None;
    }
    u128::from_str_radix(text, 16).ok()
}

/// Parses the fields that both formats have in common.
fn parse_context(trace: &str, span: &str, flags: &str) -> Option<SpanContext> {
    let trace = parse_hex(trace, TRACE_ID_DIGITS)?;
    let span = parse_hex(span, SPAN_ID_DIGITS)? as u64;
    if trace == 0 || span == 0 {
        return None;
    }

    // The flags are a bit field, and other bits may be set too.
    let sampled = parse_hex(flags, FLAGS_DIGITS)? & SAMPLED_FLAG != 0;
    Some(SpanContext {
        trace,
        span,
        sampled,
    })
}

pub fn parse_traceparent(value: &str) -> Option<SpanContext> {
    let parts: Vec<&str> = value.splitn(5, '-').collect();
    let [version, trace, span, flags, rest @ ..] = &parts[..] else {
        return None;
    };

    let widths = [
        VERSION_DIGITS,
        TRACE_ID_DIGITS,
        SPAN_ID_DIGITS,
        FLAGS_DIGITS,
    ];
    for (part, width) in parts.iter().zip(widths) {
        if part.len() != width || part.contains(char::is_uppercase) {
            return None;
        }
    }

    // The standard forbids version ff. Any other future version may append fields, and ignoring
    // them keeps the trace intact when a caller upgrades before we do.
    match parse_hex(version, VERSION_DIGITS)? {
        0xff => None,
        0 if !rest.is_empty() => None,
        _ => parse_context(trace, span, flags),
    }
}

pub fn parse_jaeger(value: &str) -> Option<SpanContext> {
    let [trace, span, parent, flags] = value.split(':').collect::<Vec<_>>()[..] else {
        return None;
    };

    // The parent is unused, but it must be well formed.
    parse_hex(parent, SPAN_ID_DIGITS)?;
    parse_context(trace, span, flags)
}

pub fn parse_tracestate(values: &[&str]) -> Pairs {
    let texts = values
        .iter()
        .flat_map(|value| value.split(','))
        .map(|text| text.trim_matches([' ', '\t']));

    let mut state = Pairs::new();
    for text in texts.filter(|text| !text.is_empty()) {
        let Some((key, value)) = member(text) else {
            return Pairs::new();
        };
        let is_duplicate = state.iter().any(|(existing, _)| *existing == key);
        if is_duplicate || state.len() == MAX_MEMBERS {
            return Pairs::new();
        }
        state.push((key, value));
    }
    state
}

/// Extracts the context and state from a request's headers. The HTTP server has already trimmed the
/// values.
pub fn extract(headers: &[(&str, &str)]) -> Option<(SpanContext, Pairs)> {
    let values_of = |wanted: &str| -> Vec<&str> {
        headers
            .iter()
            .filter(|(name, _)| name.eq_ignore_ascii_case(wanted))
            .map(|(_, value)| *value)
            .collect()
    };

    // Two `traceparent` headers are ambiguous, so the pattern matches exactly one.
    if let [value] = values_of("traceparent")[..]
        && let Some(context) = parse_traceparent(value)
    {
        return Some((context, parse_tracestate(&values_of("tracestate"))));
    }

    // The state belongs to the `traceparent`, so it doesn't apply to a Jaeger context.
    let context = parse_jaeger(values_of("uber-trace-id").first()?)?;
    Some((context, Pairs::new()))
}

/// Returns the three headers for an outgoing request, in any order. State values keep their case.
pub fn inject(context: SpanContext, state: &[(String, String)], own: (&str, &str)) -> Pairs {
    let SpanContext { trace, span, .. } = context;
    let flags = if context.sampled { SAMPLED_FLAG } else { 0 };
    let traceparent = format!("00-{trace:032x}-{span:016x}-{flags:02x}");
    let jaeger = format!("{trace:032x}:{span:016x}:0:{flags:02x}");

    // The most recently updated member comes first, so truncating drops the oldest.
    let (own_key, own_value) = own;
    let mut members = vec![format!("{own_key}={own_value}")];
    for (key, value) in state {
        if key != own_key {
            members.push(format!("{key}={value}"));
        }
    }
    members.truncate(MAX_MEMBERS);

    vec![
        ("traceparent".into(), traceparent),
        ("tracestate".into(), members.join(",")),
        ("uber-trace-id".into(), jaeger),
    ]
}

#[cfg(test)]
mod tests;
