//! Checks `capacity.ini` against the workload of each part.

mod checks;
mod workload;

#[test]
fn the_estimates_are_within_20_percent() {
    checks::estimates(&workload::part_3());
}

#[test]
fn the_design_carries_the_load() {
    checks::first_design(&workload::part_2(), &workload::part_3());
}

#[test]
fn the_design_survives_the_loss_of_a_region() {
    checks::last_design(&workload::part_3());
}
