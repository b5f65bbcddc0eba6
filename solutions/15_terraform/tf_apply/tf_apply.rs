mod model;

use clock::Clock;
use model::{
    Action, ApplyError, Change, Cloud, CloudError, Object, Outcome, Plan, State, StateStore,
    StoreError,
};
use std::time::Duration;

/// The delay before each retry: exponential backoff, capped at one second.
const RETRY_DELAYS_MS: [u64; 5] = [100, 200, 400, 800, 1000];

pub fn apply(
    plan: &Plan,
    cloud: &mut dyn Cloud,
    store: &mut dyn StateStore,
    clock: &Clock,
) -> Result<Vec<Outcome>, ApplyError> {
    let mut state = store.load()?;
    // The plan is only valid for the exact state that it was made from.
    if (state.lineage, state.serial) != (plan.lineage, plan.serial) {
        return Err(ApplyError::Stale);
    }

    let mut outcomes = Vec::new();
    for change in &plan.changes {
        let is_ready = change.after.iter().all(|&i| outcomes[i] == Outcome::Done);
        outcomes.push(if is_ready {
            apply_change(change, &mut state, cloud, store, clock)?
        } else {
            Outcome::Skipped
        });
    }
    Ok(outcomes)
}

fn apply_change(
    change: &Change,
    state: &mut State,
    cloud: &mut dyn Cloud,
    store: &mut dyn StateStore,
    clock: &Clock,
) -> Result<Outcome, StoreError> {
    let address = &change.address;
    let result = match &change.action {
        Action::Create { inputs } => {
            let inputs: Vec<_> = inputs.iter().map(|input| state.objects[input].id).collect();
            // The token is the same in every attempt and every run, so a create that timed out or
            // was interrupted doesn't produce a duplicate.
            let token = format!("{}/{address}", state.lineage);
            let id = match retry(clock, || cloud.create(address, &inputs, &token)) {
                Ok(id) => id,
                Err(error) => return Ok(Outcome::Failed(error)),
            };

            // Save the ID right away, so that the object is tracked even if `configure` fails or
            // the run is killed during it. The object stays tainted until it is configured.
            record(state, store, address, Some(Object { id, tainted: true }))?;
            retry(clock, || cloud.configure(id)).map(|()| Some(Object { id, tainted: false }))
        }
        Action::Delete => {
            let id = state.objects[address].id;
            retry(clock, || match cloud.delete(id) {
                // An earlier attempt may have deleted the object before it timed out.
                Ok(()) | Err(CloudError::NotFound) => Ok(None),
                Err(error) => Err(error),
            })
        }
    };

    match result {
        Ok(object) => record(state, store, address, object).map(|()| Outcome::Done),
        Err(error) => Ok(Outcome::Failed(error)),
    }
}

/// Updates the state and saves it at once, because the run can be killed at any moment. `None`
/// removes the address.
fn record(
    state: &mut State,
    store: &mut dyn StateStore,
    address: &str,
    object: Option<Object>,
) -> Result<(), StoreError> {
    match object {
        Some(object) => state.objects.insert(address.into(), object),
        None => state.objects.remove(address),
    };
    state.serial += 1;
    store.save(state)
}

fn retry<T>(
    clock: &Clock,
    mut call: impl FnMut() -> Result<T, CloudError>,
) -> Result<T, CloudError> {
    for delay in RETRY_DELAYS_MS {
        match call() {
            // Only a denial is permanent. Even `NotFound` can be temporary, because the cloud is
            // eventually consistent.
            Err(error) if error != CloudError::Denied => {
                clock.advance(Duration::from_millis(delay))
            }
            result => return result,
        }
    }
    call()
}

#[cfg(test)]
mod tests;
