use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Debug;

use super::Flags;

const NONE: Option<()> = None;

#[track_caller]
fn same(calls: &[String], expected: &dyn Debug, actual: &dyn Debug) {
    let (expected, actual) = (format!("{expected:?}"), format!("{actual:?}"));
    if let [earlier @ .., last] = calls
        && expected != actual
    {
        let earlier = if earlier.is_empty() {
            "none".to_string()
        } else {
            earlier.join(", ")
        };
        let actual = format_args!("{actual}\nearlier calls: {earlier}");
        counted::fail(last, expected, actual);
    }
}

/// Makes the calls on a new `Flags`, and checks the results that follow a `=>`.
macro_rules! check {
    ($($method:ident $args:tt $(=> $expected:expr)?;)*) => {
        let (mut subject, mut calls) = (Flags::new(), Vec::new());
        $(
            calls.push(format!("{}{}", stringify!($method), stringify!($args)));
            let _actual = subject.$method $args;
            $(same(&calls, &$expected, &_actual);)?
        )*
    };
}

/// Calls a part's first method, so that its tests stop here until you start it.
fn require_part(part: usize) {
    let mut subject = Flags::new();
    match part {
        2 => _ = subject.set_rules("search", &[]),
        3 => _ = subject.version("search"),
        4 => _ = subject.decided_by("search", "ana"),
        _ => {}
    }
}

#[test]
fn part_1_example() {
    check! {
        create("search", false) => true;
        set_override("search", "ana", true) => true;
        is_on("search", "ana") => true;
        is_on("search", "ben") => false;
        clear_override("search", "ana") => true;
        is_on("search", "ana") => false;
    }
}

#[test]
fn part_1_returns_the_default() {
    check! {
        create("search", true) => true;
        create("chat", false) => true;
        is_on("search", "ana") => true;
        is_on("chat", "ana") => false;
        set_default("search", false) => true;
        set_default("search", false) => true;
        is_on("search", "ana") => false;
    }
}

#[test]
fn part_1_unknown_flag_is_off_and_cannot_be_changed() {
    check! {
        set_default("search", true) => false;
        set_override("search", "ana", true) => false;
        clear_override("search", "ana") => false;
        is_on("search", "ana") => false;
        create("search", false) => true;
        is_on("search", "ana") => false;
    }
}

#[test]
fn part_1_creates_a_flag_only_once() {
    check! {
        create("search", false);
        set_override("search", "ana", true);
        create("search", true) => false;
        is_on("search", "ana") => true;
        is_on("search", "ben") => false;
    }
}

#[test]
fn part_1_override_applies_to_one_user_and_flag() {
    check! {
        create("search", true);
        create("chat", true);
        set_override("search", "default", false) => true;
        is_on("search", "default") => false;
        is_on("search", "ben") => true;
        is_on("chat", "default") => true;
        set_override("search", "default", true);
        is_on("search", "default") => true;
    }
}

#[test]
fn part_1_any_string_is_a_name() {
    check! {
        create("", false);
        set_override("", "", true);
        set_override("", "Zoë", true);
        is_on("", "") => true;
        is_on("", "Zoë") => true;
        is_on("", "zoë") => false;
        is_on("", "rules") => false;
    }
}

#[test]
fn part_1_flag_name_can_start_with_another() {
    check! {
        create("chat", false);
        create("chateu", false);
        set_override("chat", "eugene", true);
        is_on("chateu", "gene") => false;
        create("chat:eu", false);
        set_override("chat", "eu:gene", true);
        is_on("chat:eu", "gene") => false;
        create("chat/eu", false);
        set_override("chat", "eu/gene", true);
        is_on("chat/eu", "gene") => false;
    }
}

#[test]
fn part_1_override_outlasts_a_new_default() {
    check! {
        create("search", false);
        set_override("search", "ana", false);
        set_default("search", true);
        is_on("search", "ana") => false;
        clear_override("search", "ana") => true;
        is_on("search", "ana") => true;
        clear_override("search", "ana") => true;
    }
}

#[test]
fn part_1_matches_the_model_on_random_calls() {
    compare_with_model(1);
}

