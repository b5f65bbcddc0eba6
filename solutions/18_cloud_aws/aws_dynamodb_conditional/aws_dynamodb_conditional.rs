use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};

const TOKEN_TTL_SECONDS: u64 = 600;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Value {
    N(i64),
    S(String),
}

/// Attributes by name, or the values of placeholders such as ":one".
pub type Item = BTreeMap<String, Value>;

/// One action in an update expression. Its first field is the attribute that it changes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// `SET a = :v`
    Set(String, Value),
    /// `SET a = if_not_exists(a, :v)`
    SetIfMissing(String, Value),
    /// `SET a = b`. Invalid if b is missing.
    SetFrom(String, String),
    /// `ADD a :n`. A missing attribute counts as 0. Invalid for a string or if the sum overflows.
    Add(String, i64),
    /// `REMOVE a`. The attribute doesn't have to exist.
    Remove(String),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Update {
    pub key: String,
    /// `None` means the update is unconditional.
    pub condition: Option<String>,
    pub values: Item,
    pub actions: Vec<Action>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Refused {
    Invalid,
    Cancelled(Vec<bool>),
    Mismatch,
}

/// Given: tokenizes `(a<=:v)` into `(`, `a`, `<=`, `:v` and `)`.
fn words(text: &str) -> Vec<&str> {
    let (mut words, mut rest) = (Vec::new(), text.trim());
    while let Some(first) = rest.chars().next() {
        let name = |c: char| c.is_ascii_alphanumeric() || c == '_' || c == ':';
        let length = match rest.get(..2) {
            Some("<=" | ">=" | "<>") => 2,
            _ if name(first) => rest.find(|c| !name(c)).unwrap_or(rest.len()),
            _ => first.len_utf8(),
        };
        words.push(&rest[..length]);
        rest = rest[length..].trim_start();
    }
    words
}

/// Given: resolves an operand. `None` is an invalid operand, and `Some(None)` is a missing
/// attribute.
fn operand<'a>(word: &str, item: &'a Item, values: &'a Item) -> Option<Option<&'a Value>> {
    match word.chars().next()? {
        ':' => values.get(word).map(Some),
        'a'..='z' => Some(item.get(word)),
        _ => None,
    }
}

pub fn holds(condition: &str, item: &Item, values: &Item) -> Option<bool> {
    let mut parser = Parser {
        rest: &words(condition),
        item,
        values,
    };
    let result = parser.or()?;
    parser.rest.is_empty().then_some(result)
}

/// A recursive descent parser that evaluates as it goes, with one method per precedence level.
///
/// It never short-circuits, because the rest of the expression must still be consumed and checked.
struct Parser<'a> {
    rest: &'a [&'a str],
    item: &'a Item,
    values: &'a Item,
}

impl Parser<'_> {
    /// Consumes the next token if it is `word`.
    fn eat(&mut self, word: &str) -> bool {
        let found = self.rest.first() == Some(&word);
        if found {
            self.rest = &self.rest[1..];
        }
        found
    }

    fn or(&mut self) -> Option<bool> {
        let mut any = self.and()?;
        while self.eat("OR") {
            any |= self.and()?;
        }
        Some(any)
    }

    fn and(&mut self) -> Option<bool> {
        let mut all = self.term()?;
        while self.eat("AND") {
            all &= self.term()?;
        }
        Some(all)
    }

    /// Evaluates a negation, an expression in parentheses or a basic condition.
    fn term(&mut self) -> Option<bool> {
        if self.eat("NOT") {
            return Some(!self.term()?);
        }
        if self.eat("(") {
            let result = self.or()?;
            return self.eat(")").then_some(result);
        }

        // `get(word)?` fails on an invalid operand, and yields `None` for a missing attribute.
        let get = |word| operand(word, self.item, self.values);
        let check = |a, operator, b| compare(get(a)?, operator, get(b)?);
        // Each arm yields its result and the number of tokens in its pattern.
        let (result, tokens_used) = match *self.rest {
            ["attribute_exists", "(", a, ")", ..] => (get(a)?.is_some(), 4),
            ["attribute_not_exists", "(", a, ")", ..] => (get(a)?.is_none(), 4),
            ["begins_with", "(", a, ",", b, ")", ..] => match (get(a)?, get(b)?) {
                (Some(Value::S(a)), Some(Value::S(b))) => (a.starts_with(b), 6),
                _ => (false, 6),
            },
            [a, "BETWEEN", b, "AND", c, ..] => (check(a, ">=", b)? & check(a, "<=", c)?, 5),
            [a, operator, b, ..] => (check(a, operator, b)?, 3),
            _ => return None,
        };
        self.rest = &self.rest[tokens_used..];
        Some(result)
    }
}

