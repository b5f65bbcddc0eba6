//! Follows the references between the manifest's objects.

use std::collections::BTreeMap;

use dockersim::Image;
use http_tests::{Database, Value, json};
use k8s_openapi::ByteString;
use serde::Deserialize;

use crate::docker;
use crate::project;
use crate::validation::{PATH, documents, items, text, validate};

/// Stands in for the value of a Secret that is created separately.
const SUPPLIED_SECRET: &str = "a-secret-that-was-created-with-kubectl";

/// Returns the variables that a Secret is assumed to have if it's created separately.
fn secret_variables() -> &'static [&'static str] {
    if Database::is_provided() {
        &["TOKEN_SECRET", "DATABASE_URL"]
    } else {
        &["TOKEN_SECRET"]
    }
}

#[derive(Clone)]
pub struct Variable {
    pub value: String,
    pub is_secret: bool,
}

pub struct Manifest {
    /// The objects in the workload's namespace.
    objects: Vec<Value>,
    /// The Deployment or StatefulSet.
    pub workload: Value,
    pub image: Image,
}

impl Manifest {
    pub fn read() -> Self {
        let mut objects = documents(&project::read(PATH));
        if let Err(why) = validate(&objects) {
            panic!("{PATH} is invalid: {why}");
        }
        let is_workload =
            |each: &&Value| matches!(text(&each["kind"]), "Deployment" | "StatefulSet");
        let workloads: Vec<&Value> = objects.iter().filter(is_workload).collect();
        let [workload] = workloads[..] else {
            panic!(
                "{PATH} needs exactly one Deployment or StatefulSet, with `---` between objects"
            );
        };
        let workload = workload.clone();
        objects.retain(|each| namespace(each) == namespace(&workload));
        let manifest = Self {
            objects,
            workload,
            image: docker::outline().image,
        };
        let containers = items(&manifest.pod()["containers"]);
        assert!(
            containers.len() == 1,
            "the pod must have exactly one container"
        );
        manifest
    }

    pub fn all(&self, kind: &str) -> impl Iterator<Item = &Value> {
        self.objects.iter().filter(move |each| each["kind"] == kind)
    }

    pub fn named(&self, kind: &str, name: &Value) -> Option<&Value> {
        self.objects
            .iter()
            .rfind(|each| each["kind"] == kind && each["metadata"]["name"] == *name)
    }

    pub fn pod(&self) -> &Value {
        &self.workload["spec"]["template"]["spec"]
    }

    pub fn container(&self) -> &Value {
        &self.pod()["containers"][0]
    }

    /// Returns a `securityContext` setting. The container's overrides the pod's.
    pub fn security(&self, key: &str) -> &Value {
        let own = &self.container()["securityContext"][key];
        if own.is_null() {
            &self.pod()["securityContext"][key]
        } else {
            own
        }
    }

    /// Returns the container's program and arguments.
    pub fn command(&self) -> Vec<String> {
        let list = |key| {
            items(&self.container()[key])
                .iter()
                .map(|word| text(word).into())
                .collect()
        };
        let (command, args): (Vec<String>, Vec<String>) = (list("command"), list("args"));
        if !command.is_empty() {
            [command, args].concat()
        } else if !args.is_empty() {
            [&self.image.entrypoint[..], &args].concat()
        } else {
            [&self.image.entrypoint[..], &self.image.cmd].concat()
        }
    }

    /// Returns how long the `preStop` hook sleeps, with the `sleep` action or the `sleep` command.
    pub fn pre_stop_seconds(&self) -> u64 {
        let hook = &self.container()["lifecycle"]["preStop"];
        let command = items(&hook["exec"]["command"]).iter();
        let mut words = command.flat_map(|word| text(word).split([' ', ';']));
        let argument = words
            .find(|word| word.ends_with("sleep"))
            .and_then(|_| words.next());
        let seconds = argument.and_then(|word| word.trim_end_matches('s').parse().ok());
        hook["sleep"]["seconds"].as_u64().or(seconds).unwrap_or(0)
    }

    /// Resolves a port's number or name.
    pub fn port_number(&self, port: &Value) -> Option<u64> {
        let named = items(&self.container()["ports"])
            .iter()
            .find(|each| each["name"] == *port && is_tcp(each));
        port.as_u64().or_else(|| named?["containerPort"].as_u64())
    }

