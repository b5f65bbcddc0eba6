use std::collections::BTreeMap;

pub type Record = BTreeMap<String, String>;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Standing {
    Active,
    Blocked,
    Closed,
}

/// Year, month and day.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Date(u32, u32, u32);

impl Date {
    /// Given: returns the date if it is a valid calendar date.
    pub fn new(year: u32, month: u32, day: u32) -> Option<Self> {
        let leap = year.is_multiple_of(if year.is_multiple_of(100) { 400 } else { 4 });
        let days = match month {
            2 => 28 + u32::from(leap),
            4 | 6 | 9 | 11 => 30,
            1..=12 => 31,
            _ => 0,
        };
        ((1..=9999).contains(&year) && (1..=days).contains(&day)).then_some(Self(year, month, day))
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Customer {
    pub name: String,
    pub mail: Option<String>,
    pub standing: Standing,
    pub cents: i64,
    pub since: Option<Date>,
}

#[derive(Debug, PartialEq)]
pub enum Error {
    BadId,
    NotFound,
    Unavailable,
    Dirty(&'static str),
}

/// The only interface that the rest of the sales service sees.
pub trait CustomerDirectory {
    fn find(&self, id: &str) -> Result<Customer, Error>;
}

pub trait Crm {
    /// Returns the record with this number, if any, or an error code.
    fn fetch(&self, number: &str) -> Result<Option<Record>, u16>;
}

pub struct LegacyCrmAdapter<'a>(pub &'a dyn Crm);

/// The CRM's placeholder for a missing date. It must not leak into the domain model.
const NO_DATE: &str = "0000-00-00";
const ID_DIGITS: usize = 6;

/// Returns a field without its padding. A missing field is empty.
fn field<'a>(record: &'a Record, name: &str) -> &'a str {
    record.get(name).map_or("", |value| value.trim_matches(' '))
}

/// Parses exactly `count` digits. `parse` alone would also accept a leading `+`.
fn parse_digits(text: &str, count: usize) -> Option<u32> {
    if text.len() != count || !text.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    text.parse().ok()
}

fn parse_date(text: &str) -> Option<Date> {
    let (year, rest) = text.split_once('-')?;
    let (month, day) = rest.split_once('-')?;
    Date::new(
        parse_digits(year, 4)?,
        parse_digits(month, 2)?,
        parse_digits(day, 2)?,
    )
}

pub fn translate(record: &Record) -> Result<Customer, Error> {
    let non_empty = |name| Some(field(record, name)).filter(|value| !value.is_empty());

    // `parse` accepts a leading `+`, but the CRM's format doesn't.
    let cents = non_empty("BAL")
        .filter(|value| !value.starts_with('+'))
        .and_then(|value| value.parse().ok());

    Ok(Customer {
        name: non_empty("NAME").ok_or(Error::Dirty("NAME"))?.into(),
        mail: non_empty("MAIL").map(String::from),
        standing: match field(record, "STAT") {
            "01" => Standing::Active,
            "07" => Standing::Blocked,
            "09" => Standing::Closed,
            // Guessing at an unknown code could treat a blocked customer as active.
            _ => return Err(Error::Dirty("STAT")),
        },
        cents: cents.ok_or(Error::Dirty("BAL"))?,
        since: match field(record, "SINCE") {
            "" | NO_DATE => None,
            value => Some(parse_date(value).ok_or(Error::Dirty("SINCE"))?),
        },
    })
}

pub fn to_legacy(customer: &Customer, old: &Record) -> Record {
    let code = match customer.standing {
        Standing::Active => "01",
        Standing::Blocked => "07",
        Standing::Closed => "09",
    };

    // A missing date becomes all zeros, which is formatted as `NO_DATE`.
    let Date(year, month, day) = customer.since.unwrap_or(Date(0, 0, 0));

    // Start from the old record, to keep the fields that this service knows nothing about.
    let mut record = old.clone();
    record.extend([
        ("NAME".into(), customer.name.clone()),
        ("MAIL".into(), customer.mail.clone().unwrap_or_default()),
        ("STAT".into(), code.into()),
        ("BAL".into(), format!("{:07}", customer.cents)),
        ("SINCE".into(), format!("{year:04}-{month:02}-{day:02}")),
    ]);
    record
}

impl CustomerDirectory for LegacyCrmAdapter<'_> {
    fn find(&self, id: &str) -> Result<Customer, Error> {
        let number = id.strip_prefix("C-").ok_or(Error::BadId)?;
        parse_digits(number, ID_DIGITS).ok_or(Error::BadId)?;

        match self.0.fetch(number) {
            Ok(Some(record)) if field(&record, "ROLES").contains('C') => translate(&record),
            // A record without the customer role, such as a supplier's, doesn't exist for sales.
            Ok(_) => Err(Error::NotFound),
            // An outage isn't `NotFound`, or callers would conclude that the customer is gone.
            Err(_) => Err(Error::Unavailable),
        }
    }
}

#[cfg(test)]
mod tests;
