use std::collections::BTreeMap;

const MAX_QUANTITY: u32 = 99;
const MAX_LINES: usize = 20;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Refused {
    /// A quantity, or the sum of two quantities, is not between 1 and 99.
    BadQuantity,
    /// An amount is negative.
    Negative,
    /// An amount does not fit in an `i64`.
    Overflow,
    /// The currencies don't match.
    OtherCurrency,
    /// The product already has a line with a different price.
    OtherPrice,
    /// The order would have more than 20 lines.
    TooManyLines,
    /// The product to remove has no line.
    NoSuchLine,
    /// The order to place has no lines.
    Empty,
    /// The order has been placed, so it can't be changed or placed again.
    AlreadyPlaced,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Currency {
    Eur,
    Usd,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Quantity(u32);

impl Quantity {
    pub fn new(count: u32) -> Result<Self, Refused> {
        match count {
            1..=MAX_QUANTITY => Ok(Self(count)),
            _ => Err(Refused::BadQuantity),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Money {
    cents: i64,
    currency: Currency,
}

impl Money {
    pub fn new(cents: i64, currency: Currency) -> Result<Self, Refused> {
        if cents < 0 {
            return Err(Refused::Negative);
        }
        Ok(Self { cents, currency })
    }

    pub fn plus(self, other: Self) -> Result<Self, Refused> {
        if self.currency != other.currency {
            return Err(Refused::OtherCurrency);
        }

        let cents = self.cents.checked_add(other.cents);
        Self::new(cents.ok_or(Refused::Overflow)?, self.currency)
    }

    pub fn times(self, quantity: Quantity) -> Result<Self, Refused> {
        let cents = self.cents.checked_mul(quantity.0.into());
        Self::new(cents.ok_or(Refused::Overflow)?, self.currency)
    }
}

#[derive(Clone, Debug, PartialEq)]
pub enum Event {
    /// The product, and the quantity that this call added.
    Added(u32, Quantity),
    /// The product.
    Removed(u32),
    /// The total.
    Placed(Money),
}

/// The tests read `lines` and `total`.
#[derive(Debug)]
pub struct Order {
    /// Maps each product ID to its unit price and quantity.
    lines: BTreeMap<u32, (Money, Quantity)>,
    total: Money,
    placed: bool,
    events: Vec<Event>,
}

impl Order {
    /// Given: creates an empty order. Its currency never changes.
    pub fn new(currency: Currency) -> Self {
        Self {
            lines: BTreeMap::new(),
            total: Money { cents: 0, currency },
            placed: false,
            events: Vec::new(),
        }
    }

    pub fn add_line(&mut self, product: u32, price: Money, more: Quantity) -> Result<(), Refused> {
        self.ensure_not_placed()?;

        // Run every check before the first change, so that a rejected call leaves the order intact.
        // `plus` also rejects a price in another currency.
        let total = self.total.plus(price.times(more)?)?;
        let quantity = match self.lines.get(&product) {
            Some((old_price, _)) if *old_price != price => return Err(Refused::OtherPrice),
            Some((_, old_quantity)) => Quantity::new(old_quantity.0 + more.0)?,
            None if self.lines.len() == MAX_LINES => return Err(Refused::TooManyLines),
            None => more,
        };

        // Nothing can fail from here on.
        self.lines.insert(product, (price, quantity));
        self.total = total;
        self.events.push(Event::Added(product, more));
        Ok(())
    }

    pub fn remove_line(&mut self, product: u32) -> Result<(), Refused> {
        self.ensure_not_placed()?;
        let (price, quantity) = self.lines.remove(&product).ok_or(Refused::NoSuchLine)?;

        // This can't overflow or go negative, because the same amount was added to the total.
        self.total.cents -= price.cents * i64::from(quantity.0);
        self.events.push(Event::Removed(product));
        Ok(())
    }

    pub fn place(&mut self) -> Result<(), Refused> {
        self.ensure_not_placed()?;
        if self.lines.is_empty() {
            return Err(Refused::Empty);
        }
        self.placed = true;
        self.events.push(Event::Placed(self.total));
        Ok(())
    }

    pub fn take_events(&mut self) -> Vec<Event> {
        std::mem::take(&mut self.events)
    }

    fn ensure_not_placed(&self) -> Result<(), Refused> {
        if self.placed {
            return Err(Refused::AlreadyPlaced);
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests;
