//! Parses a capacity sheet: `name = value` lines under `[estimates]`, `[components]` and `[flows]`.

use std::collections::{BTreeMap, BTreeSet};

use crate::calculation::{evaluate, substitute};
use crate::component::Component;
use crate::spelling::did_you_mean;
use crate::units::{self, Measure};
use crate::workload::Workload;

/// The words that may start a path without being components, also in the plural.
const CLIENTS: &str = "client user browser phone driver rider provider buyer seller customer viewer \
    player fan follower author sender device editor studio admin shopper visitor";
/// The number of invalid flows to report. Each one is compared with every component for a suggestion.
const MAX_INVALID_FLOWS: usize = 20;
/// The largest number of components that an error lists.
const MAX_LISTED: usize = 30;

/// A section of the sheet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Section {
    Estimates,
    Components,
    Flows,
    /// Only a workload with a threshold of followers has this section.
    Settings,
}

/// A line that couldn't be understood.
pub(crate) struct LineError {
    pub(crate) line: usize,
    pub(crate) section: Option<Section>,
    pub(crate) message: String,
}

/// The learner's answers. Entries that were left blank are absent.
#[derive(Default)]
pub(crate) struct Sheet {
    /// The estimates by name. One is `None` if it is malformed, which is an error only if the
    /// workload asks for it.
    pub(crate) estimates: BTreeMap<String, Option<f64>>,
    pub(crate) components: Vec<Component>,
    /// The path of each flow, as indexes into `components`. This includes the flows that the
    /// learner added to those of the workload.
    pub(crate) paths: BTreeMap<String, Vec<usize>>,
    /// The most followers that an account can have for its posts to be pushed.
    pub(crate) threshold: Option<f64>,
    /// The line of each entry, even if it is blank.
    lines: BTreeMap<(Section, String), usize>,
    pub(crate) errors: Vec<LineError>,
    /// Messages about the text that has no effect.
    pub(crate) notes: Vec<String>,
}

struct Entry<'a> {
    line: usize,
    section: Section,
    name: String,
    value: &'a str,
}

impl Sheet {
    /// Parses as much as possible and collects the errors in line order.
    pub(crate) fn parse(text: &str, workload: &Workload) -> Self {
        let mut sheet = Self::default();
        let mut entries = sheet.read_entries(text, workload);
        // Flows refer to components, wherever those are defined.
        entries.sort_by_key(|entry| entry.section);
        let component_names: Vec<&str> = entries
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

            let result = match entry.section {
                Section::Estimates => sheet.add_estimate(entry, workload),
                Section::Components => sheet.add_component(entry),
                Section::Flows => sheet.add_path(entry, &component_names),
                Section::Settings => sheet.add_setting(entry),
            };
            if let Err(message) = result {
                sheet.report(entry.line, Some(entry.section), &message);
                if entry.section == Section::Flows {
                    invalid_flows += 1;
                }
            }
        }

