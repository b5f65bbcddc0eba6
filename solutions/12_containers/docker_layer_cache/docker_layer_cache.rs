pub mod model;

use model::{Context, Digest, Stage, Step, sha256};
use std::collections::{BTreeMap, BTreeSet};

/// Each field is prefixed with its length, so different lists never have the same encoding.
fn hash_fields(fields: &[&[u8]]) -> Digest {
    let mut bytes = Vec::new();
    for field in fields {
        bytes.extend((field.len() as u64).to_be_bytes());
        bytes.extend(*field);
    }
    sha256(&bytes)
}

/// Returns whether a pattern names the path or one of its directories. `src` doesn't match `src2`.
fn matches_any(patterns: &[String], path: &str) -> bool {
    patterns.iter().any(|pattern| {
        let rest = path.strip_prefix(pattern.as_str());
        pattern == "." || rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
    })
}

fn needed_stages<'a>(stages: &'a [Stage], target: &'a str) -> BTreeSet<&'a str> {
    let mut needed = BTreeSet::from([target]);
    // A stage only refers to earlier stages, so one backward pass finds them all.
    for stage in stages.iter().rev() {
        if needed.contains(stage.name.as_str()) {
            for step in &stage.steps {
                if let Step::CopyFrom { stage, .. } = step {
                    needed.insert(stage);
                }
            }
        }
    }
    needed
}

/// `checksums` remembers the files that this build has already read.
fn hash_files<'a>(
    sources: &[String],
    context: &'a Context,
    checksums: &mut BTreeMap<&'a str, Digest>,
) -> Digest {
    // Sort by path, so that the order in which the context lists its files doesn't matter.
    let mut selected = BTreeMap::new();
    for file in &context.files {
        if matches_any(sources, &file.path) && !matches_any(&context.ignore, &file.path) {
            let checksum = checksums.entry(&file.path).or_insert_with(|| {
                // Leave out the modification time, which differs in every fresh clone.
                let mode = file.mode.to_be_bytes();
                hash_fields(&[&mode, file.path.as_bytes(), file.read()])
            });
            selected.insert(&file.path, *checksum);
        }
    }

    sha256(&selected.into_values().flatten().collect::<Vec<u8>>())
}

/// Returns the stage name and index of each step that ran, in order. `target` names a stage.
pub fn build(
    stages: &[Stage],
    target: &str,
    context: &Context,
    cache: &mut BTreeSet<Digest>,
) -> Vec<(String, usize)> {
    let needed = needed_stages(stages, target);
    let mut checksums = BTreeMap::new();
    let mut last_keys: BTreeMap<&str, Digest> = BTreeMap::new();
    let mut ran = Vec::new();

    for stage in stages
        .iter()
        .filter(|stage| needed.contains(stage.name.as_str()))
    {
        let mut key = hash_fields(&[b"FROM", stage.base.as_bytes()]);
        // An argument is in scope from its `ARG` line to the end of its stage.
        let mut args = BTreeMap::new();

        for (index, step) in stage.steps.iter().enumerate() {
            let inputs = match step {
                Step::Arg { name, default } => {
                    args.insert(name, context.args.get(name).unwrap_or(default));
                    continue;
                }
                Step::Run(command) => {
                    let mut fields = vec![b"RUN", command.as_bytes()];
                    for (name, value) in &args {
                        fields.extend([name.as_bytes(), value.as_bytes()]);
                    }
                    hash_fields(&fields)
                }
                Step::Copy {
                    sources,
                    destination,
                } => {
                    let files = hash_files(sources, context, &mut checksums);
                    let mut fields = vec![b"COPY", destination.as_bytes(), &files];
                    fields.extend(sources.iter().map(String::as_bytes));
                    hash_fields(&fields)
                }
                Step::CopyFrom {
                    stage,
                    source,
                    destination,
                } => {
                    // Use the other stage's key, not its name, so that a change there reaches this
                    // step.
                    let source_key = last_keys[stage.as_str()];
                    hash_fields(&[
                        b"COPY --from",
                        &source_key,
                        source.as_bytes(),
                        destination.as_bytes(),
                    ])
                }
            };

            // Chain each key to the previous one, so that a changed step invalidates all later
            // ones.
            key = hash_fields(&[&key, &inputs]);
            if cache.insert(key) {
                ran.push((stage.name.clone(), index));
            }
        }
        last_keys.insert(&stage.name, key);
    }
    ran
}

#[cfg(test)]
mod tests;
