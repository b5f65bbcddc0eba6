//! Tracks the placeholders that stand for something that a test could recognize.
//!
//! A new resource's ID is as good as a real one. But `data.aws_subnet.a.vpc_id` may well be the VPC
//! that a test expects, so a test that reads it can't call the configuration wrong.

use std::collections::BTreeMap;

use sim_common::limitation;
use sim_common::yaml::among;

use crate::{Resource, Value};

/// The attributes that AWS derives from other resources.
const DERIVED: &str = "availability_zone availability_zone_id vpc_id";
/// A security group rule that names a prefix list allows its entries, which aren't modeled.
const PREFIX_LIST: &str = "aws_ec2_managed_prefix_list";

/// The guessed values so far. Each is a whole placeholder, or the address that several start with.
#[derive(Default)]
pub(crate) struct Guesses(Vec<String>);

impl Guesses {
    /// Adds the attributes of a resource or data source that the simulator made up.
    pub(crate) fn add(&mut self, resource: &Resource, attributes: &Value, is_opaque: bool) {
        let address = resource.address.replace('"', "");
        if is_opaque && resource.kind.starts_with("data.") || resource.kind == PREFIX_LIST {
            self.0.push(address);
            return;
        }

        let derived = DERIVED.split(' ').map(|name| attributes[name].str());
        let placeholders = derived.filter(|text| {
            let name = text
                .strip_prefix(&address)
                .and_then(|it| it.strip_prefix('.'));
            name.is_some_and(|name| among(name, DERIVED))
        });
        self.0.extend(placeholders.map(String::from));
    }

    /// Returns the names of the arguments that contain a guess, each with that guess.
    pub(crate) fn in_arguments(&self, arguments: &Value) -> BTreeMap<String, String> {
        let arguments = arguments.to_map().into_iter().flatten();
        arguments
            .filter_map(|(name, value)| Some((name.clone(), self.find(value)?.clone())))
            .collect()
    }

    fn find(&self, value: &Value) -> Option<&String> {
        match value {
            Value::String(text) => self.0.iter().find(|guess| text.contains(*guess)),
            Value::Map(map) => map.values().find_map(|value| self.find(value)),
            _ => value.items().iter().find_map(|item| self.find(item)),
        }
    }
}

impl Resource {
    /// Records that the current test depends on this argument.
    pub(crate) fn report_guess(&self, argument: &str) {
        if let Some(guess) = self.guessed.get(argument) {
            limitation::unmodeled(
                &format!("the real value of `{guess}`, which only AWS knows"),
                &format!(
                    "Set `{argument}` from the exercise's variables, a literal value or the ID of \
                     one of your own resources."
                ),
            );
        }
    }
}
