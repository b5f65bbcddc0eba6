//! A canonical form for big O expressions, in which equivalent expressions compare equal.

use std::collections::{BTreeMap, BTreeSet};

/// Exponents are stored in twelfths, so that square and cube roots are exact.
const ONE: i32 = 12;
/// The maximum number of terms in a product, which bounds the work for any input.
const MAX_TERMS: usize = 64;

/// A sum of terms, without constant factors or lower-order terms.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Growth(BTreeSet<Term>);

/// A product of factors, each with a nonzero exponent. The empty product is a constant.
type Term = BTreeMap<Factor, i32>;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Factor {
    Variable(char),
    Log(Box<Factor>),
    /// A constant base, in thousandths, and its exponent, as in `2^n`.
    Exponential(u64, Growth),
    /// A variable base and its exponent, as in `n^k`.
    Power(Growth, Growth),
    Factorial(Growth),
    Min(BTreeSet<Growth>),
}

impl Growth {
    pub(super) fn constant() -> Self {
        Self([Term::new()].into())
    }

    pub(super) fn variable(name: char) -> Self {
        Self::of(Factor::Variable(name))
    }

    /// Returns `base` raised to the power of `exponent`.
    pub(super) fn exponential(base: f64, exponent: Self) -> Self {
        match (base * 1000.0).round() as u64 {
            ..=1000 => Self::constant(),
            base => Self::of(Factor::Exponential(base, exponent)),
        }
    }

    fn of(factor: Factor) -> Self {
        Self([Term::from([(factor, ONE)])].into())
    }

    /// Adds up `terms`, dropping each one that another term dominates.
    fn sum(terms: Vec<Term>) -> Self {
        let is_dominated = |term: &Term| {
            let mut others = terms.iter().filter(|other| *other != term);
            others.any(|other| dominates(other, term))
        };
        Self(terms.iter().filter(|t| !is_dominated(t)).cloned().collect())
    }

    pub(super) fn is_constant(&self) -> bool {
        self.0.iter().all(Term::is_empty)
    }

    /// Whether this is a sum of several variables, such as `n + m`.
    pub(super) fn is_sum_of_variables(&self) -> bool {
        self.0.len() > 1 && self.0.iter().all(|term| as_variable(term).is_some())
    }

    pub(super) fn plus(self, other: Self) -> Self {
        Self::sum(self.0.into_iter().chain(other.0).collect())
    }

    /// Returns `None` if the product has too many terms.
    pub(super) fn times(&self, other: &Self) -> Option<Self> {
        if self.0.len() * other.0.len() > MAX_TERMS {
            return None;
        }

        let mut terms = Vec::new();
        for one in &self.0 {
            terms.extend(other.0.iter().map(|two| product(one, two, 1)));
        }
        Some(Self::sum(terms))
    }

    /// Returns the term, unless this is a sum of several.
    fn only_term(&self) -> Option<&Term> {
        if self.0.len() == 1 {
            self.0.first()
        } else {
            None
        }
    }

    /// Returns `None` if the divisor is a sum.
    pub(super) fn over(&self, divisor: &Self) -> Option<Self> {
        let divisor = divisor.only_term()?;
        let terms = self.0.iter().map(|term| product(term, divisor, -1));
        Some(Self::sum(terms.collect()))
    }

    /// Raises each term to a constant power, because `(n + m)²` grows like `n² + m²`.
    pub(super) fn pow(self, power: f64) -> Self {
        let terms = self.0.into_iter().map(|mut term| {
            term.retain(|_, exponent| {
                *exponent = (f64::from(*exponent) * power).round() as i32;
                *exponent != 0
            });
            term
        });
        Self::sum(terms.collect())
    }

    pub(super) fn raised_to(self, exponent: Self) -> Self {
        Self::of(Factor::Power(self, exponent))
    }

    pub(super) fn factorial(self) -> Self {
        if self.is_constant() {
            self
        } else {
            Self::of(Factor::Factorial(self))
        }
    }

    pub(super) fn smaller(self, other: Self) -> Self {
        let larger = self.clone().plus(other.clone());
        if larger == self {
            other
        } else if larger == other {
            self
        } else {
            Self::of(Factor::Min([self, other].into()))
        }
    }

    /// Takes the logarithm. Both `log(n m)` and `log(n + m)` grow like `log n + log m`.
    pub(super) fn log(self) -> Self {
        let factors = self.0.into_iter().flatten();
        let growing = factors.filter(|(_, exponent)| *exponent > 0);
        let logs = growing.map(|(factor, _)| match factor {
            Factor::Exponential(_, exponent) => exponent,
            factor => Self::of(Factor::Log(Box::new(factor))),
        });
        logs.fold(Self::constant(), Self::plus)
    }
}

impl Factor {
    /// For a function of one variable, returns that variable and a rank. A factor outgrows every
    /// power of a factor with a lower rank.
    fn rank(&self) -> Option<(char, i32)> {
        let only = |growth: &Growth| as_variable(growth.only_term()?);
        match self {
            Self::Variable(name) => Some((*name, 0)),
            Self::Log(inner) => {
                let inner = inner.rank().filter(|(_, rank)| *rank <= 0);
                inner.map(|(name, rank)| (name, rank - 1))
            }
            Self::Exponential(_, exponent) => Some((only(exponent)?, 1)),
            Self::Factorial(inner) => Some((only(inner)?, 2)),
            Self::Power(..) | Self::Min(_) => None,
        }
    }
}

fn as_variable(term: &Term) -> Option<char> {
    match term.first_key_value() {
        Some((Factor::Variable(name), &ONE)) if term.len() == 1 => Some(*name),
        _ => None,
    }
}

/// Multiplies `one` by `two` raised to `power`.
fn product(one: &Term, two: &Term, power: i32) -> Term {
    let mut term = one.clone();
    for (factor, exponent) in two {
        let sum = term.entry(factor.clone()).or_default();
        *sum = sum.saturating_add(exponent.saturating_mul(power));
    }
    term.retain(|_, exponent| *exponent != 0);
    term
}

/// Whether `larger` grows at least as fast as `smaller` in every variable.
fn dominates(larger: &Term, smaller: &Term) -> bool {
    // In `larger / smaller`, factors with a positive exponent grow and the others shrink.
    let quotient = product(larger, smaller, -1);

    // Each factor that shrinks must be outgrown by a factor in the same variable.
    let mut growing = Vec::new();
    let mut shrinking = Vec::new();
    for (factor, exponent) in &quotient {
        if *exponent > 0 {
            growing.extend(factor.rank());
        } else {
            let Some(rank) = factor.rank() else {
                return false;
            };
            shrinking.push(rank);
        }
    }

    shrinking.into_iter().all(|(variable, rank)| {
        growing.iter().any(|&(growing_variable, growing_rank)| {
            growing_variable == variable && growing_rank > rank
        })
    })
}
