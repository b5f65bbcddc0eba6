//! The kubelet's checks before it starts a container: its mounts, its environment and its user.

use std::collections::BTreeMap;

use k8s_openapi::ByteString;
use serde::Deserialize;
use serde_json::Value;

use crate::Labels;
use crate::field::Field;
use crate::quantity::milli;

/// An environment variable.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Variable {
    /// The value that the program sees.
    pub value: String,
    /// Whether the value came from a ConfigMap.
    pub from_config_map: bool,
}

/// A container that has been started.
#[derive(Clone, Debug)]
pub struct Container {
    /// The UID that the container runs as, where 0 is root.
    pub user: i64,
    /// Whether the container is privileged.
    pub privileged: bool,
    /// The environment variables, keyed by name.
    pub env: BTreeMap<String, Variable>,
    /// The writable mount points, where `/` is the root filesystem.
    pub writable: Vec<String>,
    /// The CPU request in millicores.
    pub cpu_request: Option<i64>,
    /// The CPU limit in millicores.
    pub cpu_limit: Option<i64>,
    /// The memory request in bytes.
    pub memory_request: Option<i64>,
    /// The memory limit in bytes.
    pub memory_limit: Option<i64>,
}

/// Something that a pod refers to, but that doesn't exist.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Missing {
    /// A whole object.
    Object {
        /// `ConfigMap`, `Secret` or `PersistentVolumeClaim`.
        kind: &'static str,
        /// The object's name.
        name: String,
    },
    /// One key of an object.
    Key {
        /// `ConfigMap` or `Secret`.
        kind: &'static str,
        /// The object's name.
        name: String,
        /// The key.
        key: String,
    },
}

/// The reason that a container can't start.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LaunchError {
    /// A volume can't be mounted.
    Mount {
        /// The volume's name.
        volume: String,
        /// The volume's source.
        missing: Missing,
    },
    /// An environment variable has no source.
    Environment(Missing),
    /// The container has `runAsNonRoot`, but its user is root.
    RunsAsRoot,
}

/// A pod, with the objects that it can refer to.
pub struct Pod<'v> {
    spec: Field<'v>,
    objects: Vec<&'v Value>,
}

impl<'v> Pod<'v> {
    /// Takes a pod's `spec`, and the ConfigMaps, Secrets and PersistentVolumeClaims in its namespace.
    pub fn new(spec: &'v Value, objects: impl IntoIterator<Item = &'v Value>) -> Self {
        Self {
            spec: Field::root(spec),
            objects: objects.into_iter().collect(),
        }
    }

    /// Starts one of the pod's containers, whose image has the default UID `image_user`. The checks
    /// are in the kubelet's order.
    pub fn launch(&self, container: &Value, image_user: i64) -> Result<Container, LaunchError> {
        let container = Field::root(container);
        let writable = self.mount(&container)?;
        let env = self.environment(&container)?;
        let user = self.user(&container, image_user)?;

        let amount = |key| milli(&container.at("resources").at(key));
        let bytes = |key| amount(key).map(|milli| milli / 1000);
        Ok(Container {
            user,
            privileged: self.security(&container, "privileged").is_true(),
            env,
            writable,
            cpu_request: amount("requests.cpu"),
            cpu_limit: amount("limits.cpu"),
            memory_request: bytes("requests.memory"),
            memory_limit: bytes("limits.memory"),
        })
    }

