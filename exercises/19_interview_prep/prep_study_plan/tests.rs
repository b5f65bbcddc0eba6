use seeded::Rng;

use super::{Infeasible, Session, plan, replan};

type Outcome = Result<Vec<usize>, Infeasible>;

#[test]
fn the_example_has_a_plan() {
    Case {
        slots: vec![1; 3],
        sessions: vec![
            session(0, 1, &[]),
            session(0, 2, &[]),
            session(0, 2, &[(1, 2)]),
        ],
    }
    .is_planned();
    Case {
        slots: vec![],
        sessions: vec![],
    }
    .is_planned();
}

#[test]
fn backtracks_from_dead_end() {
    for (a, b) in [(0, 1), (1, 0)] {
        let sessions = vec![
            session(0, 1, &[]),
            session(0, 1, &[]),
            session(0, 3, &[(a, 2)]),
            session(3, 3, &[(b, 1)]),
        ];
        Case {
            slots: vec![1; 4],
            sessions,
        }
        .is_planned();
    }
    // Only the first choice is wrong, and that doesn't become apparent until six sessions later.
    for (a, b) in [(0, 1), (1, 0)] {
        let mut sessions = vec![session(0, 1, &[]); 2];
        sessions.extend(vec![session(2, 9, &[]); 3]);
        sessions.extend([session(0, 11, &[(a, 10)]), session(11, 11, &[(b, 1)])]);
        Case {
            slots: vec![1; 12],
            sessions,
        }
        .is_planned();
    }
}

#[test]
fn finds_plan_exactly_when_one_exists() {
    seeded::cases(300, |rng| {
        let case = small(rng);
        if case.all_plans().is_empty() {
            case.is_refused();
        } else {
            case.is_planned();
        }
    });
    // Exactly as many slots as sessions, and then one too few.
    for slots in [vec![1, 1], vec![1, 0]] {
        for after in [&[][..], &[(0, 9)]] {
            Case {
                slots: slots.clone(),
                sessions: vec![session(0, 0, &[]), session(0, 0, after)],
            }
            .is_refused();
        }
    }
    for after in [[(0, 1), (0, 2)], [(0, 2), (0, 1)]] {
        Case {
            slots: vec![65_536; 3],
            sessions: vec![session(0, 2, &[]), session(0, 2, &after)],
        }
        .is_planned();
    }
    let got = plan(
        &[1; 300],
        &[session(0, 299, &[]), session(0, 299, &[(0, 299)])],
    );
    assert!(
        got == Ok(vec![0, 299]),
        "300 days, two sessions with a gap of 299: expected Ok([0, 299]), got {got:?}"
    );
}

#[test]
fn plans_or_rejects_twelve_weeks_quickly() {
    counted::ends(|_| {
        seeded::cases(5, |rng| {
            let (mut case, _) = twelve_weeks(rng);
            case.is_planned();
            case.slots.fill(2);
            case.is_refused();
        })
    });
}

#[test]
fn replan_moves_other_sessions_only_if_necessary() {
    seeded::cases(500, |rng| {
        let case = small(rng);
        let plans = case.all_plans();
        if plans.is_empty() {
            return;
        }
        for today in 0..=8 {
            let old = rng.pick(&plans);
            let missed: Vec<usize> = (0..old.len())
                .filter(|&i| old[i] < today && rng.chance(0.5))
                .collect();
            case.is_replanned(old, &missed, today, Some(&plans));
        }
    });
}

#[test]
fn one_missed_evening_leaves_rest_of_plan_unchanged() {
    counted::ends(|_| {
        seeded::cases(5, |rng| {
            let (case, old) = twelve_weeks(rng);
            let missed: Vec<usize> = (0..old.len()).filter(|&i| old[i] == old[0]).collect();
            case.is_replanned(&old, &missed, old[0] + 1, None);
        })
    });
}

#[test]
fn replan_moves_dependency_chain_and_nothing_else() {
    let case = Case {
        slots: vec![2; 6],
        sessions: vec![
            session(0, 5, &[]),
            session(0, 5, &[(0, 1)]),
            session(0, 5, &[(1, 1)]),
            session(0, 5, &[(2, 1)]),
            session(0, 5, &[]),
        ],
    };
    let plans = case.all_plans();
    for day in 1..=5 {
        case.is_replanned(&[0, 1, 2, 3, day], &[0], 1, Some(&plans));
    }
}

struct Case {
    slots: Vec<usize>,
    sessions: Vec<Session>,
}

impl Case {
    fn show(&self) -> String {
        if self.sessions.len() > 7 {
            return format!("twelve weeks with {} sessions", self.sessions.len());
        }
        let sessions: Vec<_> = self
            .sessions
            .iter()
            .map(|s| (s.first..=s.last, &s.after))
            .collect();
        format!(
            "slots {:?}, sessions (days, after) {sessions:?}",
            self.slots
        )
    }

