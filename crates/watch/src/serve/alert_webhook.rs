//! Prints the alerts that Alertmanager sends to its webhook.

use std::io;

use backlings_ui::{Style, Tone, output, sanitize};
use serde_json::Value;

use super::http;

/// Receives alerts until the process exits, and returns the webhook's port.
pub(super) fn start(style: Style) -> io::Result<u16> {
    http::spawn(http::listen(None)?, move |request, client| {
        let notification: Value = serde_json::from_slice(&request.body)?;
        // The session ends by itself if nobody reads the output.
        let _ = output::text(&describe(&notification, &style));
        http::respond(client, "200 OK", "", b"")
    })
}

/// Formats a notification as one block of the server's log, next to the name of its receiver.
fn describe(notification: &Value, style: &Style) -> String {
    let receiver = text(&notification["receiver"], style);
    let alerts = notification["alerts"].as_array().into_iter().flatten();
    let block: String = alerts
        .flat_map(|alert| alert_lines(alert, style))
        .map(|line| format!("{receiver:10} | {line}\n"))
        .collect();
    format!("\n{block}\n")
}

fn alert_lines(alert: &Value, style: &Style) -> Vec<String> {
    let is_resolved = alert["status"] == "resolved";
    let name = text(&alert["labels"]["alertname"], style);
    let title = if is_resolved {
        style.strong(Tone::Good, format!("RESOLVED {name}"))
    } else {
        style.strong(Tone::Bad, format!("FIRING {name}"))
    };

    let labels = fields(&alert["labels"], "=", style).join(" ");
    let mut lines = vec![format!("{title} {labels}")];
    // A resolved alert still has the annotations of the time when it was firing.
    if !is_resolved {
        lines.extend(fields(&alert["annotations"], ": ", style));
    }
    lines
}

/// Renders each field of an object, except the alert's name.
fn fields(object: &Value, separator: &str, style: &Style) -> Vec<String> {
    object
        .as_object()
        .into_iter()
        .flatten()
        .filter(|(name, _)| *name != "alertname")
        .map(|(name, value)| sanitize::one_line(name, style) + separator + &text(value, style))
        .collect()
}

fn text(value: &Value, style: &Style) -> String {
    sanitize::one_line(value.as_str().unwrap_or_default(), style)
}
