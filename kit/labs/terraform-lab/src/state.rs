//! Reads and writes state files.

use serde_json::{Value, json};

use crate::{Kind, Object};

/// The objects that a state file tracks.
#[derive(Clone, Debug, Default)]
pub struct State {
    instances: Vec<Instance>,
    outputs: Value,
}

/// A resource instance in a state.
#[derive(Clone, Debug)]
pub struct Instance {
    /// The address of its module, which is empty for the root module.
    pub module: String,
    /// Its index or `for_each` key, or null.
    pub key: Value,
    resource_type: String,
    name: String,
    id: String,
}

impl State {
    /// Parses a state file. Anything else counts as an empty state.
    pub fn parse(text: &str) -> Self {
        let file: Value = serde_json::from_str(text).unwrap_or_default();
        let text_of = |value: &Value| value.as_str().unwrap_or_default().to_string();

        let mut instances = Vec::new();
        let resources = file["resources"].as_array().into_iter().flatten();
        for resource in resources.filter(|resource| resource["mode"] == "managed") {
            for instance in resource["instances"].as_array().into_iter().flatten() {
                instances.push(Instance {
                    module: text_of(&resource["module"]),
                    key: instance["index_key"].clone(),
                    resource_type: text_of(&resource["type"]),
                    name: text_of(&resource["name"]),
                    id: text_of(&instance["attributes"]["id"]),
                });
            }
        }

        Self {
            instances,
            outputs: file["outputs"].clone(),
        }
    }

    /// Returns the instance that tracks an object.
    pub fn instance(&self, object: &Object) -> Option<&Instance> {
        self.instances.iter().find(|instance| {
            instance.resource_type == object.kind.resource_type() && instance.id == object.id
        })
    }

    /// Returns the value of one of the root module's outputs, or null.
    pub fn output(&self, name: &str) -> &Value {
        &self.outputs[name]["value"]
    }

    /// Returns a state file for objects that the tests have created, which saves an apply. Each resource
    /// is given by its name in the root module and its objects. If there are several, it uses `count`.
    ///
    /// The file has little more than the IDs, because a refresh reads everything else.
    pub fn file(resources: &[(&str, &[&Object])]) -> String {
        let resources = resources.iter().map(|(name, objects)| {
            let instances = objects.iter().enumerate().map(|(index, object)| {
                let mut instance = instance_of(object);
                if objects.len() > 1 {
                    instance["index_key"] = index.into();
                }
                instance
            });

            json!({
                "mode": "managed",
                "type": objects[0].kind.resource_type(),
                "name": name,
                "provider": r#"provider["registry.terraform.io/hashicorp/aws"]"#,
                "instances": Vec::from_iter(instances),
            })
        });

        let file = json!({
            "version": 4,
            "terraform_version": "1.10.0",
            "serial": 12,
            "lineage": "5d1c7f0e-3b9a-4c62-8e47-a0f2b6d94c13",
            "outputs": {},
            "resources": Vec::from_iter(resources),
        });
        format!("{file:#}\n")
    }
}

fn instance_of(object: &Object) -> Value {
    // These arguments exist only in Terraform, so a refresh would leave them null.
    let (schema_version, mut attributes) = match object.kind {
        Kind::Vpc | Kind::Subnet => (1, json!({})),
        Kind::SecurityGroup => (1, json!({ "revoke_rules_on_delete": false })),
        Kind::LogGroup => (0, json!({ "skip_destroy": false })),
        Kind::Bucket => (0, json!({ "force_destroy": false })),
        Kind::Parameter | Kind::PublicAccessBlock => (0, json!({})),
    };
    attributes["id"] = object.id.as_str().into();
    attributes["region"] = crate::aws::REGION.into();

    json!({ "schema_version": schema_version, "attributes": attributes })
}

impl Instance {
    /// Returns its address, such as `module.network.aws_subnet.private["a"]`.
    pub fn address(&self) -> String {
        let mut address = format!("{}.{}", self.resource_type, self.name);
        if !self.module.is_empty() {
            address = format!("{}.{address}", self.module);
        }
        if !self.key.is_null() {
            address += &format!("[{}]", self.key);
        }
        address
    }
}