#[test]
fn part_2_example() {
    require_part(2);
    check! {
        create("search", false);
        set_rules("search", &[("banks", false), ("beta", true)]) => true;
        include("beta", "staff") => true;
        add_member("staff", "ana");
        is_on("search", "ana") => true;
        add_member("banks", "ana");
        is_on("search", "ana") => false;
        include("staff", "beta") => false;
    }
}

#[test]
fn part_2_first_matching_rule_wins() {
    require_part(2);
    check! {
        create("search", false);
        add_member("staff", "ana");
        add_member("beta", "ana");
        set_rules("search", &[("banks", false), ("staff", true), ("beta", false), ("staff", false)]) => true;
        is_on("search", "ana") => true;
        is_on("search", "ben") => false;
    }
}

#[test]
fn part_2_override_comes_before_rules() {
    require_part(2);
    check! {
        create("search", true);
        add_member("beta", "ana");
        set_override("search", "ana", true);
        set_rules("search", &[("beta", false)]);
        is_on("search", "ana") => true;
        clear_override("search", "ana");
        is_on("search", "ana") => false;
    }
}

#[test]
fn part_2_new_rules_replace_the_old_ones() {
    require_part(2);
    check! {
        set_rules("search", &[("beta", true)]) => false;
        create("search", false);
        add_member("beta", "ana");
        is_on("search", "ana") => false;
        set_rules("search", &[("beta", true)]);
        set_rules("search", &[]) => true;
        is_on("search", "ana") => false;
    }
}

#[test]
fn part_2_uses_the_current_members() {
    require_part(2);
    check! {
        create("search", false);
        set_rules("search", &[("beta", true)]);
        remove_member("beta", "ana");
        add_member("beta", "ana");
        add_member("beta", "ana");
        is_on("search", "ana") => true;
        is_on("search", "beta") => false;
        remove_member("beta", "ana");
        is_on("search", "ana") => false;
    }
}

#[test]
fn part_2_segment_name_can_start_with_another() {
    require_part(2);
    check! {
        create("search", false);
        set_rules("search", &[("betaeu", true)]);
        add_member("beta", "eugene");
        is_on("search", "gene") => false;
        set_rules("search", &[("beta:eu", true)]);
        add_member("beta", "eu:gene");
        is_on("search", "gene") => false;
        set_rules("search", &[("beta/eu", true)]);
        add_member("beta", "eu/gene");
        is_on("search", "gene") => false;
    }
}

#[test]
fn part_2_includes_through_several_levels() {
    require_part(2);
    check! {
        create("search", false);
        set_rules("search", &[("b", true)]);
        include("a", "b") => true;
        include("b", "c") => true;
        include("c", "d") => true;
        add_member("d", "ana");
        add_member("a", "ben");
        is_on("search", "ben") => false;
        remove_member("b", "ana");
        is_on("search", "ana") => true;
        remove_member("d", "ana");
        is_on("search", "ana") => false;
    }
}

#[test]
fn part_2_rejects_only_cycles() {
    require_part(2);
    check! {
        include("a", "a") => false;
        include("a", "b");
        include("b", "c");
        include("c", "a") => false;
        include("a", "c") => true;
        include("a", "b") => true;
        create("search", false);
        set_rules("search", &[("c", true)]);
        add_member("a", "ana");
        is_on("search", "ana") => false;
    }
}

#[test]
fn part_2_matches_the_model_on_random_calls() {
    compare_with_model(2);
}

#[test]
fn part_3_example() {
    require_part(3);
    check! {
        create("search", false);
        save("search", 1, false, &[("ana", true)], &[]) => true;
        save("search", 1, false, &[("ben", true)], &[]) => true;
        is_on("search", "ana") => true;
        save("search", 1, true, &[("ana", false)], &[]) => false;
        version("search") => Some(3);
    }
}

#[test]
fn part_3_every_change_is_a_version() {
    require_part(3);
    check! {
        version("search") => NONE;
        create("search", false);
        create("chat", false);
        version("search") => Some(1);
        set_default("search", true);
        set_override("search", "ana", true);
        clear_override("search", "ana");
        set_rules("search", &[("beta", true)]);
        version("search") => Some(5);
        version("chat") => Some(1);
    }
}

