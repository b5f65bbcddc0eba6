pub mod cluster;

use cluster::{Api, Claim, ReclaimPolicy, Volume, WriteError};

pub fn satisfies(volume: &Volume, claim: &Claim) -> bool {
    let has_label = |(key, value)| volume.labels.get(key) == Some(value);
    let zones_agree = volume.zone.is_none() || claim.zone.is_none() || volume.zone == claim.zone;

    volume.class == claim.class.name
        && volume.mode == claim.mode
        && volume.gib >= claim.gib
        && volume.access_modes.is_superset(&claim.access_modes)
        && claim.selector.iter().all(has_label)
        && zones_agree
}

/// Returns whether the claim must wait for its pod to be scheduled. A volume that is chosen earlier
/// could be in a zone where the pod can't run.
fn is_waiting_for_zone(claim: &Claim) -> bool {
    claim.class.wait_for_first_consumer && claim.zone.is_none()
}

pub fn find_volume<'a>(claim: &Claim, volumes: &'a [Volume]) -> Option<&'a Volume> {
    // A volume that already refers to this claim is a binding that a crash may have interrupted.
    let reserved = volumes
        .iter()
        .find(|volume| volume.claim_ref == Some(claim.uid));
    if reserved.is_some() || is_waiting_for_zone(claim) {
        return reserved;
    }

    // A released volume keeps its `claim_ref`, so its data never goes to another claim.
    volumes
        .iter()
        .filter(|volume| volume.claim_ref.is_none() && satisfies(volume, claim))
        .min_by_key(|volume| (volume.gib, volume.id))
}

pub fn sync(api: &mut dyn Api) -> Result<(), WriteError> {
    let mut claims = api.claims();
    claims.sort_by_key(|claim| claim.uid);

    // Reclaim the volumes whose claims have been deleted.
    for volume in api.volumes() {
        let is_deleted = |uid| claims.iter().all(|claim| claim.uid != uid);
        if volume.claim_ref.is_some_and(is_deleted) {
            match volume.reclaim {
                ReclaimPolicy::Delete => api.delete_volume(volume.id)?,
                ReclaimPolicy::Retain if !volume.released => api.mark_released(volume.id)?,
                ReclaimPolicy::Retain => {}
            }
        }
    }

    for claim in claims.iter().filter(|claim| claim.volume.is_none()) {
        // List the volumes again for each claim, because the previous one may have taken a volume.
        if let Some(volume) = find_volume(claim, &api.volumes()) {
            // Reserve the volume first. After a crash between the two writes, no other claim can
            // take it, and the next `sync` finds it again.
            if volume.claim_ref != Some(claim.uid) {
                api.set_claim_ref(volume.id, claim.uid)?;
            }
            api.set_volume(claim.uid, volume.id)?;
        } else if claim.class.has_provisioner
            && !is_waiting_for_zone(claim)
            && claim.selector.is_empty()
        {
            let id = api.provision(claim)?;
            api.set_volume(claim.uid, id)?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests;