    /// Returns the value of a numeric variable, or the service's default.
    pub fn number(&self, name: &str, default: u64) -> u64 {
        self.setting(name).map_or(default, |value| {
            value
                .parse()
                .unwrap_or_else(|_| panic!("the container's {name} isn't a number"))
        })
    }

    pub fn setting(&self, name: &str) -> Option<String> {
        Some(self.environment().remove(name)?.value)
    }

    /// Returns the container's variables: `env` overrides `envFrom`, which overrides the image.
    pub fn environment(&self) -> BTreeMap<String, Variable> {
        let mut env = BTreeMap::new();
        for (name, value) in self.image.env.clone() {
            env.insert(
                name,
                Variable {
                    value,
                    is_secret: false,
                },
            );
        }
        for source in items(&self.container()["envFrom"]) {
            let is_secret = source["configMapRef"].is_null();
            let data = if is_secret {
                self.secret(&source["secretRef"], secret_variables())
            } else {
                self.config_map(&source["configMapRef"])
            };
            for (key, value) in data {
                env.insert(
                    format!("{}{key}", text(&source["prefix"])),
                    Variable { value, is_secret },
                );
            }
        }
        for entry in items(&self.container()["env"]) {
            if let Some(variable) = self.variable(entry, &env) {
                env.insert(text(&entry["name"]).into(), variable);
            }
        }
        env
    }

    /// Evaluates an entry of `env`. Returns `None` if only a cluster would know its value.
    fn variable(&self, entry: &Value, earlier: &BTreeMap<String, Variable>) -> Option<Variable> {
        let from = &entry["valueFrom"];
        if from.is_null() {
            let mut value = text(&entry["value"]).to_string();
            for (name, variable) in earlier {
                value = value.replace(&format!("$({name})"), &variable.value);
            }
            return Some(Variable {
                value,
                is_secret: false,
            });
        }
        let is_secret = from["configMapKeyRef"].is_null();
        let reference = from.get(if is_secret {
            "secretKeyRef"
        } else {
            "configMapKeyRef"
        })?;
        let key = text(&reference["key"]);
        let value = if !is_secret {
            self.config_map(reference).remove(key)
        } else if secret_variables().contains(&text(&entry["name"]))
            || self.named("Secret", &reference["name"]).is_some()
        {
            self.secret(reference, &[key]).remove(key)
        } else {
            return None;
        };
        assert!(
            value.is_some() || reference["optional"] == true,
            "{} refers to a key that its ConfigMap or Secret doesn't have",
            text(&entry["name"])
        );
        Some(Variable {
            value: value?,
            is_secret,
        })
    }

    fn config_map(&self, reference: &Value) -> BTreeMap<String, String> {
        let found = self.named("ConfigMap", &reference["name"]);
        assert!(
            found.is_some() || reference["optional"] == true,
            "the container refers to a ConfigMap that isn't in {PATH}"
        );
        found.map(|map| strings(&map["data"])).unwrap_or_default()
    }

    /// Returns a Secret's data. One that isn't in the file is assumed to have only `keys`.
    fn secret(&self, reference: &Value, keys: &[&str]) -> BTreeMap<String, String> {
        let Some(secret) = self.named("Secret", &reference["name"]) else {
            let supply = |key: &&str| (key.to_string(), SUPPLIED_SECRET.into());
            return keys.iter().map(supply).collect();
        };
        let mut data = strings(&secret["data"]);
        for value in data.values_mut() {
            let bytes = ByteString::deserialize(json!(value)).unwrap_or_default();
            *value = String::from_utf8_lossy(&bytes.0).into();
        }
        data.extend(strings(&secret["stringData"]));
        data
    }
}

pub fn is_tcp(port: &Value) -> bool {
    matches!(text(&port["protocol"]), "" | "TCP")
}

pub fn strings(map: &Value) -> BTreeMap<String, String> {
    let entries = map.as_object().into_iter().flatten();
    entries
        .map(|(key, value)| (key.clone(), text(value).into()))
        .collect()
}

fn namespace(object: &Value) -> &str {
    object["metadata"]["namespace"]
        .as_str()
        .unwrap_or("default")
}
