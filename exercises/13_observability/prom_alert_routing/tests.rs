//! Checks `alertmanager.yml` with amtool and the real Alertmanager, and runs `maintenance.sh` on it.

use bash_runner::{Run, Shell};
use prometheus_lab::{
    Alert, Alertmanager, AlertmanagerConfig, HOUR, MINUTE, Timing, format_duration, mismatch,
};
use serde_json::Value;

const SHOP_PAGE: &str = "ServiceDown job=shop severity=page";
const PAYMENTS_PAGE: &str = "ManyErrors job=payments severity=page";
const SHOP_TICKET: &str = "InstanceDown job=shop instance=shop-1:8080 severity=ticket";
const PAYMENTS_TICKET: &str = "InstanceDown job=payments instance=payments:8080 severity=ticket";
const PAGE_WITHOUT_JOB: &str = "SiteUnreachable severity=page";
const TICKET_WITHOUT_JOB: &str = "CertificateExpiring severity=ticket";

/// The instance under maintenance. In a regular expression, its dot would match any character.
const INSTANCE: &str = "shop-1.eu:8080";

#[test]
fn a_page_goes_to_its_teams_pager_and_to_tickets() {
    expect_receivers(SHOP_PAGE, &["shop-pager", "tickets"]);
    expect_receivers(PAYMENTS_PAGE, &["payments-pager", "tickets"]);
    expect_receivers(
        "QueueFull job=payments-export severity=page",
        &["shop-pager", "tickets"],
    );
    expect_receivers(PAGE_WITHOUT_JOB, &["shop-pager", "tickets"]);
}

#[test]
fn other_alerts_only_go_to_tickets() {
    for alert in [
        SHOP_TICKET,
        PAYMENTS_TICKET,
        "ServiceDown job=payments severity=info",
        "Deployed job=shop",
    ] {
        expect_receivers(alert, &["tickets"]);
    }
}

#[test]
fn each_receiver_calls_its_webhook() {
    let config = routing().without_inhibition();
    let alertmanager = firing(&config, &[SHOP_PAGE, PAYMENTS_PAGE]);
    for (alert, receiver, url) in [
        (SHOP_PAGE, "shop-pager", "http://pager:8080/shop"),
        (
            PAYMENTS_PAGE,
            "payments-pager",
            "http://pager:8080/payments",
        ),
        (SHOP_PAGE, "tickets", "http://tickets:8080/alerts"),
    ] {
        let webhooks = config.webhooks(receiver);
        assert!(
            webhooks == [url],
            "{}",
            mismatch(
                &format!("the receiver {receiver} has the wrong webhooks"),
                format!("[{url:?}]"),
                format!("{webhooks:?}")
            )
        );
        alertmanager.expect_delivery(&Alert::new(alert), url);
    }
}

#[test]
fn a_jobs_pages_arrive_in_one_notification() {
    let alerts = [
        SHOP_PAGE,
        "ManyErrors job=shop severity=page",
        "DiskFull job=shop instance=shop-1:8080 severity=page",
        "ServiceDown job=search severity=page",
        PAYMENTS_PAGE,
        "DiskFull job=payments instance=payments:8080 severity=page",
    ];
    expect_groups(
        &alerts,
        &[
            "payments-pager gets 2 for payments",
            "shop-pager gets 1 for search",
            "shop-pager gets 3 for shop",
            "tickets gets 1 for search",
            "tickets gets 2 for payments",
            "tickets gets 3 for shop",
        ],
    );
}

#[test]
fn a_jobs_other_alerts_arrive_in_one_notification() {
    let alerts = [
        SHOP_TICKET,
        "InstanceDown job=shop instance=shop-2:8080 severity=ticket",
        "Deployed job=shop",
        "InstanceDown job=search instance=search-1:8080 severity=ticket",
        PAYMENTS_PAGE,
        "Deployed job=payments",
    ];
    expect_groups(
        &alerts,
        &[
            "payments-pager gets 1 for payments",
            "tickets gets 1 for search",
            "tickets gets 2 for payments",
            "tickets gets 3 for shop",
        ],
    );
}

