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
fn the_design_carries_a_release() {
    checks::last_design(&workload::part_3());
}