#[test]
fn part_3_call_that_changes_nothing_is_not_a_version() {
    require_part(3);
    check! {
        create("search", false);
        set_override("search", "ana", true);
        set_override("search", "ben", false);
        set_override("search", "ana", true);
        set_default("search", false);
        clear_override("search", "eve");
        set_rules("search", &[]);
        add_member("beta", "ana");
        save("search", 3, false, &[("ben", false), ("ana", true)], &[]) => true;
        version("search") => Some(3);
    }
}

#[test]
fn part_3_saves_the_whole_form_as_one_version() {
    require_part(3);
    check! {
        create("search", false);
        add_member("beta", "eve");
        set_override("search", "ana", false);
        save("search", 2, true, &[("ben", false)], &[("beta", false)]) => true;
        version("search") => Some(3);
        is_on("search", "ana") => true;
        is_on("search", "ben") => false;
        is_on("search", "eve") => false;
    }
}

#[test]
fn part_3_rejects_an_unknown_flag_or_version() {
    require_part(3);
    check! {
        save("search", 1, true, &[], &[]) => false;
        create("search", false);
        save("search", 0, true, &[], &[]) => false;
        save("search", 2, true, &[], &[]) => false;
        version("search") => Some(1);
    }
}

#[test]
fn part_3_keeps_changes_that_the_form_did_not_edit() {
    require_part(3);
    check! {
        create("search", false);
        add_member("beta", "eve");
        set_override("search", "ana", false);
        clear_override("search", "ana");
        set_default("search", true);
        set_rules("search", &[("beta", false)]);
        save("search", 2, false, &[("ana", false), ("ben", false)], &[]) => true;
        is_on("search", "ana") => true;
        is_on("search", "ben") => false;
        is_on("search", "eve") => false;
    }
}

#[test]
fn part_3_conflict_changes_nothing() {
    require_part(3);
    check! {
        create("search", false);
        set_override("search", "ben", false);
        save("search", 1, true, &[("ana", true), ("ben", true), ("eve", true)], &[]) => false;
        version("search") => Some(2);
        is_on("search", "ana") => false;
        is_on("search", "eve") => false;
    }
}

#[test]
fn part_3_removing_an_override_can_conflict() {
    require_part(3);
    check! {
        create("search", false);
        set_override("search", "ana", true);
        set_override("search", "ana", false);
        save("search", 2, false, &[], &[]) => false;
        clear_override("search", "ana");
        save("search", 2, false, &[("ana", false)], &[]) => false;
    }
}

#[test]
fn part_3_list_of_rules_is_one_setting() {
    require_part(3);
    check! {
        create("search", false);
        set_rules("search", &[("a", true), ("b", false)]);
        set_rules("search", &[("b", false), ("a", true)]);
        save("search", 2, false, &[], &[("a", true), ("b", false), ("c", true)]) => false;
        save("search", 1, false, &[], &[("b", false), ("a", true)]) => true;
        version("search") => Some(3);
    }
}

#[test]
fn part_3_only_the_current_value_can_conflict() {
    require_part(3);
    check! {
        create("search", false);
        set_override("search", "ana", false);
        clear_override("search", "ana");
        set_default("search", true);
        save("search", 1, true, &[("ana", true)], &[]) => true;
        version("search") => Some(5);
        save("search", 1, true, &[("ana", true)], &[]) => true;
        version("search") => Some(5);
    }
}

#[test]
fn part_3_user_can_have_the_name_of_a_setting() {
    require_part(3);
    check! {
        create("search", false);
        save("search", 1, false, &[("default", true), ("rules", true)], &[]) => true;
        is_on("search", "default") => true;
        is_on("search", "rules") => true;
        is_on("search", "ana") => false;
        set_default("search", true);
        version("search") => Some(3);
    }
}

#[test]
fn part_3_matches_the_model_on_random_calls() {
    compare_with_model(3);
}

