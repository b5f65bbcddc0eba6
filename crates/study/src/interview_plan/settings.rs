//! Validates the settings that a learner gives for an interview plan.

use backlings_base::exit::UsageError;
use backlings_course::{Calendar, DaysOff, Guide, Hours, Level, unknown};
use backlings_progress::{InterviewPlan, Progress};
use jiff::ToSpan;
use jiff::civil::Date;

use crate::today;

const MAX_DAYS: i32 = InterviewPlan::MAX_DAYS;
/// The `--company` value that removes the company from a plan or a mock interview.
pub const NO_COMPANY: &str = "none";

/// The settings to change. Those that are `None` keep their values from the active plan.
#[derive(Default, PartialEq)]
pub struct Settings {
    pub until: Option<Date>,
    pub hours: Option<Hours>,
    pub days_off: Option<DaysOff>,
    pub company: Option<String>,
    pub level: Option<String>,
}

impl Settings {
    /// The hours per week to suggest for a new plan.
    pub const SUGGESTED_HOURS: u32 = 10;

    /// Returns the date to suggest for an interview, which is four weeks from today.
    pub fn suggested_date() -> Date {
        today().saturating_add(28.days())
    }

    /// Returns the date of an interview, unless it is too early or too late to plan for.
    pub fn check_date(until: Date) -> Result<Date, UsageError> {
        let today = today();
        if until <= today || until > today.saturating_add(MAX_DAYS.days()) {
            return Err(UsageError(format!(
                "the interview must be 1 to {MAX_DAYS} days from today ({today}), but the date is {until}"
            )));
        }
        Ok(until)
    }

    /// Returns the plan with these settings, or `None` if no setting was given. A new plan's level
    /// defaults to that of `roadmap`.
    pub fn apply(
        &self,
        guide: &Guide,
        progress: &Progress,
        roadmap: &str,
    ) -> Result<Option<InterviewPlan>, UsageError> {
        if *self == Self::default() {
            return Ok(None);
        }

        let today = today();
        let active_plan = progress.active_interview_plan(today);
        let until = self.until.or(active_plan.map(|plan| plan.until));
        let hours = self.hours.or(active_plan.map(InterviewPlan::weekly));
        let (Some(until), Some(hours)) = (until, hours) else {
            return Err(UsageError(format!(
                "a new plan needs the date of the interview and your hours per week, as in {}",
                example_command()
            )));
        };
        Self::check_date(until)?;

        let company = match self.company.as_deref().map(str::to_lowercase) {
            None => active_plan.and_then(|plan| plan.company.clone()),
            Some(name) if name == NO_COMPANY => None,
            Some(name) if guide.company(&name).is_some() => Some(name),
            Some(name) => {
                let names = guide.companies.iter().map(|company| company.name.as_str());
                return Err(unknown("company", &name, names.chain([NO_COMPANY])));
            }
        };

        let mut plan = match active_plan {
            Some(plan) => plan.clone(),
            None => InterviewPlan::new(today, until, hours.whole, Level::of_roadmap(roadmap)),
        };
        if let Some(name) = &self.level {
            plan.level = level(guide, company.as_deref(), name)?;
        }
        if let Some(days_off) = &self.days_off {
            let calendar = Calendar {
                start: today,
                days_off,
            };
            if calendar.day(0) >= until {
                let what =
                    "every day before the interview is a day off; choose fewer with --days-off";
                return Err(UsageError(what.into()));
            }
            plan.days_off = days_off.clone();
        }

        Ok(Some(InterviewPlan {
            until,
            hours: hours.whole,
            extra_minutes: (hours.extra_minutes > 0).then_some(hours.extra_minutes),
            company,
            adjustment: None,
            ..plan
        }))
    }
}

/// Finds a level by its general name or by the company's name for it.
fn level(guide: &Guide, company: Option<&str>, name: &str) -> Result<Level, UsageError> {
    let emphasis = guide.emphasis(company);
    let mut levels = Level::ALL.into_iter();
    let general = levels.find(|level| level.name().eq_ignore_ascii_case(name));
    general.or_else(|| emphasis?.level(name)).ok_or_else(|| {
        let choices = Level::ALL.map(|level| match emphasis.and_then(|it| it.level_name(level)) {
            Some(own) => format!("{} ({own})", level.name()),
            None => level.name().into(),
        });
        let note = match company {
            Some(_) => "",
            None => ", or add --company to use that company's names",
        };
        let choices = choices.join(", ");
        UsageError(format!(
            "unknown level {name:?}; choose one of {choices}{note}"
        ))
    })
}

/// Returns a command, in backticks, that creates a four-week plan.
pub fn example_command() -> String {
    let until = Settings::suggested_date();
    let hours = Settings::SUGGESTED_HOURS;
    format!("`backlings plan --until {until} --hours {hours}`")
}
