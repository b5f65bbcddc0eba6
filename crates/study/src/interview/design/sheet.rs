//! Parses a capacity sheet: `name = value` lines under `[estimates]`, `[components]` and `[flows]`.

use std::collections::{BTreeMap, BTreeSet};

use backlings_base::text::first_few;
use backlings_course::{did_you_mean, escape_controls};

use super::calculation::evaluate;
use super::component::Component;
use super::units::Measure;
use super::workload::Workload;

/// The words that may start a path without being components.
const CLIENTS: [&str; 5] = ["client", "clients", "user", "users", "browser"];
/// The number of invalid flows to report. Each one is compared with every component for a suggestion.
const MAX_INVALID_FLOWS: usize = 20;
/// The number of components that an error lists in full.
const MAX_LISTED: usize = 30;

/// A section of the sheet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Section {
    Estimates,
    Components,
    Flows,
}

/// A line that couldn't be understood.
pub(super) struct LineError {
    pub(super) line: usize,
    pub(super) section: Option<Section>,
    pub(super) message: String,
}

/// The learner's answers. Entries that were left blank are absent.
#[derive(Default)]
pub(super) struct Sheet {
    /// The estimates by name. One is `None` if it is malformed, which is an error only if the
    /// workload asks for it.
    pub(super) estimates: BTreeMap<String, Option<f64>>,
    pub(super) components: Vec<Component>,
    /// The path of each flow, as indexes into `components`. This includes the flows that the
    /// learner added to those of the workload.
    pub(super) paths: BTreeMap<String, Vec<usize>>,
    pub(super) errors: Vec<LineError>,
    /// Messages about the text that has no effect.
    pub(super) notes: Vec<String>,
}

struct Entry<'a> {
    line: usize,
    section: Section,
    name: String,
    value: &'a str,
}

impl Sheet {
    /// Parses as much as possible and collects the errors in line order.
    pub(super) fn parse(text: &str, workload: &Workload) -> Self {
        let mut sheet = Self::default();
        let mut entries = sheet.entries(text);
        // Flows refer to components, wherever those are defined.
        entries.sort_by_key(|entry| entry.section);
        let declared: Vec<&str> = entries
            .iter()
            .filter(|entry| entry.section == Section::Components)
            .map(|entry| entry.name.as_str())
            .collect();
        let mut invalid_flows = 0;
        for entry in &entries {
            if invalid_flows == MAX_INVALID_FLOWS {
                let message = "too many flows are invalid, so the rest weren't read";
                sheet.report(entry.line, Some(entry.section), message);
                break;
            }

            let added = match entry.section {
                Section::Estimates => sheet.add_estimate(entry, workload),
                Section::Components => Component::parse(&entry.name, &entry.value.to_lowercase())
                    .map(|component| sheet.components.push(component)),
                Section::Flows => sheet.add_path(entry, &declared),
            };
            if let Err(message) = added {
                sheet.report(entry.line, Some(entry.section), &message);
                invalid_flows += usize::from(entry.section == Section::Flows);
            }
        }
        for entry in &entries {
            if let Some(note) = sheet.ignored_part(entry, workload) {
                sheet.note(entry.line, &note);
            }
        }
        sheet.errors.sort_by_key(|error| error.line);
        sheet
    }

    fn ignored_part(&self, entry: &Entry<'_>, workload: &Workload) -> Option<String> {
        let name = &entry.name;
        match entry.section {
            Section::Estimates => {
                let flow = name.strip_suffix("_qps").unwrap_or_default();
                let is_used = self.paths.contains_key(flow)
                    || workload.estimates().iter().any(|it| it.name == *name);
                if is_used {
                    return None;
                }
                Some(format!(
                    "`{name}` isn't checked, because nothing asks for it."
                ))
            }
            Section::Components => {
                let value = entry.value.to_lowercase();
                let component = self.components.iter().find(|it| it.name == *name)?;
                let option = component
                    .kind
                    .options()
                    .iter()
                    .find(|option| value.matches(**option).count() > 1)?;
                Some(format!(
                    "`{option}` is set twice, and only the last value counts."
                ))
            }
            Section::Flows => None,
        }
    }

    fn note(&mut self, line: usize, note: &str) {
        let note = escape_controls(note);
        self.notes.push(format!("Line {line}: {note}"));
    }

    fn report(&mut self, line: usize, section: Option<Section>, message: &str) {
        self.errors.push(LineError {
            line,
            section,
            message: escape_controls(message).into_owned(),
        });
    }