#[test]
fn part_4_example() {
    require_part(4);
    check! {
        create("search", false);
        save("search", 1, true, &[("ana", false)], &[]);
        set_override("search", "ana", true);
        decided_by("search", "ben") => Some(2);
        revert("search", 2) => 1;
        is_on("search", "ben") => false;
        is_on("search", "ana") => true;
        version("search") => Some(4);
    }
}

#[test]
fn part_4_finds_the_deciding_setting() {
    require_part(4);
    check! {
        decided_by("search", "ana") => NONE;
        create("search", false);
        set_override("search", "ana", false);
        set_rules("search", &[("beta", false)]);
        add_member("beta", "ana");
        add_member("beta", "ben");
        decided_by("search", "ana") => Some(2);
        decided_by("search", "ben") => Some(3);
        decided_by("search", "eve") => Some(1);
        clear_override("search", "ana");
        decided_by("search", "ana") => Some(3);
    }
}

#[test]
fn part_4_finds_the_latest_real_change() {
    require_part(4);
    check! {
        create("search", false);
        set_default("search", true);
        set_default("search", false);
        set_default("search", false);
        save("search", 3, false, &[("ben", true)], &[]);
        save("search", 1, false, &[("ben", true), ("eve", true)], &[]);
        decided_by("search", "ana") => Some(3);
        decided_by("search", "ben") => Some(4);
    }
}

#[test]
fn part_4_reverts_every_setting_of_a_version() {
    require_part(4);
    check! {
        create("search", true);
        add_member("beta", "eve");
        save("search", 1, true, &[("ana", false)], &[]);
        save("search", 2, false, &[("ben", false)], &[("beta", false)]);
        revert("search", 3) => 4;
        version("search") => Some(4);
        is_on("search", "ana") => false;
        is_on("search", "ben") => true;
        is_on("search", "eve") => true;
    }
}

#[test]
fn part_4_keeps_later_changes() {
    require_part(4);
    check! {
        create("search", false);
        set_override("search", "ana", true);
        set_override("search", "ben", true);
        revert("search", 2) => 1;
        is_on("search", "ben") => true;
        set_default("search", true);
        is_on("search", "ana") => true;
    }
}

#[test]
fn part_4_skips_a_setting_that_was_changed_back() {
    require_part(4);
    check! {
        create("search", false);
        save("search", 1, false, &[("ana", true), ("ben", true)], &[]);
        clear_override("search", "ana");
        set_override("search", "ana", true);
        set_override("search", "ben", true);
        revert("search", 2) => 1;
        is_on("search", "ana") => true;
        is_on("search", "ben") => false;
    }
}

#[test]
fn part_4_reverts_only_what_a_merge_changed() {
    require_part(4);
    check! {
        create("search", false);
        set_override("search", "ana", true);
        set_override("search", "eve", true);
        save("search", 1, false, &[("ana", true), ("ben", true)], &[]);
        revert("search", 4) => 1;
        is_on("search", "ana") => true;
        is_on("search", "eve") => true;
    }
}

#[test]
fn part_4_revert_is_an_ordinary_change() {
    require_part(4);
    check! {
        create("search", false);
        set_default("search", true);
        revert("search", 2) => 1;
        decided_by("search", "ana") => Some(3);
        revert("search", 2) => 0;
        version("search") => Some(3);
        revert("search", 3) => 1;
        is_on("search", "ana") => true;
        save("search", 3, false, &[("ben", false)], &[]) => true;
        is_on("search", "ana") => true;
    }
}

#[test]
fn part_4_ignores_versions_that_cannot_be_reverted() {
    require_part(4);
    check! {
        revert("search", 2) => 0;
        create("search", true);
        set_override("search", "ana", false);
        revert("search", 0) => 0;
        revert("search", 1) => 0;
        revert("search", 3) => 0;
        version("search") => Some(2);
    }
}

#[test]
fn part_4_rule_can_decide_through_an_included_segment() {
    require_part(4);
    check! {
        create("search", false);
        set_rules("search", &[("beta", true)]);
        include("beta", "staff");
        add_member("staff", "ana");
        decided_by("search", "ana") => Some(2);
        remove_member("staff", "ana");
        decided_by("search", "ana") => Some(1);
    }
}

#[test]
fn part_4_matches_the_model_on_random_calls() {
    compare_with_model(4);
}

