//! `yamlencode`. Like Terraform, it uses the block style and quotes all keys and strings. Unlike
//! Terraform, it also quotes multi-line strings and never wraps long ones.

use crate::Value;

pub(super) fn encode(value: &Value) -> String {
    lines(value).join("\n") + "\n"
}

fn lines(value: &Value) -> Vec<String> {
    let mut all = Vec::new();
    match value {
        Value::Map(map) if !map.is_empty() => {
            for (key, item) in map {
                let key = Value::from(key.as_str());
                let indent = match item {
                    Value::Map(inner) if !inner.is_empty() => "  ",
                    _ if !item.items().is_empty() => "",
                    _ => {
                        all.push(format!("{key}: {item}"));
                        continue;
                    }
                };
                all.push(format!("{key}:"));
                all.extend(lines(item).iter().map(|line| format!("{indent}{line}")));
            }
        }
        _ if value.items().is_empty() => all.push(value.to_string()),
        _ => {
            for item in value.items() {
                for (index, line) in lines(item).iter().enumerate() {
                    all.push(format!("{} {line}", if index == 0 { '-' } else { ' ' }));
                }
            }
        }
    }
    all
}
