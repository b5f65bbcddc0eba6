//! `label_replace` and `label_join`, which compute a label from other labels.

use crate::error::{Result, unsupported};
use crate::labels::value_of;
use crate::{Labels, Vector};

/// Without a limit, each nested call could multiply the length of a value.
const MAX_VALUE_BYTES: usize = 4096;

/// Sets `target` to `replacement` in each series whose `source` label matches all of `pattern`.
pub(super) fn replace(
    mut vector: Vector,
    [target, replacement, source, pattern]: [&str; 4],
) -> Result<Vector> {
    let regex = super::pattern::compile(pattern)?;
    for (labels, _) in &mut vector {
        if let Some(groups) = regex.captures(value_of(labels, source)) {
            let mut value = String::new();
            groups.expand(replacement, &mut value);
            set(labels, target, value)?;
        }
    }
    Ok(vector)
}

/// Sets `target` to the values of the `sources` labels, joined by `separator`.
pub(super) fn join(
    mut vector: Vector,
    target: &str,
    separator: &str,
    sources: &[&str],
) -> Result<Vector> {
    for (labels, _) in &mut vector {
        let values: Vec<_> = sources.iter().map(|name| value_of(labels, name)).collect();
        let value = values.join(separator);
        set(labels, target, value)?;
    }
    Ok(vector)
}

fn set(labels: &mut Labels, name: &str, value: String) -> Result<()> {
    if value.len() > MAX_VALUE_BYTES {
        let what = format!("label values longer than {MAX_VALUE_BYTES} bytes");
        return unsupported(what, "Build a shorter value.");
    }

    if value.is_empty() {
        labels.remove(name);
    } else {
        labels.insert(name.into(), value);
    }
    Ok(())
}
