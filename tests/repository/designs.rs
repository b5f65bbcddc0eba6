//! Checks that each design exercise accepts the usual designs, and that it needs a decision and not
//! just other counts.

#[path = "../../exercises/06_system_design_problems/design_instagram/workload.rs"]
mod instagram;
#[path = "../../exercises/18_cloud_aws/design_multi_region/workload.rs"]
mod multi_region;
#[path = "../../exercises/06_system_design_problems/design_netflix/workload.rs"]
mod netflix;
#[path = "../../exercises/06_system_design_problems/design_twitter_feed/workload.rs"]
mod twitter_feed;
#[path = "../../exercises/06_system_design_problems/design_uber/workload.rs"]
mod uber;
#[path = "../../exercises/05_system_design_fundamentals/design_url_shortener/workload.rs"]
mod url_shortener;

use backlings_capacity::{Category, Data, Finding, Scope, Workload};
use backlings_course::{Course, Exercise};

use super::root;

struct Design {
    exercise: Exercise,
    part_2: Workload,
    part_3: Workload,
}

fn designs(course: &Course) -> [Design; 6] {
    let design = |name, part_2, part_3| Design {
        exercise: course.exercise(name).unwrap().clone(),
        part_2,
        part_3,
    };
    [
        design(
            "design_url_shortener",
            url_shortener::part_2(),
            url_shortener::part_3(),
        ),
        design(
            "design_twitter_feed",
            twitter_feed::part_2(),
            twitter_feed::part_3(),
        ),
        design("design_instagram", instagram::part_2(), instagram::part_3()),
        design("design_uber", uber::part_2(), uber::part_3()),
        design("design_netflix", netflix::part_2(), netflix::part_3()),
        design(
            "design_multi_region",
            multi_region::part_2(),
            multi_region::part_3(),
        ),
    ]
}

impl Design {
    fn solution(&self, course: &Course) -> String {
        course.solution(&self.exercise).unwrap()[0].text().into()
    }

    fn solution_of_part_2(&self, course: &Course) -> String {
        let partial = course
            .wrong_answer(&self.exercise, "up_to_part_2")
            .unwrap()
            .unwrap();
        let files = partial.apply(&course.solution(&self.exercise).unwrap());
        files.unwrap()[0].text().into()
    }

    /// Returns the sheet that the afterword shows.
    fn alternative(&self) -> String {
        let dir = self.exercise.dir().replacen("exercises", "solutions", 1);
        let afterword = std::fs::read_to_string(root().join(dir).join("after.md")).unwrap();
        let (_, rest) = afterword.split_once("```ini").unwrap();
        rest.split_once("```").unwrap().0.into()
    }
}

fn findings(workload: &Workload, sheet: &str) -> Vec<Finding> {
    workload.check(sheet, Scope::Architecture).findings
}

/// Returns the design that needs no thought: a balancer, a service and a database, with a cache for
/// volatile data, and two CDNs and a blob store for media. It can also queue every write that may wait.
fn template(workload: &Workload, has_queue: bool) -> String {
    let mut flows = String::new();
    for flow in &workload.flows {
        let source = flow.reads.as_ref().unwrap_or(&flow.name);
        let write = workload.flows.iter().find(|it| it.name == *source).unwrap();
        let is_read = flow.reads.is_some();

        let start = if flow.internal { "api" } else { "lb -> api" };
        let is_queued = has_queue && !is_read && !flow.synchronous;
        let queue = if is_queued { "-> queue -> workers" } else { "" };
        let store = if write.volatile { "memory" } else { "db" };
        let path = match write.data {
            Data::Files if is_read => "edge -> shield -> media".into(),
            Data::Files if flow.needs_service => "api -> media".into(),
            Data::Files => "media".into(),
            Data::Events | Data::Records => format!("{start} {queue} -> {store}"),
        };
        flows += &format!("{} = {path}\n", flow.name);
    }

    let components = [
        ("lb", "balancer"),
        ("api", "service"),
        ("queue", "queue"),
        ("workers", "service"),
        ("memory", "cache"),
        ("db", "database"),
        ("edge", "cdn hit=95%"),
        ("shield", "cdn hit=95%"),
        ("media", "blob"),
    ];
    let used = components.iter().filter(|(name, _)| flows.contains(name));
    let components = String::from_iter(used.map(|(name, kind)| format!("{name} = {kind}\n")));
    format!("[components]\n{components}[flows]\n{flows}")
}