#[test]
fn each_receiver_has_its_durations() {
    let config = grouping();
    let for_pagers = Timing {
        group_wait: 30,
        group_interval: MINUTE,
        repeat_interval: HOUR,
    };
    let for_tickets = Timing {
        group_wait: 2 * MINUTE,
        group_interval: 10 * MINUTE,
        repeat_interval: 24 * HOUR,
    };

    for alert in [SHOP_PAGE, PAYMENTS_PAGE, SHOP_TICKET, "Deployed"].map(Alert::new) {
        for (receiver, actual) in config.timings(&alert) {
            let expected = match receiver.as_str() {
                "tickets" => for_tickets,
                _ => for_pagers,
            };
            assert!(
                actual == expected,
                "{}",
                mismatch(
                    &format!("the route of {alert} to {receiver} has the wrong durations"),
                    describe(expected),
                    describe(actual)
                )
            );
        }
    }
}

#[test]
fn a_page_inhibits_its_jobs_tickets() {
    let tickets = [
        SHOP_TICKET,
        "SlowResponses job=shop severity=ticket",
        PAYMENTS_TICKET,
        "DiskFilling job=search severity=ticket",
    ];
    let alertmanager = firing(&inhibition(), &tickets);
    let pages = [
        SHOP_PAGE,
        PAYMENTS_PAGE,
        "DiskFull job=search instance=search-1:8080 severity=page",
    ];
    alertmanager.post(&pages.map(Alert::new));

    let inhibitions = alertmanager.inhibitions();
    for ticket in tickets.map(Alert::new) {
        assert!(
            inhibitions.contains_key(&ticket),
            "a ticket isn't inhibited, although its job has a page firing\n  ticket: {ticket}"
        );
    }
}

#[test]
fn a_page_inhibits_nothing_else() {
    let alerts = [
        SHOP_PAGE,
        "Deployed job=shop",
        "CacheCold job=shop severity=info",
        PAYMENTS_TICKET,
        "SlowResponses job=payments severity=ticket",
        "Deployed job=payments",
    ];
    let alertmanager = firing(&inhibition(), &alerts);
    expect_no_inhibition(&alertmanager);

    alertmanager.post(&[Alert::new("ManyErrors job=shop severity=page")]);
    expect_no_inhibition(&alertmanager);
}

#[test]
fn alerts_without_a_job_are_unrelated() {
    let alerts = [PAGE_WITHOUT_JOB, TICKET_WITHOUT_JOB];
    expect_no_inhibition(&firing(&inhibition(), &alerts));
}

#[test]
fn maintenance_silences_its_instance_for_30_minutes() {
    let maintenance = Maintenance::new();
    let run = maintenance.run("0");

    let alerts: Value =
        serde_json::from_str(&maintenance.shell.read("silenced.json")).unwrap_or_default();
    let alerts = alerts.as_array().into_iter().flatten().map(|alert| {
        let label = |name| alert["labels"][name].as_str().unwrap_or("no instance");
        format!("{} of {}", label("alertname"), label("instance"))
    });
    let mut silenced = Vec::from_iter(alerts);
    silenced.sort();
    run.expect(
        "silenced the wrong alerts while the command ran",
        format!("DiskFull of {INSTANCE}\nInstanceDown of {INSTANCE}"),
        silenced.join("\n"),
    );

    let ends_within = |minutes| !maintenance.shell.read(minutes).trim().is_empty();
    run.require(
        ends_within("30m") && !ends_within("25m"),
        "didn't have a silence of 30 minutes while the command ran",
    );
}

#[test]
fn maintenance_expires_only_its_own_silence() {
    for status in [0, 3] {
        let maintenance = Maintenance::new();
        let alertmanager = &maintenance.alertmanager;
        let matcher = format!("instance={INSTANCE}");
        let theirs = alertmanager.run_amtool(&["silence", "add", &matcher, "-c", "Bad disk"]);

        let run = maintenance.run(&status.to_string());
        let remaining = alertmanager.run_amtool(&["silence", "query", "--quiet"]);
        run.require(
            remaining.contains(&theirs),
            "expired a colleague's silence for the same instance",
        );
        run.require(remaining == theirs, "left its silence behind");
        run.exits_with(status);
    }
}

#[test]
fn maintenance_does_not_start_without_a_silence() {
    let mut shell = Shell::new("maintenance.sh");
    Alertmanager::install_failing_amtool(&mut shell);
    shell.program("upgrade", "echo yes > upgraded");
    shell.describe("Alertmanager is unavailable.");

    let run = shell.run(&[INSTANCE, "upgrade"]);
    run.require(!shell.path("upgraded").exists(), "ran the command");
    run.fails();
}

#[test]
#[ignore]
fn serve_until_stopped() {
    prometheus_lab::serve(
        "You're on call for the shop and for payments. Open these pages in a browser:",
        &[],
        &[],
        &[
            "lab amtool config routes test job=payments severity=page",
            "lab curl -X PUT chaos/outages/payments",
            "lab amtool alert query --active --inhibited --silenced",
            "lab curl -X DELETE chaos/outages/payments",
        ],
    );
}

