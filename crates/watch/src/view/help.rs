//! Renders the help screen from the tables of key bindings.

use backlings_base::text;
use backlings_ui::{Style, Tone};

use crate::keybindings::{MAIN, OTHERS, name};

pub(super) fn lines(width: usize, style: &Style) -> Vec<String> {
    const KEYS_WIDTH: usize = 16;
    const OWN_INPUT: &str = "In a code exercise, add a `main` function (Rust, Go) or an \
        `if __name__ == \"__main__\":` block (Python). It runs after the tests on every save.";

    let describe_keys = |keys: &str, help: &str| {
        let keys = style.paint(Tone::Info, text::pad(keys, KEYS_WIDTH));
        let indent = format!("  {:KEYS_WIDTH$} ", "");
        text::wrap(help, width, &format!("  {keys} "), &indent)
    };

    let mut lines = Vec::new();
    for (title, bindings) in MAIN {
        lines.push(style.paint(Tone::Strong, title));
        for binding in *bindings {
            let names: Vec<String> = binding.keys.iter().map(|&key| name(key)).collect();
            lines.extend(describe_keys(&names.join(" "), binding.help));
        }
        lines.push(String::new());
    }

    lines.push(style.paint(Tone::Strong, "Trying your own input"));
    lines.extend(text::wrap(OWN_INPUT, width, "  ", "  "));
    lines.push(String::new());

    for (title, entries) in OTHERS {
        lines.push(style.paint(Tone::Strong, title));
        for (keys, help) in *entries {
            lines.extend(describe_keys(keys, help));
        }
        lines.push(String::new());
    }

    // No blank line follows the last group.
    lines.pop();
    lines
}