fn compare_with_model(part: usize) {
    require_part(part);
    seeded::cases(400, |rng| {
        let (mut subject, mut model) = (Flags::new(), Model::default());
        let mut calls = Vec::new();
        macro_rules! both {
            ($method:ident($($arg:expr),*)) => {{
                let args: &[String] = &[$(format!("{:?}", $arg)),*];
                calls.push(format!("{}({})", stringify!($method), args.join(", ")));
                same(&calls, &model.$method($($arg),*), &subject.$method($($arg),*));
            }};
        }
        both!(create("search", false));
        for _ in 0..=rng.size() / 2 {
            let flag = if rng.chance(0.8) { "search" } else { "chat" };
            let user = *rng.pick(&["ana", "ben"]);
            let (segment, other) = (*rng.pick(&["a", "b", "c"]), *rng.pick(&["a", "b", "c"]));
            let (on, version) = (rng.chance(0.5), rng.range(1..=6));
            let mut rules = vec![(segment, on), (other, !on)];
            rules.truncate(rng.range(0..=2));
            let mut overrides = vec![(user, rng.chance(0.5)), ("eve", on)];
            overrides.truncate(rng.range(0..=2));
            match rng.below([7, 12, 15, 18][part - 1]) {
                0 => both!(create(flag, on)),
                1 => both!(set_default(flag, on)),
                2 => both!(set_override(flag, user, on)),
                3 => both!(clear_override(flag, user)),
                4..=6 => both!(is_on(flag, user)),
                7 => both!(set_rules(flag, &rules)),
                8..=9 => both!(add_member(segment, user)),
                10 => both!(remove_member(segment, user)),
                11 => both!(include(segment, other)),
                12 => both!(version(flag)),
                13..=14 => both!(save(flag, version, on, &overrides, &rules)),
                15 => both!(decided_by(flag, user)),
                _ => both!(revert(flag, version)),
            }
        }
    });
}

// The model solves all four parts, so don't read it until you have finished.

type Name = &'static str;
/// Every setting is a list of pairs. The default or an override has at most one.
type Pairs = Vec<(Name, bool)>;
/// The default, the rules, and then the overrides of `USERS`.
type Snapshot = [Pairs; 5];

const USERS: [Name; 3] = ["ana", "ben", "eve"];

fn slot(user: Name) -> usize {
    2 + USERS.iter().position(|it| *it == user).unwrap()
}

/// Keeps a snapshot of each version.
#[derive(Default)]
struct Model {
    flags: BTreeMap<Name, Vec<Snapshot>>,
    members: BTreeSet<(Name, Name)>,
    includes: BTreeSet<(Name, Name)>,
}

impl Model {
    fn create(&mut self, flag: Name, default: bool) -> bool {
        let is_new = !self.flags.contains_key(flag);
        let first = [vec![("", default)], vec![], vec![], vec![], vec![]];
        self.flags.entry(flag).or_insert(vec![first]);
        is_new
    }

    fn update(&mut self, flag: Name, changes: Vec<(usize, Pairs)>) -> bool {
        let Some(versions) = self.flags.get_mut(flag) else {
            return false;
        };
        let mut next = versions[versions.len() - 1].clone();
        for (i, value) in changes {
            next[i] = value;
        }
        versions.push(next);
        versions.dedup();
        true
    }

    fn set_default(&mut self, flag: Name, on: bool) -> bool {
        self.update(flag, vec![(0, vec![("", on)])])
    }

    fn set_override(&mut self, flag: Name, user: Name, on: bool) -> bool {
        self.update(flag, vec![(slot(user), vec![("", on)])])
    }

    fn clear_override(&mut self, flag: Name, user: Name) -> bool {
        self.update(flag, vec![(slot(user), vec![])])
    }

    fn set_rules(&mut self, flag: Name, rules: &[(Name, bool)]) -> bool {
        self.update(flag, vec![(1, rules.to_vec())])
    }

    fn add_member(&mut self, segment: Name, user: Name) {
        self.members.insert((segment, user));
    }

    fn remove_member(&mut self, segment: Name, user: Name) {
        self.members.remove(&(segment, user));
    }