/// Returns `None` for an unknown operator.
fn compare(a: Option<&Value>, operator: &str, b: Option<&Value>) -> Option<bool> {
    let accepts = match operator {
        "=" => Ordering::is_eq,
        "<>" => Ordering::is_ne,
        "<" => Ordering::is_lt,
        "<=" => Ordering::is_le,
        ">" => Ordering::is_gt,
        ">=" => Ordering::is_ge,
        _ => return None,
    };

    Some(match (a, b) {
        (Some(Value::N(a)), Some(Value::N(b))) => accepts(a.cmp(b)),
        (Some(Value::S(a)), Some(Value::S(b))) => accepts(a.cmp(b)),
        // Missing values and values of different types are unequal, and have no order.
        _ => operator == "<>",
    })
}

pub fn updated(item: &Item, actions: &[Action]) -> Option<Item> {
    let mut new = item.clone();
    let mut targets = BTreeSet::new();
    for action in actions {
        // Read from `item`, not from `new`, so that no action sees another one's result.
        let (name, value) = match action {
            Action::Set(name, value) => (name, Some(value.clone())),
            Action::SetIfMissing(name, value) => {
                (name, Some(item.get(name).unwrap_or(value).clone()))
            }
            Action::SetFrom(name, from) => (name, Some(item.get(from)?.clone())),
            Action::Add(name, n) => match item.get(name).unwrap_or(&Value::N(0)) {
                Value::N(old) => (name, Some(Value::N(old.checked_add(*n)?))),
                Value::S(_) => return None,
            },
            Action::Remove(name) => (name, None),
        };

        if !targets.insert(name) {
            return None;
        }
        match value {
            Some(value) => new.insert(name.clone(), value),
            None => new.remove(name),
        };
    }
    Some(new)
}

/// The tests create it with `Table::default()` and read `items`.
#[derive(Default)]
pub struct Table {
    pub items: BTreeMap<String, Item>,
    /// For each token, when its transaction was applied and which updates it contained.
    tokens: BTreeMap<String, (u64, Vec<Update>)>,
}

impl Table {
    /// `now` is in seconds and never decreases.
    pub fn transact(
        &mut self,
        updates: &[Update],
        token: Option<&str>,
        now: u64,
    ) -> Result<(), Refused> {
        // Check the token first. A retry's conditions may be false because the first attempt
        // succeeded.
        self.tokens
            .retain(|_, (at, _)| now - *at < TOKEN_TTL_SECONDS);
        if let Some((_, original)) = token.and_then(|token| self.tokens.get(token)) {
            return if original == updates {
                Ok(())
            } else {
                Err(Refused::Mismatch)
            };
        }

        // Stage all writes without touching the table, so that any failure leaves it unchanged.
        let mut writes = BTreeMap::new();
        let mut condition_results = Vec::new();
        let empty = Item::new();
        for update in updates {
            let old = self.items.get(&update.key).unwrap_or(&empty);
            condition_results.push(match &update.condition {
                Some(text) => holds(text, old, &update.values).ok_or(Refused::Invalid)?,
                None => true,
            });

            let new = updated(old, &update.actions);

            // Two updates must not have the same key.
            if writes.insert(update.key.clone(), new).is_some() {
                return Err(Refused::Invalid);
            }
        }

        // A false condition takes precedence over an invalid action.
        if condition_results.contains(&false) {
            return Err(Refused::Cancelled(condition_results));
        }
        let writes: Option<Vec<_>> = writes
            .into_iter()
            .map(|(key, new)| Some((key, new?)))
            .collect();
        let writes = writes.ok_or(Refused::Invalid)?;

        // The commit point: nothing can fail from here on.
        self.items.extend(writes);
        if let Some(token) = token {
            self.tokens.insert(token.into(), (now, updates.to_vec()));
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests;