    /// Returns a field of the container's security context, or else of the pod's.
    fn security(&self, container: &Field<'v>, key: &str) -> Field<'v> {
        let own = container.at("securityContext").get(key);
        own.unwrap_or(self.spec.at("securityContext").at(key))
    }

    pub(crate) fn user(&self, container: &Field, image_user: i64) -> Result<i64, LaunchError> {
        let chosen = self.security(container, "runAsUser").value.as_i64();
        let user = chosen.unwrap_or(image_user);
        if user == 0 && self.security(container, "runAsNonRoot").is_true() {
            return Err(LaunchError::RunsAsRoot);
        }
        Ok(user)
    }

    fn object(&self, kind: &'static str, name: &str) -> Result<Field<'v>, Missing> {
        let mut objects = self.objects.iter().copied();
        let found = objects.find(|it| it["kind"] == kind && it["metadata"]["name"] == name);
        found.map(Field::root).ok_or_else(|| Missing::Object {
            kind,
            name: name.into(),
        })
    }

    /// Returns the data of the referenced object.
    fn data(&self, kind: &'static str, reference: &Field) -> Result<Labels, Missing> {
        let name = reference.get("secretName").unwrap_or(reference.at("name"));
        match self.object(kind, name.text()) {
            Err(_) if reference.at("optional").is_true() => Ok(Labels::new()),
            Ok(secret) if kind == "Secret" => Ok(secret_data(&secret)),
            found => Ok(found?.at("data").labels()),
        }
    }

    pub(crate) fn environment(
        &self,
        container: &Field,
    ) -> Result<BTreeMap<String, Variable>, LaunchError> {
        self.variables(container).map_err(LaunchError::Environment)
    }

    fn variables(&self, container: &Field) -> Result<BTreeMap<String, Variable>, Missing> {
        let mut env = BTreeMap::new();
        let setting = |kind, value| Variable {
            value,
            from_config_map: kind == "ConfigMap",
        };
        for source in container.at("envFrom").items() {
            let (kind, reference) = match source.get("configMapRef") {
                Some(reference) => ("ConfigMap", reference),
                None => ("Secret", source.at("secretRef")),
            };
            for (key, value) in self.data(kind, &reference)? {
                env.insert(
                    format!("{}{key}", source.at("prefix").text()),
                    setting(kind, value),
                );
            }
        }
        for entry in container.at("env").items() {
            let name = entry.at("name").text().to_string();
            let source = [("ConfigMap", "configMapKeyRef"), ("Secret", "secretKeyRef")]
                .into_iter()
                .find_map(|(kind, key)| Some((kind, entry.at("valueFrom").get(key)?)));
            if let Some((kind, reference)) = source {
                let (map, key) = (reference.at("name").text(), reference.at("key").text());
                if let Some(value) = self.data(kind, &reference)?.remove(key) {
                    env.insert(name, setting(kind, value));
                } else if !reference.at("optional").is_true() {
                    return Err(Missing::Key {
                        kind,
                        name: map.into(),
                        key: key.into(),
                    });
                }
            } else {
                env.insert(name, expand(entry.at("value").text(), &env));
            }
        }
        Ok(env)
    }

    /// Mounts the volumes and returns the writable mount points.
    pub(crate) fn mount(&self, container: &Field) -> Result<Vec<String>, LaunchError> {
        let mut writable = Vec::new();
        if !container
            .at("securityContext.readOnlyRootFilesystem")
            .is_true()
        {
            writable.push("/".to_string());
        }
        for volume in self.spec.at("volumes").items() {
            let name = volume.at("name").text();
            for mount in container
                .at("volumeMounts")
                .items()
                .iter()
                .filter(|mount| mount.at("name").text() == name)
            {
                let is_writable = self.attach(&volume).map_err(|missing| LaunchError::Mount {
                    volume: name.into(),
                    missing,
                })?;
                if is_writable && !mount.at("readOnly").is_true() {
                    writable.push(format!(
                        "/{}",
                        mount.at("mountPath").text().trim_matches('/')
                    ));
                }
            }
        }
        Ok(writable)
    }

    /// Checks that the objects behind a volume exist. Returns whether the volume is writable.
    fn attach(&self, volume: &Field) -> Result<bool, Missing> {
        if let Some(claim) = volume.get("persistentVolumeClaim.claimName") {
            self.object("PersistentVolumeClaim", claim.text())?;
        }
        for source in volume
            .at("projected.sources")
            .items()
            .iter()
            .chain([volume])
        {
            for (kind, key) in [("ConfigMap", "configMap"), ("Secret", "secret")] {
                if let Some(reference) = source.get(key) {
                    self.data(kind, &reference)?;
                }
            }
        }
        let read_only = ["configMap", "secret", "downwardAPI", "projected", "image"];
        let is_read_only = |(kind, source): &(&str, Field)| {
            read_only.contains(kind) || source.at("readOnly").is_true()
        };
        Ok(!volume.entries().iter().any(is_read_only))
    }
}

/// Returns a container's memory limit in bytes, if it is too low for a program that needs `memory`.
pub fn insufficient_memory_limit(container: &Value, memory: i64) -> Option<f64> {
    let limit = milli(&Field::root(container).at("resources.limits.memory"))?;
    (1..memory * 1000)
        .contains(&limit)
        .then(|| limit as f64 / 1e3)
}

/// Returns a Secret's decoded `data`, overridden by its `stringData`.
fn secret_data(secret: &Field) -> Labels {
    let decode = |(key, encoded): (&str, Field)| {
        let bytes = ByteString::deserialize(encoded.value).unwrap_or_default();
        (key.into(), String::from_utf8_lossy(&bytes.0).into())
    };
    let data = secret.at("data").entries().into_iter().map(decode);
    data.chain(secret.at("stringData").labels()).collect()
}

/// Replaces each `$(NAME)` with the value of a previously defined variable.
fn expand(text: &str, env: &BTreeMap<String, Variable>) -> Variable {
    let mut result = Variable {
        value: text.into(),
        from_config_map: false,
    };
    for (name, variable) in env {
        let reference = format!("$({name})");
        result.from_config_map |= variable.from_config_map && text.contains(&reference);
        result.value = result.value.replace(&reference, &variable.value);
    }
    result
}