    fn reaches(&self, from: Name, to: Name) -> bool {
        let mut edges = self.includes.iter();
        from == to || edges.any(|&(a, b)| a == from && self.reaches(b, to))
    }

    fn include(&mut self, segment: Name, other: Name) -> bool {
        let valid = !self.reaches(other, segment);
        self.includes.extend(valid.then_some((segment, other)));
        valid
    }

    fn decide(&self, flag: Name, user: Name) -> Option<(usize, bool)> {
        let now = self.flags.get(flag)?.last()?;
        let has_user = |segment| {
            self.members
                .iter()
                .any(|it| it.1 == user && self.reaches(segment, it.0))
        };
        [slot(user), 1, 0].into_iter().find_map(|i| {
            let pair = now[i].iter().find(|pair| i != 1 || has_user(pair.0))?;
            Some((i, pair.1))
        })
    }

    fn is_on(&self, flag: Name, user: Name) -> bool {
        self.decide(flag, user).is_some_and(|(_, on)| on)
    }

    fn version(&self, flag: Name) -> Option<usize> {
        self.flags.get(flag).map(Vec::len)
    }

    fn save(
        &mut self,
        flag: Name,
        base: u64,
        default: bool,
        overrides: &[(Name, bool)],
        rules: &[(Name, bool)],
    ) -> bool {
        let versions = self.flags.get(flag).cloned().unwrap_or_default();
        let (Some(old), Some(now)) = (versions.get(base as usize - 1), versions.last()) else {
            return false;
        };
        let mut form = [vec![("", default)], rules.to_vec(), vec![], vec![], vec![]];
        for &(user, on) in overrides {
            form[slot(user)].push(("", on));
        }
        let edits: Vec<_> = (0..).zip(form).filter(|(i, new)| *new != old[*i]).collect();
        let merges = |(i, new): &(usize, Pairs)| now[*i] == old[*i] || now[*i] == *new;
        edits.iter().all(merges) && self.update(flag, edits)
    }

    fn last_change(&self, flag: Name, i: usize) -> u64 {
        let mut steps = self.flags[flag].windows(2);
        let last = steps.rposition(|pair| pair[0][i] != pair[1][i]);
        last.map_or(1, |at| at as u64 + 2)
    }

    fn decided_by(&self, flag: Name, user: Name) -> Option<u64> {
        Some(self.last_change(flag, self.decide(flag, user)?.0))
    }

    fn revert(&mut self, flag: Name, version: u64) -> usize {
        if version == 1 || !self.flags.contains_key(flag) {
            return 0;
        }
        let slots = (0..5).filter(|&i| self.last_change(flag, i) == version);
        let restore = |i: usize| (i, self.flags[flag][version as usize - 2][i].clone());
        let changes: Vec<_> = slots.map(restore).collect();
        self.update(flag, changes.clone());
        changes.len()
    }
}

/// Lets the tests compile before you have written the later parts. A type's own methods take
/// priority over a trait's.
#[allow(dead_code)]
trait LaterParts {
    fn set_rules(&mut self, _: &str, _: &[(&str, bool)]) -> bool {
        todo!("step 2: add the method `set_rules`")
    }

    fn add_member(&mut self, _: &str, _: &str) {
        todo!("step 2: add the method `add_member`")
    }

    fn remove_member(&mut self, _: &str, _: &str) {
        todo!("step 2: add the method `remove_member`")
    }

    fn include(&mut self, _: &str, _: &str) -> bool {
        todo!("step 2: add the method `include`")
    }

    fn version(&mut self, _: &str) -> Option<u64> {
        todo!("step 3: add the method `version`")
    }

    fn save(&mut self, _: &str, _: u64, _: bool, _: &[(&str, bool)], _: &[(&str, bool)]) -> bool {
        todo!("step 3: add the method `save`")
    }

    fn decided_by(&mut self, _: &str, _: &str) -> Option<u64> {
        todo!("step 4: add the method `decided_by`")
    }

    fn revert(&mut self, _: &str, _: u64) -> usize {
        todo!("step 4: add the method `revert`")
    }
}

impl LaterParts for Flags {}