    /// Splits the text into its non-blank entries.
    fn entries<'a>(&mut self, text: &'a str) -> Vec<Entry<'a>> {
        let mut entries = Vec::new();
        let mut seen = BTreeSet::new();
        let mut current = None;
        for (content, line) in text.trim_start_matches('\u{feff}').lines().zip(1..) {
            let (content, comment) =
                content.split_at(content.find(['#', ';']).unwrap_or(content.len()));
            if may_continue_entry(content, comment) {
                let comment = comment.trim_end();
                self.note(
                    line,
                    &format!("`{comment:.60}` is a comment, so it doesn't count."),
                );
            }

            let content = content.trim();
            match content.to_lowercase().as_str() {
                "" => {}
                "[estimates]" => current = Some(Section::Estimates),
                "[components]" => current = Some(Section::Components),
                "[flows]" => current = Some(Section::Flows),
                _ => match Entry::parse(line, current, content) {
                    Ok(entry) if entry.value.is_empty() => {}
                    Ok(entry) if seen.insert((entry.section, entry.name.clone())) => {
                        entries.push(entry);
                    }
                    Ok(entry) => {
                        let message = format!("`{}` is defined twice; remove one", entry.name);
                        self.report(line, current, &message);
                    }
                    Err(message) => self.report(line, current, message),
                },
            }
        }
        entries
    }

    fn add_estimate(&mut self, entry: &Entry<'_>, workload: &Workload) -> Result<(), String> {
        let estimates = workload.estimates();
        let asked = estimates.iter().find(|each| each.name == entry.name);
        self.estimates.insert(entry.name.clone(), None);
        let measure = match asked {
            Some(estimate) => estimate.measure,
            None if entry.name.ends_with("_qps") => Measure::Qps,
            None => return Ok(()),
        };

        match evaluate(entry.value, measure) {
            Ok(evaluated) => {
                self.estimates
                    .insert(entry.name.clone(), Some(evaluated.value));
                for note in evaluated.notes {
                    self.note(entry.line, &note);
                }
            }
            Err(cause) if asked.is_some() => {
                let expected = measure.expected();
                return Err(format!(
                    "expected {expected}, found `{:.60}`: {cause}",
                    entry.value
                ));
            }
            Err(cause) => self.note(
                entry.line,
                &format!("`{}` has no value, because {cause}.", entry.name),
            ),
        }
        Ok(())
    }

    fn add_path(&mut self, entry: &Entry<'_>, components: &[&str]) -> Result<(), String> {
        let value = entry.value.to_lowercase().replace("-->", " ");
        let value = value.replace("->", " ").replace("=>", " ");
        let path = value
            .split([' ', '\t', '>', ',', '→'])
            .filter(|name| !name.is_empty())
            .skip_while(|name| CLIENTS.contains(name) && !components.contains(name))
            .map(|name| position(name, components))
            .collect::<Result<Vec<_>, _>>()?;
        if path.is_empty() {
            let note = format!(
                "`{}` is ignored, because its path has no component.",
                entry.name
            );
            self.note(entry.line, &note);
        } else {
            self.paths.insert(entry.name.clone(), path);
        }
        Ok(())
    }
}

impl<'a> Entry<'a> {
    fn parse(line: usize, section: Option<Section>, text: &'a str) -> Result<Self, &'static str> {
        let section = match section {
            Some(section) if !text.starts_with('[') => section,
            _ => return Err("expected [estimates], [components] or [flows]"),
        };

        let (name, value) = text.split_once('=').unwrap_or_default();
        let name = name.trim().to_lowercase();
        let allowed = |each: char| each.is_alphanumeric() || "_-".contains(each);
        if name.is_empty() || !name.chars().all(allowed) {
            return Err("expected `name = value` with a one-word name; start comments with `#`");
        }

        Ok(Self {
            line,
            section,
            name,
            value: value.trim().trim_matches('"'),
        })
    }
}

/// Returns whether a comment may have been meant as part of the entry before it, as in
/// `shards=4; replicas=3` or `db#2`.
fn may_continue_entry(entry: &str, comment: &str) -> bool {
    if !entry.contains('=') {
        return false;
    }

    match comment.strip_prefix(';') {
        Some(text) => {
            let is_attached = !entry.ends_with(char::is_whitespace) && !text.trim().is_empty();
            is_attached || text.contains(['=', '>', '→', '*'])
        }
        None => !comment.is_empty() && !entry.ends_with(char::is_whitespace),
    }
}

/// Finds a component by name, or suggests what the learner may have meant.
fn position(name: &str, known: &[&str]) -> Result<usize, String> {
    let found = known.iter().position(|each| *each == name);
    found.ok_or_else(|| match did_you_mean(name, known.iter().copied()) {
        Some(similar) => format!("unknown component `{name}`; did you mean `{similar}`?"),
        None if known.is_empty() => format!("unknown component `{name}`; none are defined"),
        None if known.len() > MAX_LISTED => {
            let names: Vec<String> = known.iter().map(ToString::to_string).collect();
            format!(
                "unknown component `{name}`; use one of {}",
                first_few(&names)
            )
        }
        None => format!(
            "unknown component `{name}`; use one of {}",
            known.join(", ")
        ),
    })
}
