use std::collections::{BTreeMap, BTreeSet};

pub type Attributes = BTreeMap<String, String>;

#[derive(Clone, Debug)]
pub enum Expr {
    Literal(String),
    Reference { resource: String, attribute: String },
}

#[derive(Clone, Debug, Default)]
pub struct Resource {
    pub name: String,
    pub attributes: BTreeMap<String, Expr>,
    pub ignore_changes: BTreeSet<String>,
    pub prevent_destroy: bool,
    pub create_before_destroy: bool,
}

/// What the state recorded at the last apply.
pub struct Record {
    pub id: String,
    pub attributes: Attributes,
}

/// The provider's schema, as sets of attribute names.
pub struct Schema {
    /// Attributes whose values are assigned by the cloud.
    pub computed: BTreeSet<String>,
    /// Attributes that can't be updated in place.
    pub force_new: BTreeSet<String>,
}

pub trait Cloud {
    /// Returns all attributes of an object, including the computed ones.
    fn read(&mut self, id: &str) -> Option<Attributes>;
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Action {
    NoOp,
    Create,
    Update,
    Replace { create_first: bool },
    Delete,
}

/// Attributes after the apply. `None` is a value that is not known yet.
type Planned<'a> = BTreeMap<&'a String, Option<&'a String>>;

pub fn plan(
    config: &[Resource],
    state: &BTreeMap<String, Record>,
    schema: &Schema,
    cloud: &mut dyn Cloud,
) -> Result<BTreeMap<String, Action>, String> {
    // Refresh. Compare with the real objects, because they may have drifted from the state.
    let refreshed: BTreeMap<_, _> = state
        .iter()
        .filter_map(|(name, record)| Some((name, cloud.read(&record.id)?)))
        .collect();
    let create_first = created_first(config);

    // Everything that exists is deleted, unless the loop below finds it in the configuration.
    let mut actions: BTreeMap<_, _> = refreshed
        .keys()
        .map(|&name| (name.clone(), Action::Delete))
        .collect();
    let mut planned: BTreeMap<&String, Planned> = BTreeMap::new();
    for resource in config {
        let name = &resource.name;

        // Start with the values that a new object would have, whose computed attributes are
        // unknown. A reference copies its target's planned value, so unknown values propagate.
        let mut values: Planned = schema.computed.iter().map(|key| (key, None)).collect();
        values.extend(resource.attributes.iter().map(|(key, expr)| match expr {
            Expr::Literal(value) => (key, Some(value)),
            Expr::Reference {
                resource,
                attribute,
            } => (key, planned[resource][attribute]),
        }));

        let mut action = Action::Create;
        if let Some(old) = refreshed.get(name) {
            let old: Planned = old.iter().map(|(key, value)| (key, Some(value))).collect();
            let keeps_real_value = |key: &String| {
                schema.computed.contains(key) || resource.ignore_changes.contains(key)
            };
            // An unknown value never equals a real one, so it counts as a change.
            let differs = |key: &String| !keeps_real_value(key) && values.get(key) != old.get(key);

            if schema.force_new.iter().any(differs) {
                if resource.prevent_destroy {
                    return Err(name.clone());
                }
                action = Action::Replace {
                    create_first: create_first.contains(name),
                };
            } else {
                // Check the keys of both sides, because removing an attribute is a change too.
                let changed = values.keys().chain(old.keys()).copied().any(differs);
                action = if changed {
                    Action::Update
                } else {
                    Action::NoOp
                };

                // The object survives, so its computed attributes are known after all.
                values.extend(old.into_iter().filter(|(key, _)| keeps_real_value(key)));
            }
        }

        actions.insert(name.clone(), action);
        planned.insert(name, values);
    }
    Ok(actions)
}

/// Returns the resources that have `create_before_destroy`, or inherit it from a dependent.
fn created_first(config: &[Resource]) -> BTreeSet<&String> {
    let mut create_first = BTreeSet::new();
    // A resource comes after its dependencies, so one backward pass finds them all.
    for dependent in config.iter().rev() {
        if dependent.create_before_destroy || create_first.contains(&dependent.name) {
            create_first.insert(&dependent.name);
            for expr in dependent.attributes.values() {
                if let Expr::Reference { resource, .. } = expr {
                    create_first.insert(resource);
                }
            }
        }
    }
    create_first
}

#[cfg(test)]
mod tests;