/// Returns whether any numbers of shards and replicas make a sheet pass.
///
/// More machines in one component never hurt another, unless it batches. It is therefore enough to try
/// every size of each component while the others are huge, and to add up the smallest that work.
fn passes_at_some_counts(workload: &Workload, sheet: &str) -> bool {
    let budget = workload.machines;
    let lines: Vec<&str> = sheet.lines().filter(|it| !it.starts_with('#')).collect();
    assert!(lines.iter().all(|it| !it.contains("batch=")));

    let works = |resized: usize, counts: (u32, u32)| {
        let resize = |(index, line): (usize, &&str)| {
            let counts = if index == resized {
                counts
            } else {
                (budget, budget)
            };
            with_counts(line, counts).unwrap_or(line.to_string()) + "\n"
        };
        let sheet = String::from_iter(lines.iter().enumerate().map(resize));
        let findings = findings(workload, &sheet);
        findings.iter().all(|it| it.category == Category::Budget)
    };

    let mut machines_left = budget;
    let mut database_machines = 0;
    for (index, line) in lines.iter().enumerate() {
        let Some(smallest) = with_counts(line, (1, 1)) else {
            continue;
        };

        let works_with = |machines: &u32| {
            let most_shards = if smallest.contains("shards=") {
                *machines
            } else {
                1
            };
            let shards = (1..=most_shards).filter(|shards| machines.is_multiple_of(*shards));
            shards
                .into_iter()
                .any(|shards| works(index, (shards, machines / shards)))
        };
        let Some(machines) = (1..=machines_left).find(works_with) else {
            return false;
        };
        machines_left -= machines;
        if line.contains("= database") {
            database_machines += machines;
        }
    }
    database_machines <= workload.database_machines.unwrap_or(budget)
}

/// Replaces the shards and replicas in a line, if it defines a component that has machines.
fn with_counts(line: &str, (shards, replicas): (u32, u32)) -> Option<String> {
    let (name, definition) = line.split_once(" = ")?;
    let kind = definition.split(' ').next()?;
    let hit = definition
        .split(' ')
        .find(|it| it.starts_with("hit="))
        .unwrap_or("");
    match kind {
        "balancer" | "service" => Some(format!("{name} = {kind} replicas={}", shards * replicas)),
        "cache" | "database" | "queue" => Some(format!(
            "{name} = {kind} shards={shards} replicas={replicas} {hit}"
        )),
        _ => None,
    }
}

#[test]
fn the_template_passes_part_2_but_fails_part_3_at_any_counts() {
    for design in designs(&backlings::official::course().unwrap()) {
        let name = &design.exercise.name;
        let passes =
            |workload, has_queue| passes_at_some_counts(workload, &template(workload, has_queue));

        assert!(passes(&design.part_2, true), "{name}");
        assert!(!passes(&design.part_3, false), "{name}");
        assert!(!passes(&design.part_3, true), "{name}");
    }
}

#[test]
fn the_solution_of_part_2_fails_part_3_at_any_counts() {
    let course = backlings::official::course().unwrap();
    for design in designs(&course) {
        let name = &design.exercise.name;
        let mut sheet = design.solution_of_part_2(&course);
        assert!(findings(&design.part_2, &sheet).is_empty(), "{name}");
        assert!(passes_at_some_counts(&design.part_2, &sheet), "{name}");

        // The shortener's new flow takes the same path as the other redirects.
        if let Some((_, path)) = sheet.split_once("\nredirect =") {
            sheet += &format!("tracked = {path}");
        }
        let findings = findings(&design.part_3, &sheet);
        assert!(
            findings.iter().all(|it| it.category > Category::Path),
            "{findings:?}"
        );
        assert!(!passes_at_some_counts(&design.part_3, &sheet), "{name}");
    }
}

