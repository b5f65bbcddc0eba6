//! What all parts of a query share while it is evaluated.

use std::cell::RefCell;
use std::collections::HashMap;
use std::ops::RangeInclusive;
use std::rc::Rc;

use super::Expr;
use crate::error::Result;
use crate::{Store, Vector};

/// Prometheus's default `evaluation_interval`.
const EVALUATION_INTERVAL: u64 = 60_000;

/// An expression's address and the time at which it was evaluated.
type Evaluation = (*const Expr, u64);

pub(super) struct Scope<'a> {
    pub(super) store: &'a Store,
    /// The values of `start()` and `end()`.
    pub(super) period: RangeInclusive<u64>,
    /// The resolution of a subquery that doesn't specify one.
    pub(super) step: u64,
    cache: RefCell<HashMap<Evaluation, Rc<Vector>>>,
}

impl<'a> Scope<'a> {
    pub(super) fn instant(store: &'a Store, at: u64) -> Self {
        Self::range(store, at..=at, EVALUATION_INTERVAL)
    }

    pub(super) fn range(store: &'a Store, period: RangeInclusive<u64>, step: u64) -> Self {
        Self {
            store,
            period,
            step,
            cache: RefCell::default(),
        }
    }

    /// Evaluates an expression at most once per timestamp, because the ranges of a subquery overlap
    /// from one point of a graph to the next.
    pub(super) fn cached(&self, expr: &Expr, at: u64) -> Result<Rc<Vector>> {
        let key = (std::ptr::from_ref(expr), at);
        if let Some(result) = self.cache.borrow().get(&key) {
            return Ok(Rc::clone(result));
        }
        let result = Rc::new(expr.eval(self, at)?);
        self.cache.borrow_mut().insert(key, Rc::clone(&result));
        Ok(result)
    }
}