        for entry in &entries {
            if let Some(note) = sheet.note_on_ignored_input(entry, workload) {
                sheet.note(entry.line, &note);
            }
        }
        sheet.errors.sort_by_key(|error| error.line);
        sheet
    }

    /// Returns the number of the line that has an entry.
    pub(crate) fn line(&self, section: Section, name: &str) -> Option<usize> {
        self.lines.get(&(section, name.into())).copied()
    }

    /// Returns a note if an entry is an estimate that nothing asks for, or sets an option twice.
    fn note_on_ignored_input(&self, entry: &Entry<'_>, workload: &Workload) -> Option<String> {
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
                let repeated_option = component
                    .kind
                    .options()
                    .iter()
                    .find(|option| value.matches(**option).count() > 1)?;
                Some(format!(
                    "`{repeated_option}` is set twice, and only the last value counts."
                ))
            }
            Section::Flows | Section::Settings => None,
        }
    }

    fn note(&mut self, line: usize, note: &str) {
        self.notes.push(format!("Line {line}: {note}"));
    }

    fn report(&mut self, line: usize, section: Option<Section>, message: &str) {
        self.errors.push(LineError {
            line,
            section,
            message: message.into(),
        });
    }

    /// Splits the text into its non-blank entries, and reports the lines that are invalid or repeated.
    fn read_entries<'a>(&mut self, text: &'a str, workload: &Workload) -> Vec<Entry<'a>> {
        let mut entries = Vec::new();
        let mut defined_names = BTreeSet::new();
        let mut section = None;
        for (source, line) in text.lines().zip(1..) {
            let comment_start = source.find(['#', ';']).unwrap_or(source.len());
            let (content, comment) = source.split_at(comment_start);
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
                "[estimates]" => section = Some(Section::Estimates),
                "[components]" => section = Some(Section::Components),
                "[flows]" => section = Some(Section::Flows),
                "[settings]" if workload.fan_out.is_some() => section = Some(Section::Settings),
                _ => match Entry::parse(line, section, content) {
                    Ok(entry) if entry.value.is_empty() => {
                        self.lines
                            .entry((entry.section, entry.name))
                            .or_insert(line);
                    }
                    Ok(entry) => {
                        let is_new = defined_names.insert((entry.section, entry.name.clone()));
                        if is_new {
                            self.lines.insert((entry.section, entry.name.clone()), line);
                            entries.push(entry);
                        } else {
                            let message = format!("`{}` is defined twice; remove one", entry.name);
                            self.report(line, section, &message);
                        }
                    }
                    Err(message) => self.report(line, section, message),
                },
            }
        }
        entries
    }

    /// Evaluates and stores an estimate. An invalid value is only an error if the problem asks for it.
    fn add_estimate(&mut self, entry: &Entry<'_>, workload: &Workload) -> Result<(), String> {
        let estimates = workload.estimates();
        let required_estimate = estimates.iter().find(|it| it.name == entry.name);

        // An estimate without a valid value still mustn't be reported as missing.
        self.estimates.insert(entry.name.clone(), None);
        let measure = match required_estimate {
            Some(estimate) => estimate.measure,
            None if entry.name.ends_with("_qps") => Measure::Qps,
            None => return Ok(()),
        };

        let calculation = substitute(entry.value, |name| {
            let value = (*self.estimates.get(name)?)?;
            let earlier = estimates.iter().find(|it| it.name == name);
            Some((value, earlier.map_or(Measure::Qps, |it| it.measure)))
        });
        match evaluate(&calculation, measure) {
            Ok(evaluated) => {
                self.estimates
                    .insert(entry.name.clone(), Some(evaluated.value));
                for note in evaluated.notes {
                    self.note(entry.line, &note);
                }
            }
            Err(cause) if required_estimate.is_some() => {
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

    fn add_component(&mut self, entry: &Entry<'_>) -> Result<(), String> {
        let component = Component::parse(&entry.name, entry.line, &entry.value.to_lowercase())?;
        self.components.push(component);
        Ok(())
    }

    fn add_setting(&mut self, entry: &Entry<'_>) -> Result<(), String> {
        if entry.name != "threshold" {
            return Err(format!(
                "unknown setting `{}`; the only one is `threshold`",
                entry.name
            ));
        }

        let value = entry.value.to_lowercase();
        let value = value.trim_end_matches("followers").replace(' ', "");
        if value != "none" {
            let error = "`threshold` must be a number of followers, such as 0 or 50k, or `none`";
            self.threshold = Some(units::integer(&value).ok_or(error)?);
        }
        Ok(())
    }

    fn add_path(&mut self, entry: &Entry<'_>, components: &[&str]) -> Result<(), String> {
        let value = entry.value.to_lowercase().replace("-->", " ");
        let value = value.replace("->", " ").replace("=>", " ");
        let path = value
            .split([' ', '\t', '>', ',', '→'])
            .filter(|name| !name.is_empty())
            .skip_while(|name| is_client(name) && !components.contains(name))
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

fn is_client(name: &str) -> bool {
    let singular = name.strip_suffix('s').unwrap_or(name);
    CLIENTS.split(' ').any(|client| client == singular)
}

/// Finds a component by name, or suggests what the learner may have meant.
fn position(name: &str, known: &[&str]) -> Result<usize, String> {
    let found = known.iter().position(|each| *each == name);
    found.ok_or_else(|| match did_you_mean(name, known.iter().copied()) {
        Some(similar) => format!("unknown component `{name}`; did you mean `{similar}`?"),
        None if known.is_empty() => format!("unknown component `{name}`; none are defined"),
        None if known.len() > MAX_LISTED => format!("unknown component `{name}`"),
        None => format!(
            "unknown component `{name}`; use one of {}",
            known.join(", ")
        ),
    })
}
