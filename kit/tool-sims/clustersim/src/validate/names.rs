//! Validates names, labels and selectors.

use super::Checked;
use crate::field::Field;

const ENDS: &str = "and must start and end with an alphanumeric character";
const LOWER: &str = "must consist of lower case alphanumeric characters";
const MIXED: &str = "consist of alphanumeric characters, '-', '_' or '.'";

fn is_word(text: &str, signs: &str) -> bool {
    let plain = |each: char| each.is_ascii_alphanumeric();
    text.starts_with(plain)
        && text.ends_with(plain)
        && text.chars().all(|each| plain(each) || signs.contains(each))
}

fn is_dns_label(text: &str) -> bool {
    is_word(text, "-") && !text.contains(char::is_uppercase)
}

fn short(name: &Field, most: usize) -> Checked {
    name.must(
        name.text().len() <= most,
        &format!("must be no more than {most} characters"),
    )
}

pub(super) fn subdomain(name: &Field) -> Checked {
    short(name, 253)?;
    name.must(
        name.text().split('.').all(is_dns_label),
        &format!("a lowercase RFC 1123 subdomain {LOWER}, '-' or '.', {ENDS}"),
    )
}

/// Validates the host of an Ingress rule, which may start with a wildcard.
pub(super) fn host(host: &Field) -> Checked {
    let name = host.text().strip_prefix("*.").unwrap_or(host.text());
    host.must(
        name.split('.').all(is_dns_label),
        &format!("a lowercase RFC 1123 subdomain {LOWER}, '-' or '.', {ENDS}"),
    )
}

pub(super) fn dns_label(name: &Field) -> Checked {
    name.required()?;
    short(name, 63)?;
    name.must(
        is_dns_label(name.text()),
        &format!("a lowercase RFC 1123 label {LOWER} or '-', {ENDS}"),
    )
}

pub(super) fn service(name: &Field) -> Checked {
    short(name, 63)?;
    let ends = "start with an alphabetic character, and end with an alphanumeric character";
    name.must(
        is_dns_label(name.text()) && name.text().starts_with(char::is_alphabetic),
        &format!("a DNS-1035 label {LOWER} or '-', {ends}"),
    )
}

/// Validates a numeric or named port.
pub(super) fn port(port: &Field) -> Checked {
    let Some(name) = port.value.as_str() else {
        return port.between(1, 65535);
    };
    short(port, 15)?;
    port.must(
        is_dns_label(name),
        "must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)",
    )?;
    port.must(
        name.contains(char::is_alphabetic),
        "must contain at least one letter (a-z)",
    )
}

pub(super) fn header(name: &Field) -> Checked {
    let is_allowed = |each: char| each.is_ascii_alphanumeric() || each == '-';
    name.must(
        !name.text().is_empty() && name.text().chars().all(is_allowed),
        "a valid HTTP header must consist of alphanumeric characters or '-'",
    )
}

/// Validates a path within a volume.
pub(super) fn relative_path(path: &Field) -> Checked {
    path.must(!path.text().starts_with('/'), "must be a relative path")?;
    path.must(
        path.text().split('/').all(|part| part != ".."),
        "must not contain '..'",
    )
}

pub(super) fn config_keys(data: &Field) -> Checked {
    for (key, entry) in data.entries() {
        if key.is_empty()
            || !key
                .chars()
                .all(|each| each.is_ascii_alphanumeric() || "-_.".contains(each))
        {
            return Err(format!(
                "{}: Invalid value: {key:?}: a valid config key must {MIXED}",
                entry.path
            ));
        }
    }
    Ok(())
}

pub(super) fn metadata(metadata: &Field) -> Checked {
    let annotations = metadata.at("annotations");
    for (key, _) in annotations.entries() {
        qualified(&annotations, &key.to_lowercase())?;
    }
    labels(&metadata.at("labels"))
}

/// Validates the key of a label or an annotation.
fn qualified(map: &Field, key: &str) -> Checked {
    let (prefix, name) = key.split_once('/').unwrap_or(("a", key));
    let why = if !prefix.split('.').all(is_dns_label) {
        format!("prefix part a lowercase RFC 1123 subdomain {LOWER}, '-' or '.', {ENDS}")
    } else if !is_word(name, "-_.") || name.len() > 63 {
        format!("name part must {MIXED}, {ENDS}, and have at most 63 characters")
    } else {
        return Ok(());
    };
    Err(format!("{}: Invalid value: {key:?}: {why}", map.path))
}

pub(super) fn labels(labels: &Field) -> Checked {
    for (key, value) in labels.entries() {
        qualified(labels, key)?;
        short(&value, 63)?;
        value.must(
            value.text().is_empty() || is_word(value.text(), "-_."),
            &format!("a valid label must be an empty string or {MIXED}, {ENDS}"),
        )?;
    }
    Ok(())
}

pub(super) fn selector(selector: &Field) -> Checked {
    labels(&selector.at("matchLabels"))?;
    for expression in selector.at("matchExpressions").items() {
        let (operator, values) = (expression.at("operator"), expression.at("values"));
        match operator.text() {
            "In" | "NotIn" => values.required()?,
            "Exists" | "DoesNotExist" => values.forbidden_if(
                true,
                "may not be specified when `operator` is 'Exists' or 'DoesNotExist'",
            )?,
            _ => operator.must(false, "not a valid selector operator")?,
        }
    }
    Ok(())
}
