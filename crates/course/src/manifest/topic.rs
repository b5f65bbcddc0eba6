//! Topics and their sections. A section consists of a chapter and the exercises that put it into
//! practice.

use std::collections::BTreeMap;

use serde::Deserialize;

/// A subject area of the course.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Topic {
    /// The identifier, such as `data_structures`.
    pub id: String,
    /// The number that prefixes its directory name.
    pub number: u32,
    /// The display title.
    pub title: String,
    /// The part of the guide that it belongs to.
    pub category: String,
    /// The suggested duration in weeks, such as "4-6".
    pub weeks: String,
    /// The names of its exercises, in order. `info.toml` may omit those that a section lists.
    #[serde(default)]
    pub exercises: Vec<String>,
    /// The sections, in order.
    #[serde(default, rename = "section")]
    pub sections: Vec<Section>,
}

impl Topic {
    /// Returns the directory name, such as `01_data_structures`.
    pub fn dir(&self) -> String {
        format!("{:02}_{}", self.number, self.id)
    }

    /// Adds the sections' exercises to the front of `exercises`, so that authors don't have to list
    /// them twice.
    pub(super) fn add_section_exercises(&mut self) {
        let of_sections = self.sections.iter().flat_map(Section::exercises);
        let mut all: Vec<String> = of_sections.cloned().collect();
        let known = all.len();
        for name in std::mem::take(&mut self.exercises) {
            if !all[..known].contains(&name) {
                all.push(name);
            }
        }
        self.exercises = all;
    }
}

/// A chapter and its exercises.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Section {
    /// The identifier, such as `array_cost`. It is also the name of the chapter's file in the topic
    /// directory.
    pub id: String,
    /// The display title.
    pub title: String,
    /// The chapter's reading time, in minutes.
    pub minutes: u32,
    /// The terms that its chapter explains.
    #[serde(default)]
    pub explains: Vec<String>,
    /// Abbreviations and synonyms, keyed by an entry of `explains`.
    #[serde(default)]
    pub synonyms: BTreeMap<String, Vec<String>>,
    /// The terms that the reader must already know.
    #[serde(default)]
    pub needs: Vec<String>,
    /// Whether the chapter is about Rust itself, so that it's of no use to someone who doesn't write
    /// Rust.
    #[serde(default)]
    pub about_rust: bool,
    /// The exercises that roadmaps include, in order.
    #[serde(default)]
    pub core: Vec<String>,
    /// Optional exercises that go into more depth.
    #[serde(default)]
    pub deeper: Vec<String>,
}

impl Section {
    /// Returns the core exercises, followed by the optional ones.
    pub fn exercises(&self) -> impl Iterator<Item = &String> {
        self.core.iter().chain(&self.deeper)
    }

    /// Returns the chapter's path, relative to the course root.
    pub fn chapter_path(&self, topic: &Topic) -> String {
        format!("exercises/{}/{}.md", topic.dir(), self.id)
    }
}
