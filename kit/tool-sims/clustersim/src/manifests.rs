//! The objects in a manifest file, as stored by the API server.

use std::collections::BTreeSet;

use serde_json::Value;
use sim_common::{kubectl, note, yaml};

use crate::field::Field;
use crate::{decode, defaults, ignored, validate};

/// Objects that the API server has accepted.
#[derive(Clone, Debug)]
pub struct Manifests {
    objects: Vec<Value>,
    source: String,
}

impl Manifests {
    /// Simulates `kubectl apply`. The error explains why the first invalid object was rejected.
    pub fn apply(text: &str) -> Result<Self, String> {
        Ok(Self {
            objects: Self::accept(text).inspect_err(|error| kubectl::blame(text, error))?,
            source: text.into(),
        })
    }

    /// Reports the line of the field that an error names.
    pub(crate) fn blame(&self, error: &str) {
        kubectl::blame(&self.source, error);
    }

    fn accept(text: &str) -> Result<Vec<Value>, String> {
        let unpack = |document: Value| match document["items"].as_array() {
            Some(items) if document["kind"] == "List" => items.clone(),
            _ => vec![document],
        };
        let mut objects: Vec<Value> = Vec::new();
        let mut namespaces = ["default", "kube-system", "kube-public"]
            .map(String::from)
            .to_vec();
        let documents: Vec<_> = decode::documents(text)?
            .into_iter()
            .flat_map(unpack)
            .collect();
        if documents.is_empty() {
            return Err("no objects passed to apply".into());
        }
        for mut object in documents {
            defaults::empty_strings(&mut object);
            let has_schema = decode::check(&object)?;
            let root = Field::root(&object);
            if root.at("kind").text() == "Namespace" {
                namespaces.push(root.at("metadata.name").text().into());
            } else if has_schema && !namespaces.iter().any(|name| name == namespace(&root)) {
                return Err(format!("namespaces {:?} not found", namespace(&root)));
            }
            if has_schema {
                defaults::fill(&mut object);
                validate::object(&Field::root(&object))?;
                ignored::report(&Field::root(&object));
            }
            let count = objects.len();
            objects.retain(|old| {
                old["kind"] != object["kind"]
                    || old["metadata"]["name"] != object["metadata"]["name"]
                    || namespace(&Field::root(old)) != namespace(&Field::root(&object))
            });
            if objects.len() < count {
                let (kind, name) = (yaml::text(&object["kind"]), &object["metadata"]["name"]);
                note::ignored(format!(
                    "all but the last definition of the duplicate {kind} {name}"
                ));
            }
            note_duplicate_variables(&object);
            objects.push(object);
        }
        defaults::limit_ranges(&mut objects);
        Ok(objects)
    }

    /// Returns the objects in file order, with defaults applied.
    pub fn objects(&self) -> &[Value] {
        &self.objects
    }

    /// Returns the objects of this kind that are in the Deployment's namespace, if there is one.
    pub(crate) fn all(&self, kind: &str) -> Vec<Field<'_>> {
        let home = self.deployment().ok().map(|it| namespace(&it));
        let all = self.objects.iter().filter(|object| object["kind"] == kind);
        all.map(Field::root)
            .filter(|object| home.is_none_or(|home| home == namespace(object)))
            .collect()
    }

    pub(crate) fn named(&self, kind: &str, name: &str) -> Result<Field<'_>, String> {
        let mut all = self.all(kind).into_iter();
        all.find(|each| each.at("metadata.name").text() == name)
            .ok_or_else(|| self.not_found(kind, name))
    }

    pub(crate) fn not_found(&self, kind: &str, name: &str) -> String {
        let all = self.all(kind);
        let names = Vec::from_iter(all.iter().map(|each| each.at("metadata.name").text()));
        format!("{kind} {name:?} not found; the Deployment's namespace has {names:?}")
    }
}

fn note_duplicate_variables(object: &Value) {
    for container in yaml::list(&object["spec"]["template"]["spec"]["containers"]) {
        let mut seen = BTreeSet::new();
        for variable in yaml::list(&container["env"]) {
            if let Some(name) = seen.replace(yaml::text(&variable["name"])) {
                note::ignored(format!(
                    "all but the last value of the duplicate variable {name}"
                ));
            }
        }
    }
}

pub(crate) fn namespace<'v>(object: &Field<'v>) -> &'v str {
    match object.at("metadata.namespace").text() {
        "" => "default",
        name => name,
    }
}
