#[derive(Clone, Debug)]
pub struct Session {
    /// `first <= last`, and both are days in the calendar.
    pub first: usize,
    pub last: usize,
    /// Prerequisites as (index, gap) pairs. This session must be at least `gap` days after that
    /// one. Each index is lower than this session's own, and each gap is at least 1.
    pub after: Vec<(usize, usize)>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Infeasible {
    TooMuch,
    Conflict,
}

/// Returns the day of each session.
pub fn plan(slots: &[usize], sessions: &[Session]) -> Result<Vec<usize>, Infeasible> {
    if sessions.len() > slots.iter().sum() {
        return Err(Infeasible::TooMuch);
    }

    // Propagate the deadlines backward: a prerequisite is due `gap` days before its dependent.
    let mut narrowed = sessions.to_vec();
    for (i, session) in sessions.iter().enumerate().rev() {
        for &(prereq, gap) in &session.after {
            let Some(deadline) = narrowed[i].last.checked_sub(gap) else {
                return Err(Infeasible::Conflict);
            };
            narrowed[prereq].last = narrowed[prereq].last.min(deadline);
        }
    }
    if narrowed.iter().any(|session| session.first > session.last) {
        return Err(Infeasible::Conflict);
    }

    // Earliest deadline first. With the narrowed deadlines, this is also a topological order.
    let mut order: Vec<usize> = (0..narrowed.len()).collect();
    order.sort_by_key(|&i| narrowed[i].last);

    let mut days = vec![0; narrowed.len()];
    if !assign(&order, &narrowed, &mut slots.to_vec(), &mut days) {
        return Err(Infeasible::Conflict);
    }
    Ok(days)
}

/// Assigns a day to each session by backtracking, and returns whether that succeeded. `free` has
/// each day's remaining slots. In `order`, prerequisites come before the sessions that depend on
/// them.
fn assign(order: &[usize], sessions: &[Session], free: &mut [usize], days: &mut [usize]) -> bool {
    let Some((&i, rest)) = order.split_first() else {
        return true;
    };

    let session = &sessions[i];
    let mut earliest = session.first;
    for &(prereq, gap) in &session.after {
        earliest = earliest.max(days[prereq] + gap);
    }

    for day in earliest..=session.last {
        if free[day] == 0 {
            continue;
        }

        free[day] -= 1;
        days[i] = day;
        if assign(rest, sessions, free, days) {
            return true;
        }
        // The remaining sessions don't fit, so release the slot and try the next day.
        free[day] += 1;
    }
    false
}

/// `done[i]` is true only if `old[i]` is before today and the session's prerequisites are done.
pub fn replan(
    slots: &[usize],
    sessions: &[Session],
    old: &[usize],
    done: &[bool],
    today: usize,
) -> Result<Vec<usize>, Infeasible> {
    // Shrinking a session's range to its old day keeps `plan` from moving it.
    let plan_with_pinned = |pinned: &[bool]| {
        let mut sessions = sessions.to_vec();
        for (i, session) in sessions.iter_mut().enumerate() {
            if pinned[i] {
                session.first = old[i];
                session.last = old[i];
            } else {
                session.first = session.first.max(today);
            }
        }
        plan(slots, &sessions)
    };

    // Prerequisites have lower indexes, so one pass finds all dependents of the missed sessions.
    let mut unaffected: Vec<bool> = Vec::new();
    for (i, session) in sessions.iter().enumerate() {
        let missed = old[i] < today && !done[i];
        let prereqs_stay = session.after.iter().all(|&(prereq, _)| unaffected[prereq]);
        unaffected.push(!missed && prereqs_stay);
    }

    // Try to move only the affected sessions. If that fails, anything that isn't done may move.
    plan_with_pinned(&unaffected).or_else(|_| plan_with_pinned(done))
}

#[cfg(test)]
mod tests;
