use super::*;

fn page(attributes: &str, drawing: &str) -> String {
    let text = drawing
        .replace('&', "&amp;")
        .replace('<', "&lt;")
        .replace('>', "&gt;");
    let html = format!(
        "<figure{attributes}><pre class=\"diagram\"><code>{text}</code></pre>\
         <figcaption>A caption</figcaption></figure>"
    );
    draw_all(&html, &Path::new(env!("CARGO_MANIFEST_DIR")).join("plots"))
}

fn labels(drawing: &str) -> Vec<String> {
    let html = page("", drawing);
    let texts = html.split("<text ").skip(1);
    texts
        .map(|text| unescape(between(text, ">", "</text>").unwrap()))
        .collect()
}

#[test]
fn punctuation_in_a_label_is_not_drawn() {
    for label in [
        "read-only I/O, 900/s",
        "COPY --from=build /app",
        "a + b - c = 2 ^ n / 4",
        "node->next <-done x >= -1 a == b",
        "[\"o\", 'v'] a[0] (v1) *_x_* a|b ...",
        "<script>&amp;</text>",
    ] {
        assert_eq!(labels(&format!("|  {label}\n+--------------->")), [label]);
    }
}

#[test]
fn lines_and_arrows_leave_only_their_labels() {
    let drawing = "\
[ client ] --yes--> a <==> b ..> c
    |               ^
    v               :
 ┌──────┐           :
 │ disk ├───────────+
 └──────┘";
    assert_eq!(labels(drawing), ["client", "yes", "a", "b", "c", "disk"]);
    let html = page("", drawing);
    assert_eq!(html.matches('Z').count(), 6, "one per arrowhead: {html}");
    for class in ["box", "area", "line thick", "line dashed"] {
        assert!(html.contains(&format!("class=\"{class}\"")), "{class}");
    }
}

#[test]
fn a_diagonal_continues_into_its_arrowhead() {
    let html = page("", "\\\n \\\n  v");
    assert!(html.contains("L22 48M22 48L"), "the line: {html}");
    assert!(html.contains("d=\"M31 70L"), "the tip: {html}");
}

#[test]
fn a_label_keeps_its_row_and_column() {
    assert!(page("", "a\n  b c").contains("<text x=\"22\" y=\"42\" textLength=\"27\">b c<"));
}

#[test]
fn only_a_wide_figure_can_be_zoomed() {
    assert!(!page("", &"-".repeat(50)).contains("zoom"));
    assert!(page("", &"-".repeat(51)).contains("zoom"));
}

#[test]
fn a_huge_drawing_stays_text() {
    assert!(page("", &"-".repeat(MAX_SIZE + 1)).contains("<pre"));
}

#[test]
fn a_plot_replaces_its_text_unless_it_is_unknown() {
    let plot = |name: &str| page(&format!(" data-plot=\"{name}\""), "fallback");
    let known = plot("latency_by_utilization");
    assert!(known.contains("aria-label=\"A caption\"") && !known.contains("fallback"));
    assert!(plot("unknown").contains("fallback"));
    assert!(plot("../plots/latency_by_utilization").contains("fallback"));
}