#[test]
fn the_solution_and_the_afterwords_alternative_pass_both_parts() {
    let course = backlings::official::course().unwrap();
    for design in designs(&course) {
        let sheets = [design.solution(&course), design.alternative()];
        for sheet in &sheets {
            for workload in [&design.part_2, &design.part_3] {
                let findings = findings(workload, sheet);
                assert!(findings.is_empty(), "{sheet}\n{findings:?}");
            }
        }

        let hops = sheets.map(|sheet| sheet.matches("->").count());
        assert_ne!(hops[0], hops[1], "the designs only differ in their counts");
    }
}

/// Returns a design's solution after replacing some of its text.
fn variant(course: &Course, design: &Design, replacements: &[(&str, &str)]) -> String {
    let mut sheet = design.solution(course);
    for (from, to) in replacements {
        assert!(sheet.contains(from), "{sheet} has no {from:?}");
        sheet = sheet.replace(from, to);
    }
    sheet
}

#[test]
fn the_usual_additions_fit_in_the_budgets() {
    const CLICKS: &str = "clicks = queue shards=4 replicas=3\ncounters = service replicas=100\n\
        stats = database shards=40 replicas=2\n[estimates]\nclick_qps = 139k\n[flows]";
    const TRACKED: &str = "tracked = client -> lb -> api -> hot_links -> links";
    const KAFKA: &str =
        "updates = kafka shards=13 replicas=3\nconsumers = service replicas=310\n[flows]";
    const RESIZERS: &str = "jobs = queue replicas=3\nresizers = service replicas=2\n[flows]";
    const LICENSES: &str =
        "drm = service replicas=149\nsessions = cache shards=4 replicas=3\n[flows]";

    let course = backlings::official::course().unwrap();
    let [shortener, twitter, instagram, uber, netflix, checkout] = designs(&course);
    let side_effect = format!("{TRACKED} -> clicks -> counters -> stats");
    let own_flow = format!("{TRACKED}\nclick = api -> clicks -> counters -> stats");

    #[rustfmt::skip]
    let variants: [(&Design, &[(&str, &str)]); 9] = [
        (&shortener, &[("[flows]", CLICKS), (TRACKED, &side_effect)]),
        (&shortener, &[("[flows]", CLICKS), (TRACKED, &own_flow)]),
        (&shortener, &[("[flows]", "keys = service replicas=2\n[flows]"), ("api -> links", "api -> keys -> api -> links")]),
        (&twitter, &[("api -> timelines", "api -> timelines -> recent_posts -> posts"), ("shards=24", "shards=26")]),
        (&twitter, &[("fan_out = ", "fan_out = new_posts -> ")]),
        (&instagram, &[("[flows]", RESIZERS), ("client -> photos", "client -> photos -> jobs -> resizers -> photos")]),
        (&uber, &[("[flows]", KAFKA), ("gateways -> ", "gateways -> updates -> consumers -> ")]),
        (&netflix, &[("[flows]", LICENSES), ("playback -> hot_titles -> titles", "playback -> sessions -> hot_titles -> titles -> drm")]),
        (&checkout, &[("cache shards=2", "database shards=7")]),
    ];
    for (design, replacements) in variants {
        let sheet = variant(&course, design, replacements);
        for workload in [&design.part_2, &design.part_3] {
            let findings = findings(workload, &sheet);
            assert!(findings.is_empty(), "{sheet}\n{findings:?}");
        }
    }
}

#[test]
fn the_room_for_consumers_is_no_room_for_locations_on_disk() {
    let course = backlings::official::course().unwrap();
    let [_, _, _, uber, ..] = designs(&course);
    let sheet = uber.solution_of_part_2(&course);
    let on_disk = sheet.replace("geo_index = cache", "geo_index = database");
    assert!(!passes_at_some_counts(&uber.part_2, &on_disk));
}
