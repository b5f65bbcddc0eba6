//! The days and hours in which a learner studies. Roadmap schedules and interview plans both take
//! their dates from here.

use std::collections::BTreeSet;
use std::fmt;
use std::str::FromStr;

use jiff::civil::Date;
use jiff::{Span, ToSpan};
use serde::{Deserialize, Serialize};

/// The study days from a start date on.
#[derive(Clone, Copy, Debug)]
pub struct Calendar<'a> {
    pub start: Date,
    pub days_off: &'a DaysOff,
}

impl Calendar<'_> {
    /// Returns the study days in order.
    pub fn days(self) -> impl Iterator<Item = Date> {
        let dates = self.start.series(1.day());
        dates.filter(move |date| !self.days_off.includes(*date))
    }

    /// Returns the study days that precede `end`.
    pub fn days_before(self, end: Date) -> Vec<Date> {
        self.days().take_while(|date| *date < end).collect()
    }

    /// Returns the study day with this index, counted from 0, or the maximum date if there is none.
    pub fn day(self, index: u32) -> Date {
        let weeks = index / self.days_per_week();
        let rest = index % self.days_per_week();

        let first = self.days().nth(rest as usize).unwrap_or(Date::MAX);
        let weeks = Span::new().try_weeks(weeks);
        weeks.map_or(Date::MAX, |weeks| first.saturating_add(weeks))
    }

    /// Returns the date on which a calendar would have to start for this one's first study day to
    /// have the given index.
    pub fn start_before(self, index: usize) -> Option<Date> {
        let earlier = self.days().next()?.series(-1.day());
        earlier
            .filter(|date| !self.days_off.includes(*date))
            .nth(index)
    }

    /// Returns the number of study days in a week, which is at least 1.
    pub fn days_per_week(self) -> u32 {
        7 - self.days_off.0.len() as u32
    }

    /// Spreads a week's minutes evenly over its study days.
    pub fn minutes_per_day(self, minutes_per_week: u32) -> u32 {
        minutes_per_week / self.days_per_week()
    }

    /// Returns the number of study days that `minutes` of work take, which is at least 1.
    pub fn days_for(self, minutes: u32, minutes_per_week: u32) -> u32 {
        let days = (minutes * self.days_per_week()).div_ceil(minutes_per_week.max(1));
        days.max(1)
    }
}

const WEEKDAYS: [&str; 7] = [
    "monday",
    "tuesday",
    "wednesday",
    "thursday",
    "friday",
    "saturday",
    "sunday",
];

/// The days of the week on which the learner doesn't study. At least one day is always left.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "Vec<String>", into = "Vec<String>")]
pub struct DaysOff(BTreeSet<usize>);

impl DaysOff {
    /// Returns whether the learner studies every day.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns whether `date` is a day off.
    pub fn includes(&self, date: Date) -> bool {
        let index = date.weekday().to_monday_zero_offset().unsigned_abs();
        self.0.contains(&usize::from(index))
    }
}

impl TryFrom<Vec<String>> for DaysOff {
    type Error = String;

    fn try_from(names: Vec<String>) -> Result<Self, String> {
        let mut indices = BTreeSet::new();
        for name in &names {
            let prefix = name.trim().to_lowercase();
            let is_named = |day: &&str| prefix.len() > 1 && day.starts_with(&prefix);
            let Some(index) = WEEKDAYS.iter().position(is_named) else {
                return Err(format!(
                    "{name:?} is not a day of the week; write a list like sat,sun, or none"
                ));
            };
            indices.insert(index);
        }

        if indices.len() == WEEKDAYS.len() {
            return Err("leave at least one day of the week for studying".into());
        }
        Ok(Self(indices))
    }
}

impl From<DaysOff> for Vec<String> {
    fn from(days: DaysOff) -> Self {
        days.0.iter().map(|day| WEEKDAYS[*day].into()).collect()
    }
}

impl FromStr for DaysOff {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        if text.eq_ignore_ascii_case("none") {
            return Ok(Self::default());
        }
        Self::try_from(text.split(',').map(String::from).collect::<Vec<_>>())
    }
}

impl fmt::Display for DaysOff {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let names = self.0.iter().map(|day| WEEKDAYS[*day].split_at(1));
        let names = names.map(|(first, rest)| first.to_uppercase() + rest);
        f.write_str(&names.collect::<Vec<_>>().join(", "))
    }
}

/// The study time per week. It has two parts because the progress file stores whole hours.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Hours {
    pub whole: u32,
    pub extra_minutes: u32,
}

impl Hours {
    pub fn minutes(self) -> u32 {
        let whole = self.whole.saturating_mul(60);
        whole.saturating_add(self.extra_minutes)
    }
}

impl FromStr for Hours {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let hours = text.parse::<f64>().ok();
        let hours = hours.filter(|hours| (1.0..=100.0).contains(hours));
        let hours = hours.ok_or("give a number of hours from 1 to 100, such as 10 or 7.5")?;
        let minutes = (hours * 60.0).round() as u32;
        Ok(Self {
            whole: minutes / 60,
            extra_minutes: minutes % 60,
        })
    }
}

impl fmt::Display for Hours {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let hundredths = (f64::from(self.minutes()) * 100.0 / 60.0).round();
        write!(f, "{} h", hundredths / 100.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn indexing_agrees_with_iterating() {
        for days_off in ["none", "Sat, sunday", "mo,tu,we,th,fr,sa"] {
            let calendar = Calendar {
                start: jiff::civil::date(2026, 12, 26),
                days_off: &days_off.parse().unwrap(),
            };
            for (index, date) in (0..30).zip(calendar.days()) {
                assert_eq!(calendar.day(index), date, "{days_off}");
            }
            assert_eq!(calendar.day(u32::MAX), Date::MAX);
        }
    }
}
