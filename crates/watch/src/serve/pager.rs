//! Prints the alerts that Alertmanager sends to its webhook.

use std::io;

use backlings_ui::{Style, Tone, output, sanitize};
use serde_json::Value;

use super::http;

/// Receives alerts until the process exits, and returns the webhook's port.
pub(super) fn start(style: Style) -> io::Result<u16> {
    http::spawn(http::listen(None)?, move |request, client| {
        let notification: Value = serde_json::from_slice(&request.body)?;
        for alert in notification["alerts"].as_array().into_iter().flatten() {
            // The session ends by itself if nobody reads the output.
            let _ = output::text(&describe(alert, &style));
        }
        http::respond(client, "200 OK", "", b"")
    })
}

fn describe(alert: &Value, style: &Style) -> String {
    let text = |value: &Value| sanitize::one_line(value.as_str().unwrap_or_default(), style);
    let fields = |key: &str, separator: &str| {
        let fields = alert[key].as_object().into_iter().flatten();
        let fields = fields.filter(|(name, _)| *name != "alertname");
        Vec::from_iter(
            fields.map(|(name, value)| sanitize::one_line(name, style) + separator + &text(value)),
        )
    };
    // A resolved alert still has the annotations of the time when it was firing.
    let (tone, state, annotations) = if alert["status"] == "resolved" {
        (Tone::Good, "RESOLVED", Vec::new())
    } else {
        (Tone::Bad, "FIRING", fields("annotations", ": "))
    };
    let title = format!("{state} {}", text(&alert["labels"]["alertname"]));
    let title = format!(
        "{} {}",
        style.strong(tone, title),
        fields("labels", "=").join(" ")
    );
    let lines = [title].into_iter().chain(annotations);
    let lines = lines.map(|line| format!("{:10} | {line}\n", "pager"));
    format!("\n{}\n", String::from_iter(lines))
}
