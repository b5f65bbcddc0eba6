//! Finds the learner's line for one of kubectl's errors, which `clustersim` words the same way.

use learner_files::Place;
use serde::Deserialize;

use crate::yaml::lines::{Document, best_line, has_term};
use crate::yaml::{Value, among, text};

/// With one of these kinds, it's the `apiVersion` that is wrong.
const COMMON_KINDS: &str = "ConfigMap CronJob Deployment HorizontalPodAutoscaler Ingress Job \
                            NetworkPolicy PodDisruptionBudget Secret Service StatefulSet";
/// How many of an error's words are tried as paths.
const MAX_PATHS: usize = 16;

/// Reports the line of the `manifests` that an error is about, if it names a field or an unknown kind.
pub fn blame(manifests: &str, error: &str) {
    if let Some(file) = Place::in_text(manifests, 1)
        && let Some(line) = line_of_error(manifests, error)
    {
        file.on_line(line).blame(error);
    }
}

fn line_of_error(manifests: &str, error: &str) -> Option<usize> {
    let objects: Vec<(Document, Value)> = Document::all(manifests)
        .filter_map(|document| Some((document, Value::deserialize(document.parser()?).ok()?)))
        .collect();

    for (document, object) in &objects {
        let (kind, version) = (&object["kind"], &object["apiVersion"]);
        if error.contains(&format!("no matches for kind {kind} in version {version}")) {
            let is_common = among(&text(kind), COMMON_KINDS);
            return document.line_of(if is_common { "apiVersion" } else { "kind" });
        }
    }

    paths(error).find_map(|(path, complaint)| {
        best_line(objects.iter().filter_map(|(document, object)| {
            let found = document.follow(path, complaint)?;
            let names_kind = object["kind"]
                .as_str()
                .is_some_and(|it| has_term(error, it));
            let names_object = error.contains(&format!("{} is ", object["metadata"]["name"]));
            Some(((names_kind, names_object, found.evidence), found.line))
        }))
    })
}

/// Returns the words that could be paths, each with the text that follows it.
fn paths(error: &str) -> impl Iterator<Item = (&str, &str)> {
    let mut rest = error;
    let words = error.split_inclusive(char::is_whitespace);
    let paths = words.filter_map(move |word| {
        rest = &rest[word.len()..];
        let path = word.trim_end().trim_matches(['`', '"', ':', ',', '.']);
        path.contains(['.', '[']).then_some((path, rest))
    });
    paths.take(MAX_PATHS)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_path_is_followed_in_the_object_that_the_error_names() {
        let manifests = "\
---
---
apiVersion: v1
kind: Deployment
spec:
  containers:
  - name: a
  - name: b
    ports: [{ containerport: 80 }]
---
kind: Service
spec:
  ports:
    targetPort: 80
";
        for (error, expected) in [
            (
                r#"no matches for kind "Deployment" in version "v1""#,
                Some(3),
            ),
            (
                "The Deployment is invalid: spec.containers[0].image: Required value",
                Some(7),
            ),
            (
                r#"unknown field "spec.containers[1].ports[0].containerport""#,
                Some(9),
            ),
            (
                "The Service is invalid: spec.selector: Required value",
                Some(12),
            ),
            (
                "as a Service: cannot unmarshal spec.ports: invalid type",
                Some(13),
            ),
            ("spec.selector: Required value", None),
        ] {
            assert_eq!(line_of_error(manifests, error), expected, "{error}");
        }
    }

    #[test]
    fn a_syntax_error_ends_the_search() {
        assert_eq!(line_of_error("spec: [", "spec.ports: invalid"), None);
    }
}
