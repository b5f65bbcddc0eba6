use std::collections::{BTreeMap, BTreeSet};

const DEFAULT_WAREHOUSE: &str = "main";

/// Quantities by SKU.
type Items = BTreeMap<String, u64>;
/// A warehouse and a SKU.
type StockKey = (String, String);
/// Quantities by warehouse and SKU.
type Units = BTreeMap<StockKey, u64>;

fn stock_key(warehouse: &str, sku: &str) -> StockKey {
    (warehouse.to_string(), sku.to_string())
}

#[derive(Debug)]
struct Order {
    id: String,
    /// What was ordered, which is needed again to reallocate the order.
    items: Items,
    /// Where those items are reserved.
    units: Units,
    /// When an unconfirmed hold expires, or `None` for a confirmed order.
    deadline: Option<u64>,
}

#[derive(Debug, Default)]
pub struct Inventory {
    /// The units on the shelves, reserved or not. Availability is derived.
    on_hand: Units,
    /// The open orders, oldest first.
    orders: Vec<Order>,
    now: u64,
}

impl Inventory {
    pub fn new() -> Self {
        Self::default()
    }

    pub fn add_stock(&mut self, sku: &str, quantity: u64) {
        self.add_stock_at(DEFAULT_WAREHOUSE, sku, quantity);
    }

    pub fn available(&self, sku: &str) -> u64 {
        let warehouses = self.warehouses().into_iter();
        warehouses.map(|name| self.available_at(name, sku)).sum()
    }

    pub fn reserve(&mut self, order: &str, items: &[(&str, u64)]) -> bool {
        self.open(order, items, None)
    }

    pub fn cancel(&mut self, order: &str) -> bool {
        let Some(i) = self.find(order) else {
            return false;
        };

        // Availability is derived from the open orders, so removing one releases its units.
        self.orders.remove(i);
        true
    }

    pub fn ship(&mut self, order: &str) -> bool {
        let Some(i) = self.find(order) else {
            return false;
        };
        let is_unconfirmed = self.orders[i].deadline.is_some();
        if is_unconfirmed {
            return false;
        }

        for (key, quantity) in self.orders.remove(i).units {
            *self.on_hand.entry(key).or_default() -= quantity;
        }
        true
    }

    pub fn add_stock_at(&mut self, warehouse: &str, sku: &str, quantity: u64) {
        *self.on_hand.entry(stock_key(warehouse, sku)).or_default() += quantity;
    }

    pub fn available_at(&self, warehouse: &str, sku: &str) -> u64 {
        let key = stock_key(warehouse, sku);
        self.on_hand.get(&key).unwrap_or(&0) - self.reserved(&key)
    }

    pub fn allocation(&self, order: &str) -> Vec<(String, String, u64)> {
        let Some(i) = self.find(order) else {
            return Vec::new();
        };
        let units = self.orders[i].units.clone().into_iter();
        units
            .map(|((warehouse, sku), quantity)| (warehouse, sku, quantity))
            .collect()
    }

    pub fn hold(&mut self, order: &str, items: &[(&str, u64)], seconds: u64) -> bool {
        self.open(order, items, Some(self.now + seconds))
    }

    pub fn extend(&mut self, order: &str, seconds: u64) -> bool {
        let Some(i) = self.find(order) else {
            return false;
        };
        let Some(deadline) = &mut self.orders[i].deadline else {
            return false;
        };

        // An extension never shortens a hold.
        *deadline = (self.now + seconds).max(*deadline);
        true
    }

    pub fn confirm(&mut self, order: &str) -> bool {
        let Some(i) = self.find(order) else {
            return false;
        };
        let old_deadline = self.orders[i].deadline.take();
        old_deadline.is_some()
    }

    pub fn advance_to(&mut self, now: u64) {
        self.now = now;
        self.orders
            .retain(|order| order.deadline.is_none_or(|deadline| now < deadline));
    }

    pub fn recount(&mut self, warehouse: &str, sku: &str, count: u64) -> Vec<String> {
        let key = stock_key(warehouse, sku);
        self.on_hand.insert(key.clone(), count);

        let mut affected: Vec<usize> = (0..self.orders.len())
            .filter(|&i| self.orders[i].units.contains_key(&key))
            .collect();
        // Orders are displaced from the end of this list. Holds sort after confirmed orders, and
        // the sort is stable, so the newest hold is displaced first.
        affected.sort_by_key(|&i| self.orders[i].deadline.is_some());

        // A displaced order stays in `orders` without units, so it keeps its age and its deadline.
        let mut displaced = Vec::new();
        while self.reserved(&key) > count
            && let Some(i) = affected.pop()
        {
            self.orders[i].units.clear();
            displaced.push(i);
        }

        // In reverse, the orders that were displaced last get the first pick of what is left.
        let mut canceled = Vec::new();
        for i in displaced.into_iter().rev() {
            match self.allocate(&self.orders[i].items) {
                Some(units) => self.orders[i].units = units,
                None => canceled.push(self.orders[i].id.clone()),
            }
        }

        self.orders.retain(|order| !canceled.contains(&order.id));
        canceled.sort();
        canceled
    }

    fn find(&self, id: &str) -> Option<usize> {
        self.orders.iter().position(|order| order.id == id)
    }

    /// Returns the names of the warehouses in alphabetical order.
    fn warehouses(&self) -> Vec<&str> {
        let names: BTreeSet<&str> = self.on_hand.keys().map(|(name, _)| name.as_str()).collect();
        names.into_iter().collect()
    }

    fn reserved(&self, key: &StockKey) -> u64 {
        let orders = self.orders.iter();
        orders.filter_map(|order| order.units.get(key)).sum()
    }

    /// Reserves all of an order's items, or nothing.
    fn open(&mut self, id: &str, pairs: &[(&str, u64)], deadline: Option<u64>) -> bool {
        if self.find(id).is_some() {
            return false;
        }

        // A SKU can be listed more than once, so add up its quantities before checking the stock.
        let mut items = Items::new();
        for &(sku, quantity) in pairs {
            *items.entry(sku.to_string()).or_default() += quantity;
        }

        let Some(units) = self.allocate(&items) else {
            return false;
        };
        self.orders.push(Order {
            id: id.to_string(),
            items,
            units,
            deadline,
        });
        true
    }

    /// Chooses the units for an order without changing anything.
    fn allocate(&self, items: &Items) -> Option<Units> {
        let warehouses = self.warehouses();

        // Prefer a single warehouse, and split the order only if none has enough.
        warehouses
            .iter()
            .find_map(|warehouse| self.allocate_from(&[warehouse], items))
            .or_else(|| self.allocate_from(&warehouses, items))
    }

    /// Takes each SKU from these warehouses in order. Returns `None` if they don't have enough.
    fn allocate_from(&self, warehouses: &[&str], items: &Items) -> Option<Units> {
        let mut units = Units::new();
        for (sku, &quantity) in items {
            let mut missing = quantity;
            for warehouse in warehouses {
                let taken = missing.min(self.available_at(warehouse, sku));
                if taken > 0 {
                    units.insert(stock_key(warehouse, sku), taken);
                    missing -= taken;
                }
            }
            if missing > 0 {
                return None;
            }
        }
        Some(units)
    }
}

#[cfg(test)]
mod tests;
