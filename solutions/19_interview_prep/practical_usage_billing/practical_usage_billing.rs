use std::cmp::Reverse;
use std::collections::{BTreeMap, HashMap};

const DAYS_PER_PERIOD: u64 = 30;

#[derive(Debug)]
struct Plan {
    fee: u64,
    unit_price: u64,
}

#[derive(Debug)]
struct Tier {
    plan: String,
    above: u64,
    unit_price: u64,
}

#[derive(Debug)]
struct Event {
    day: u64,
    units: u64,
    /// A voided event is kept, so that a late duplicate of it is still rejected.
    is_void: bool,
}

#[derive(Debug)]
struct Invoice {
    due: u64,
    /// How many tiers existed when it was issued.
    tier_count: usize,
}

#[derive(Debug, Default)]
struct Customer {
    /// The plan that starts on each of these days.
    changes: BTreeMap<u64, String>,
    /// The raw events by ID. Totals are derived on demand, because plans can change retroactively.
    events: HashMap<String, Event>,
    invoices: Vec<Invoice>,
}

impl Customer {
    fn plan_on(&self, day: u64) -> &str {
        let latest = self.changes.range(..=day).next_back();
        let (_, plan) = latest.expect("every customer has a plan from day 0");
        plan
    }

    fn days_by_plan(&self, period: u64) -> HashMap<&str, u64> {
        let mut days = HashMap::new();
        for day in period * DAYS_PER_PERIOD..(period + 1) * DAYS_PER_PERIOD {
            *days.entry(self.plan_on(day)).or_default() += 1;
        }
        days
    }

    fn units_by_plan(&self, period: u64) -> HashMap<&str, u64> {
        let mut units = HashMap::new();
        for event in self.events.values() {
            if event.day / DAYS_PER_PERIOD == period && !event.is_void {
                *units.entry(self.plan_on(event.day)).or_default() += event.units;
            }
        }
        units
    }
}

#[derive(Debug, Default)]
pub struct Billing {
    plans: HashMap<String, Plan>,
    /// Append-only, so a prefix is an earlier price list.
    tiers: Vec<Tier>,
    customers: HashMap<String, Customer>,
}

impl Billing {
    pub fn new() -> Self {
        Self::default()
    }

    pub fn add_plan(&mut self, plan: &str, fee: u64, unit_price: u64) -> bool {
        if self.plans.contains_key(plan) {
            return false;
        }
        self.plans
            .insert(plan.to_string(), Plan { fee, unit_price });
        true
    }

    pub fn subscribe(&mut self, customer: &str, plan: &str) -> bool {
        if self.customers.contains_key(customer) || !self.plans.contains_key(plan) {
            return false;
        }
        let mut account = Customer::default();
        account.changes.insert(0, plan.to_string());
        self.customers.insert(customer.to_string(), account);
        true
    }

    pub fn record(&mut self, customer: &str, event: &str, day: u64, units: u64) -> bool {
        let Some(account) = self.customers.get_mut(customer) else {
            return false;
        };

        // Events can arrive more than once, and must be billed only once.
        if account.events.contains_key(event) {
            return false;
        }

        let usage = Event {
            day,
            units,
            is_void: false,
        };
        account.events.insert(event.to_string(), usage);
        true
    }

    pub fn amount(&self, customer: &str, period: u64) -> Option<u64> {
        let mut cents = 0;
        for (plan, days) in self.customers.get(customer)?.days_by_plan(period) {
            // Prorate in integers, and multiply first so that the fee is rounded only once.
            cents += self.plans[plan].fee * days / DAYS_PER_PERIOD;
        }

        for (price, units) in self.breakdown(customer, period) {
            cents += price * units;
        }
        Some(cents)
    }

    pub fn add_tier(&mut self, plan: &str, above: u64, unit_price: u64) -> bool {
        let is_same = |tier: &Tier| tier.plan == plan && tier.above == above;
        if !self.plans.contains_key(plan) || self.tiers.iter().any(is_same) {
            return false;
        }
        self.tiers.push(Tier {
            plan: plan.to_string(),
            above,
            unit_price,
        });
        true
    }

    pub fn breakdown(&self, customer: &str, period: u64) -> Vec<(u64, u64)> {
        let Some(account) = self.customers.get(customer) else {
            return Vec::new();
        };

        // An invoiced period keeps the price list that it was invoiced with.
        let mut tiers: Vec<&Tier> = self.tiers.iter().collect();
        if let Some(invoice) = account.invoices.get(period as usize) {
            tiers.truncate(invoice.tier_count);
        }
        tiers.sort_by_key(|tier| Reverse(tier.above));

        let days = account.days_by_plan(period);
        let mut by_price = BTreeMap::new();

        // Starting at the highest tier, each one takes the units above its prorated threshold. The
        // rest have the plan's own price.
        for (plan, mut units) in account.units_by_plan(period) {
            for tier in tiers.iter().filter(|tier| tier.plan == plan) {
                let threshold = tier.above * days[plan] / DAYS_PER_PERIOD;
                if units > threshold {
                    *by_price.entry(tier.unit_price).or_default() += units - threshold;
                    units = threshold;
                }
            }
            if units > 0 {
                *by_price.entry(self.plans[plan].unit_price).or_default() += units;
            }
        }
        by_price.into_iter().collect()
    }

    pub fn change_plan(&mut self, customer: &str, plan: &str, day: u64) -> bool {
        match self.customers.get_mut(customer) {
            Some(account) if self.plans.contains_key(plan) => {
                account.changes.insert(day, plan.to_string());
                true
            }
            _ => false,
        }
    }

    pub fn plan_on(&self, customer: &str, day: u64) -> Option<String> {
        Some(self.customers.get(customer)?.plan_on(day).to_string())
    }

    pub fn invoice(&mut self, customer: &str) -> Option<(u64, u64)> {
        let invoices = &self.customers.get(customer)?.invoices;
        let period = invoices.len() as u64;

        // Compare everything owed with everything billed. That settles corrections to old periods
        // and carries unused credit forward, without changing an invoice.
        let owed: u64 = (0..=period)
            .filter_map(|period| self.amount(customer, period))
            .sum();
        let billed: u64 = invoices.iter().map(|invoice| invoice.due).sum();
        let due = owed.saturating_sub(billed);

        let tier_count = self.tiers.len();
        let account = self.customers.get_mut(customer)?;
        account.invoices.push(Invoice { due, tier_count });
        Some((period, due))
    }

    pub fn void_event(&mut self, customer: &str, event: &str) -> bool {
        let account = self.customers.get_mut(customer);
        match account.and_then(|account| account.events.get_mut(event)) {
            Some(usage) if !usage.is_void => {
                usage.is_void = true;
                true
            }
            _ => false,
        }
    }
}

#[cfg(test)]
mod tests;
