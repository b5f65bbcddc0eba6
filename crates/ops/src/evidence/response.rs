//! The contents of `response.json`: an incident's scenarios, the actions that can mitigate it, and
//! what the learner's actions achieved. `docs/teaching/writing-incidents.md` describes the format.

use serde::{Deserialize, Serialize};

use super::text::Text;

/// The most entries that each list may have.
const MAX_ITEMS: usize = 100;

#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize)]
#[serde(default)]
pub struct Response {
    /// The name of the scenario that was replayed.
    pub scenario: Option<Text>,
    /// Every scenario, starting with the default.
    pub scenarios: Vec<Scenario>,
    /// The earliest time for an action, in seconds after the dashboard's start.
    pub paged_at: u32,
    /// The file whose actions the tests take, if they require a mitigation.
    pub mitigation_file: Option<Text>,
    pub available_actions: Vec<AvailableAction>,
    /// The learner's actions, in order.
    pub actions: Vec<Action>,
    pub effects: Vec<Effect>,
    /// Why the learner's scenario or actions were rejected.
    #[serde(skip_serializing)]
    pub(super) error: Option<Text>,
}

#[derive(Clone, Debug, PartialEq, Deserialize, Serialize)]
pub struct Scenario {
    pub name: Text,
    pub description: Text,
}

/// An example of an action.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize)]
pub struct AvailableAction {
    pub action: Text,
    pub description: Text,
}

#[derive(Clone, Debug, PartialEq, Deserialize, Serialize)]
pub struct Action {
    pub at: u32,
    pub action: Text,
}

/// One objective, measured with and without the learner's actions.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize)]
pub struct Effect {
    pub objective: Text,
    /// How many bad events the objective allows during the replay.
    pub error_budget: Option<f64>,
    pub without: Measurement,
    pub with: Measurement,
}

#[derive(Clone, Debug, PartialEq, Deserialize, Serialize)]
pub struct Measurement {
    pub measured: Text,
    pub met: bool,
    pub bad_events: Option<u64>,
}

impl Response {
    /// Parses the file, and checks that it is small enough to display.
    pub(super) fn parse(json: &[u8]) -> Result<Self, String> {
        let response: Self = serde_json::from_slice(json).map_err(|error| error.to_string())?;

        let lengths = [
            response.scenarios.len(),
            response.available_actions.len(),
            response.actions.len(),
            response.effects.len(),
        ];
        if lengths.iter().any(|length| *length > MAX_ITEMS) {
            return Err(format!("a list may have at most {MAX_ITEMS} entries"));
        }

        Ok(response)
    }

    /// Returns the scenario that was replayed, unless it is the default.
    pub fn other_scenario(&self) -> Option<&Scenario> {
        let mut others = self.scenarios.iter().skip(1);
        others.find(|it| Some(&it.name) == self.scenario.as_ref())
    }
}