    /// Returns the constraint that the next session would violate on this day, given `days` so far.
    fn lacks(&self, days: &[usize], day: usize) -> Option<&'static str> {
        let session = &self.sessions[days.len()];
        if !(session.first..=session.last).contains(&day) {
            Some("a day between its first and last day")
        } else if session.after.iter().any(|&(i, gap)| day < days[i] + gap) {
            Some("the required gap after each prerequisite")
        } else {
            (days.iter().filter(|d| **d == day).count() >= self.slots[day])
                .then_some("a day with a free slot")
        }
    }

    fn all_plans(&self) -> Vec<Vec<usize>> {
        let mut plans = vec![vec![]];
        for _ in &self.sessions {
            plans = plans
                .iter()
                .flat_map(|days| {
                    (0..self.slots.len())
                        .filter(|&day| self.lacks(days, day).is_none())
                        .map(|day| [&days[..], &[day]].concat())
                })
                .collect();
        }
        plans
    }

    fn valid(&self, story: &str, got: Outcome) -> Vec<usize> {
        let days = got.unwrap_or_else(|error| panic!("{story}\nexpected a plan, got {error:?}"));
        assert!(
            days.len() == self.sessions.len(),
            "{story}\nexpected {} days, got {}",
            self.sessions.len(),
            days.len()
        );
        for (i, &day) in days.iter().enumerate() {
            if let Some(what) = self.lacks(&days[..i], day) {
                panic!("{story}\nsession {i}: expected {what}, got day {day}");
            }
        }
        days
    }

    fn is_planned(&self) {
        let [a, b] = [(); 2].map(|()| self.valid(&self.show(), plan(&self.slots, &self.sessions)));
        assert!(
            a == b,
            "{}\nexpected the same plan twice, got two different ones",
            self.show()
        );
    }

    fn is_refused(&self) {
        let expected = if self.sessions.len() > self.slots.iter().sum() {
            Infeasible::TooMuch
        } else {
            Infeasible::Conflict
        };
        let got = plan(&self.slots, &self.sessions).map(|_| "a plan");
        assert!(
            got == Err(expected),
            "{}\nexpected {expected:?}, got {got:?}",
            self.show()
        );
    }

    /// If `plans` is not given, the unaffected sessions are known to be able to stay.
    fn is_replanned(
        &self,
        old: &[usize],
        missed: &[usize],
        today: usize,
        plans: Option<&[Vec<usize>]>,
    ) {
        let mut stays: Vec<bool> = Vec::new();
        for (i, session) in self.sessions.iter().enumerate() {
            stays.push(!missed.contains(&i) && session.after.iter().all(|each| stays[each.0]));
        }
        let done: Vec<bool> = (0..old.len()).map(|i| stays[i] && old[i] < today).collect();
        let breaks = |days: &[usize], fixed: &[bool]| {
            (0..old.len()).find(|&i| {
                if fixed[i] {
                    days[i] != old[i]
                } else {
                    days[i] < today
                }
            })
        };
        let past = if plans.is_some() {
            format!("old plan {old:?}, done {done:?}")
        } else {
            format!("missed {missed:?}")
        };
        let story = format!("{}\n{past}, today {today}", self.show());
        let got = replan(&self.slots, &self.sessions, old, &done, today);
        let Some(fixed) = [&stays, &done].into_iter().find(|fixed| {
            plans.is_none_or(|plans| plans.iter().any(|days| breaks(days, fixed).is_none()))
        }) else {
            assert!(
                got == Err(Infeasible::Conflict),
                "{story}\nexpected Conflict, got {got:?}"
            );
            return;
        };
        let days = self.valid(&story, got);
        if let Some(i) = breaks(&days, fixed) {
            let expected = if fixed[i] {
                format!("its original day {}", old[i])
            } else {
                "today or later".into()
            };
            panic!(
                "{story}\nsession {i}: expected {expected}, got day {}",
                days[i]
            );
        }
    }
}

fn session(first: usize, last: usize, after: &[(usize, usize)]) -> Session {
    Session {
        first,
        last,
        after: after.to_vec(),
    }
}

fn small(rng: &mut Rng) -> Case {
    let slots = rng.vec(7, |rng| rng.weighted(&[2, 7, 1]));
    let mut sessions = Vec::new();
    for i in 0..2 + rng.size() / 25 {
        let mut after = Vec::new();
        for before in 0..i {
            if rng.chance(0.25) {
                after.push((before, rng.range(1..=3)));
            }
        }
        let first = rng.weighted(&[4, 1, 1, 1]);
        sessions.push(session(first, (first + rng.below(10)).min(6), &after));
    }
    Case { slots, sessions }
}

/// Returns the chapter's study plan, with one free day per week, and a valid schedule for it.
fn twelve_weeks(rng: &mut Rng) -> (Case, Vec<usize>) {
    let off = rng.below(7);
    let slots: Vec<usize> = (0..84)
        .map(|day| if day % 7 == off { 0 } else { rng.range(6..=7) })
        .collect();
    let (mut sessions, mut days, mut free) = (Vec::new(), Vec::new(), slots.clone());
    let mut add = |session: Session, from: usize, to: usize| {
        let day = (from..=to).max_by_key(|&day| free[day]).unwrap();
        free[day] -= 1;
        days.push(day);
        sessions.push(session);
        days.len() - 1
    };
    // A topic, followed by three attempts at its design.
    for _ in 0..8 {
        let mut before = add(session(0, 76, &[]), 14, 24);
        for (gap, from) in [(1, 42), (3, 52), (7, 66)] {
            before = add(session(0, 76, &[(before, gap)]), from, from + 6);
        }
    }
    // Behavioral stories and company-specific preparation.
    for _ in 0..30 {
        add(session(0, 80, &[]), 56, 80);
    }
    // Mock interviews; hard, medium and easy problems.
    for (count, first, last) in [(6, 70, 82), (30, 42, 55), (100, 14, 41), (50, 0, 13)] {
        for _ in 0..count {
            add(session(first, last, &[]), first, last);
        }
    }
    (Case { slots, sessions }, days)
}