fn routing() -> AlertmanagerConfig {
    let config = AlertmanagerConfig::read();
    if config.json()["route"]["routes"].is_null() {
        todo!("step 1: add the other receivers, and route the alerts");
    }
    config
}

fn grouping() -> AlertmanagerConfig {
    let config = AlertmanagerConfig::read();
    if !config.json()["route"].to_string().contains("\"group_") {
        todo!("step 2: group the alerts, and set the durations");
    }
    config
}

fn inhibition() -> AlertmanagerConfig {
    let config = AlertmanagerConfig::read();
    if config.json()["inhibit_rules"].is_null() {
        todo!("step 3: inhibit a job's tickets while it has a page");
    }
    config
}

fn firing(config: &AlertmanagerConfig, alerts: &[&str]) -> Alertmanager {
    let alertmanager = Alertmanager::start(config);
    alertmanager.post(&Vec::from_iter(alerts.iter().copied().map(Alert::new)));
    alertmanager
}

fn expect_receivers(alert: &str, expected: &[&str]) {
    let alert = Alert::new(alert);
    let actual = routing().receivers(&alert);
    assert!(
        actual == expected,
        "{}",
        mismatch(
            &format!("`amtool config routes test` sends {alert} to the wrong receivers"),
            expected.join(", "),
            actual.join(", ")
        )
    );
}

fn expect_groups(alerts: &[&str], expected: &[&str]) {
    let notifications = firing(&grouping().without_inhibition(), alerts).notifications();
    let mut actual = Vec::from_iter(notifications.iter().map(|notification| {
        let mut jobs = Vec::from_iter(notification.alerts.iter().map(|alert| alert.label("job")));
        jobs.sort_unstable();
        jobs.dedup();
        let count = notification.alerts.len();
        format!(
            "{} gets {count} for {}",
            notification.receiver,
            jobs.join(" and ")
        )
    }));
    actual.sort();
    assert!(
        actual == expected,
        "{}",
        mismatch(
            &format!(
                "{} alerts fire for three jobs. Each line is a notification, with its number of alerts.",
                alerts.len()
            ),
            expected.join("\n          "),
            actual.join("\n          ")
        )
    );
}

fn expect_no_inhibition(alertmanager: &Alertmanager) {
    if let Some((target, source)) = alertmanager.inhibitions().first_key_value() {
        panic!("an alert shouldn't be inhibited, but is\n  source: {source}\n  target: {target}");
    }
}

fn describe(timing: Timing) -> String {
    format!(
        "group_wait: {}, group_interval: {}, repeat_interval: {}",
        format_duration(timing.group_wait),
        format_duration(timing.group_interval),
        format_duration(timing.repeat_interval)
    )
}

/// The script, and an Alertmanager that doesn't depend on `alertmanager.yml`.
struct Maintenance {
    shell: Shell,
    alertmanager: Alertmanager,
}

impl Maintenance {
    /// Records its arguments and the silences, and exits with its last argument.
    const UPGRADE: &str = r#"
        printf '[%s]' "$@" >> arguments
        amtool alert query --silenced --output=json > silenced.json
        amtool silence query --quiet --within=30m > 30m
        amtool silence query --quiet --within=25m > 25m
        exit "$2""#;

    fn new() -> Self {
        let mut shell = Shell::new("maintenance.sh");
        let alerts = [
            &format!("InstanceDown job=shop instance={INSTANCE} severity=ticket"),
            &format!("DiskFull job=node instance={INSTANCE} severity=page"),
            "InstanceDown job=shop instance=shop-1-eu:8080 severity=ticket",
            "InstanceDown job=shop instance=shop-2.eu:8080 severity=ticket",
            SHOP_PAGE,
        ];
        let alertmanager = firing(&AlertmanagerConfig::empty(), &alerts);

        alertmanager.install_amtool(&mut shell);
        shell.program("upgrade", Self::UPGRADE);
        Self {
            shell,
            alertmanager,
        }
    }

    /// Runs the script with a command that exits with `status`.
    fn run(&self, status: &str) -> Run<'_> {
        let run = self.shell.run(&[INSTANCE, "upgrade", "version 2", status]);
        run.require(
            self.shell.path("arguments").exists(),
            "didn't run the command",
        );
        run.expect(
            "passed the wrong arguments to the command",
            format!("[version 2][{status}]"),
            self.shell.read("arguments"),
        );
        run
    }
}
