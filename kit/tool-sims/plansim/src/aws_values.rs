//! The rules for the values of commonly used arguments, which are listed in `values.txt`.

use crate::error::{Result, fail};
use crate::{Cidr, Value, files};

/// Checks an argument's value, or each of its elements. Unknown values are skipped, as in a plan.
pub(crate) fn check(block: &str, name: &str, value: &Value) -> Result<()> {
    let path = format!("{block}.{name}");
    let covers = |pattern: &str| match pattern.strip_prefix('*') {
        Some(end) => path.ends_with(end),
        None => path == pattern,
    };
    let lines = include_str!("values.txt").lines();
    let rule = lines
        .filter(|line| line.contains(name))
        .filter_map(|line| line.split_once(" -> "))
        .find(|(patterns, _)| patterns.split(' ').any(covers));
    let Some((_, rule)) = rule else {
        return Ok(());
    };
    for item in value.to_items().unwrap_or(std::slice::from_ref(value)) {
        // The provider treats most empty strings as unset.
        if let Ok(text) = item.to_text()
            && !text.is_empty()
            && !is_placeholder(&text)
            && let Some(expected) = violation(rule, &text)
        {
            fail!(Invalid, "expected `{name}` to be {expected}, got {item}");
        }
    }
    Ok(())
}

/// Describes the allowed values if `text` isn't one of them.
fn violation(rule: &str, text: &str) -> Option<String> {
    let (rule, words) = rule.split_once(' ').unwrap_or((rule, ""));
    let mut choices = words.split(' ');
    let one_of = format!("one of {}", words.replace(' ', ", "));
    let range = format!("a whole number from {}", words.replace(' ', " to "));
    let only = |signs: &str| {
        text.chars()
            .all(|c| c.is_ascii_alphanumeric() || signs.contains(c))
    };
    let is_lowercase = text == text.to_lowercase();
    let network = Cidr::parse(text)
        .ok()
        .filter(|block| block.to_string() == text);
    let window = |holds: fn(&str) -> bool| {
        text.split_once('-')
            .is_some_and(|(a, b)| holds(a) && holds(b))
    };
    let (holds, expected) = match rule {
        "one-of" => (choices.any(|choice| choice == text), one_of.as_str()),
        "any-case" => (
            choices.any(|choice| choice.eq_ignore_ascii_case(text)),
            one_of.as_str(),
        ),
        "range" => {
            let numbers = words.split(' ').chain([text]).flat_map(str::parse);
            let numbers: Vec<i64> = numbers.collect();
            (
                matches!(numbers[..], [least, most, n] if (least..=most).contains(&n)),
                range.as_str(),
            )
        }
        "whole" => (text.parse::<i64>().is_ok(), "a whole number"),
        "bool" => (
            ["true", "false", "t", "f", "1", "0"].contains(&&*text.to_lowercase()),
            "true or false",
        ),
        "cidr" => (
            network.is_some() || text.contains(':'),
            "a CIDR block without host bits, such as 10.0.1.0/24",
        ),
        "vpc-cidr" => (
            network.is_some_and(|block| (16..=28).contains(&block.length)),
            "a CIDR block from /16 to /28 without host bits",
        ),
        "bucket-name" => (
            is_lowercase && only(".-") && (3..=63).contains(&text.len()),
            "3 to 63 lowercase letters, digits, dots and hyphens",
        ),
        "arn" => (text.starts_with("arn:"), "an ARN"),
        "json" => (
            serde_json::from_str::<serde_json::Value>(text).is_ok(),
            "a JSON document",
        ),
        "duration" => (is_duration(text), "a duration such as 10m"),
        "path" => (text.starts_with('/'), "a path that starts with /"),
        "status-codes" => (
            text.split([',', '-'])
                .all(|code| code.trim().parse::<u16>().is_ok()),
            "status codes such as 200, 200,204 or 200-299",
        ),
        "group-name" => (
            !text.starts_with("sg-"),
            "a name that doesn't start with sg-",
        ),
        "rule-description" => (
            only(" _.:/()#,@[]+=&;{}!$*-"),
            "letters, digits, spaces and _.:/()#,@[]+=&;{}!$*-",
        ),
        "balancer-name" => (
            text.len() <= 32 && only("-") && text.trim_matches('-') == text,
            "at most 32 letters, digits and inner hyphens",
        ),
        "database-name" => (
            is_lowercase
                && only("-")
                && text.starts_with(char::is_alphabetic)
                && !text.split('-').any(str::is_empty),
            "a lowercase letter followed by lowercase letters, digits and single inner hyphens",
        ),
        "subnet-group-name" => (
            is_lowercase && only(" ._-") && text != "default",
            "lowercase letters, digits, spaces and ._-, and not `default`",
        ),
        "daily-window" => (window(is_time), "in the format hh24:mi-hh24:mi"),
        "weekly-window" => (
            window(is_day_and_time),
            "in the format ddd:hh24:mi-ddd:hh24:mi",
        ),
        _ => unreachable!("values.txt has the unknown rule {rule}"),
    };
    (!holds).then(|| expected.into())
}

/// Returns whether the text contains a stand-in for a file or for a data source's attribute.
fn is_placeholder(text: &str) -> bool {
    text.contains("data.") || text.contains(files::CONTENTS)
}

fn is_duration(text: &str) -> bool {
    let is_number = |c: char| c.is_ascii_digit() || c == '.';
    let mut units = text.split(is_number).filter(|unit| !unit.is_empty());
    text == "0"
        || text.starts_with(is_number)
            && !text.ends_with(is_number)
            && units.all(|unit| ["h", "m", "s", "ms", "us", "ns"].contains(&unit))
}

fn is_day_and_time(text: &str) -> bool {
    let days = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];
    text.split_once(':')
        .is_some_and(|(day, time)| days.contains(&&*day.to_lowercase()) && is_time(time))
}

fn is_time(text: &str) -> bool {
    let below =
        |digits: &str, limit| digits.len() == 2 && digits.parse::<u8>().is_ok_and(|n| n < limit);
    text.split_once(':')
        .is_some_and(|(hour, minute)| below(hour, 24) && below(minute, 60))
}
