use std::collections::HashMap;

use counted::expect;
use opentelemetry::propagation::TextMapPropagator;
use opentelemetry_sdk::propagation::TraceContextPropagator;

use super::{SpanContext, extract, inject, parse_jaeger, parse_traceparent, parse_tracestate};

const TRACE: &str = "4bf92f3577b34da6a3ce929d0e0e4736";
const SPAN: &str = "00f067aa0ba902b7";

fn known(sampled: bool) -> SpanContext {
    SpanContext {
        trace: 0x4bf92f3577b34da6a3ce929d0e0e4736,
        span: 0xf067aa0ba902b7,
        sampled,
    }
}

fn fill(form: &str) -> String {
    form.replace('T', TRACE).replace('S', SPAN)
}

#[track_caller]
fn check_traceparent(form: &str, sampled: Option<bool>) {
    let value = fill(form);
    expect!(
        parse_traceparent(&value),
        sampled.map(known),
        "parse_traceparent({value:?})"
    );
}

#[track_caller]
fn check_jaeger(form: &str, sampled: Option<bool>) {
    let value = fill(form);
    expect!(
        parse_jaeger(&value),
        sampled.map(known),
        "parse_jaeger({value:?})"
    );
}

fn pairs(list: &str) -> Vec<(String, String)> {
    list.split(',')
        .filter_map(|each| each.split_once('='))
        .map(|(k, v)| (k.into(), v.into()))
        .collect()
}

fn members(n: usize) -> String {
    (0..n)
        .map(|i| format!("k{i}=v"))
        .collect::<Vec<_>>()
        .join(",")
}

#[test]
fn the_lowest_bit_means_sampled() {
    for flags in 0..=255 {
        check_traceparent(&format!("00-T-S-{flags:02x}"), Some(flags % 2 == 1));
    }
}

#[test]
fn requires_fixed_width_lowercase_fields() {
    for i in 0..4 {
        let fields = ["01", TRACE, SPAN, "01"];
        for first in ["", "00", "A", "g", "+", " ", "é"] {
            let mut broken = fields.map(String::from);
            broken[i].replace_range(..1, first);
            check_traceparent(&broken.join("-"), None);
        }
    }
    for form in [
        "",
        "00-T-S",
        "00_T_S_01",
        "0éT-S-01",
        "01-T-S-0é",
        " 00-T-S-01",
        "00-T-S-01 ",
        "00-T-S-0B",
        "00_T-S-01",
        "00-T_S-01",
        "00-T-S_01",
        "00--T-S-01",
    ] {
        check_traceparent(form, None);
    }
}

#[test]
fn an_id_of_zero_is_invalid() {
    check_traceparent(&format!("00-{:032}-S-01", 0), None);
    check_traceparent(&format!("00-T-{:016}-01", 0), None);
    check_traceparent(&format!("01-{:032}-S-01-x", 0), None);
    for (trace, span) in [(1, 1), (1 << 127, 1 << 63), (u128::MAX, u64::MAX)] {
        let expected = Some(SpanContext {
            trace,
            span,
            sampled: true,
        });
        let new = format!("00-{trace:032x}-{span:016x}-01");
        expect!(
            parse_traceparent(&new),
            expected,
            "parse_traceparent({new:?})"
        );
        let old = format!("{trace:X}:{span:X}:{span:X}:FF");
        expect!(parse_jaeger(&old), expected, "parse_jaeger({old:?})");
    }
}

#[test]
fn only_later_versions_allow_extra_fields() {
    for form in ["01-T-S-01", "cc-T-S-01-NEW-é", "fe-T-S-01-"] {
        check_traceparent(form, Some(true));
    }
    for form in [
        "ff-T-S-01",
        "ff-T-S-01-x",
        "00-T-S-01-x",
        "00-T-S-01-",
        "cc-T-S-01.x",
    ] {
        check_traceparent(form, None);
    }
}

#[test]
fn jaeger_allows_short_fields() {
    for (form, sampled) in [
        ("T:S:0:1", true),
        ("T:F067AA0BA902B7:S:0B", true),
        ("T:S:0:2", false),
        ("T:S:0:10", false),
        ("T:S:0:a", false),
    ] {
        check_jaeger(form, Some(sampled));
    }
    expect!(
        parse_jaeger("a:b:0:0"),
        Some(SpanContext {
            trace: 10,
            span: 11,
            sampled: false,
        }),
        "parse_jaeger(\"a:b:0:0\")"
    );
    for form in [
        "0:S:0:1",
        "T:00:0:1",
        "0T:S:0:1",
        "T:0S:0:1",
        "T:S:0S:1",
        "T:S:0:001",
        "T:S::1",
        "T:S:x:1",
        "T:S:0:",
        "+a:S:0:1",
        "T:S:1",
        "T:S:0:1:1",
        "T:S:0:1:",
        "T::S:0:1",
        ":S:0:1",
        "T::0:1",
        "00:S:0:1",
        "T:+a:0:1",
        "T:S:+0:1",
        "T:S:0:+1",
        "T:S:0:x1",
        "T:S:0:1 ",
        " a:S:0:1",
        "0xa:S:0:1",
    ] {
        check_jaeger(form, None);
    }
}

#[test]
fn tracestate_is_combined_and_validated_as_a_whole() {
    let full = members(32);
    for (values, expected) in [
        (["b=1 ,\t, ab= X\t", "a=3"], "b=1,ab= X,a=3"),
        (["", " "], ""),
        (["a=1", "B=2"], ""),
        (["a=1,b=2", "a=1"], ""),
        (["a=1,a=2", ""], ""),
        (["a=1\u{a0}", ""], ""),
        ([&full, ","], &full),
        (["a=1\n", ""], ""),
        (["a=1,b", "c=2"], ""),
        (["a=1", "a=1"], ""),
        (["", "\ta=1"], "a=1"),
        ([&full, "x=1"], ""),
    ] {
        expect!(
            parse_tracestate(&values),
            pairs(expected),
            "parse_tracestate({values:?})"
        );
    }
}

#[test]
fn extract_prefers_one_valid_traceparent() {
    let (new, old) = (fill("00-T-S-01"), fill("T:S:0:0"));
    let upper = new.to_uppercase();
    let (new, old, state) = (
        ("TraceParent", &*new),
        ("Uber-Trace-Id", &*old),
        ("TRACESTATE", "a=1"),
    );
    for (headers, expected) in [
        (
            vec![old, state, new, ("tracestate", "b=2")],
            Some((true, "a=1,b=2")),
        ),
        (vec![new, ("tracestate", "?")], Some((true, ""))),
        (vec![new], Some((true, ""))),
        (vec![state, old], Some((false, ""))),
        (vec![old, ("uber-trace-id", "a:b:0:1")], Some((false, ""))),
        (vec![new, state, state], Some((true, ""))),
        (vec![new, state, ("tracestate", "?"), old], Some((true, ""))),
        (
            vec![new, ("tracestate2", "a=1"), ("x-tracestate", "b=1")],
            Some((true, "")),
        ),
        (
            vec![("uber-trace-id2", old.1), ("x-uber-trace-id", old.1)],
            None,
        ),
        (vec![("x-traceparent", new.1)], None),
        (vec![new, new, new], None),
        (vec![("traceparent", ""), new], None),
        (vec![("traceparent", &upper)], None),
        (vec![new, ("tracestate", "a=X")], Some((true, "a=X"))),
        (vec![("traceparent", "?"), state, old], Some((false, ""))),
        (vec![new, new, old], Some((false, ""))),
        (vec![new, ("traceparent", "?")], None),
        (vec![("uber-trace-id", "?"), old], None),
        (vec![state, ("traceparent2", new.1)], None),
    ] {
        expect!(
            extract(&headers),
            expected.map(|(sampled, state)| (known(sampled), pairs(state))),
            "extract({headers:?})"
        );
    }
}

/// Returns the value of a header written by `inject`.
fn header<'a>(headers: &'a [(String, String)], name: &str) -> &'a str {
    let mut names: Vec<&str> = headers.iter().map(|each| &*each.0).collect();
    names.sort_unstable();
    expect!(
        names,
        vec!["traceparent", "tracestate", "uber-trace-id"],
        "the header names returned by inject"
    );
    &headers.iter().find(|each| each.0 == name).unwrap().1
}

/// Elides the middle of a long state.
fn short(state: &str) -> String {
    state.replace(&members(29), "k0=v,...,k28=v")
}

#[test]
fn inject_writes_both_formats_at_full_width() {
    let small = SpanContext {
        trace: 10,
        span: 11,
        sampled: false,
    };
    for context in [small, known(true)] {
        let SpanContext {
            trace,
            span,
            sampled,
        } = context;
        let (got, flags) = (inject(context, &[], ("shop", "9")), u8::from(sampled));
        for (name, expected) in [
            (
                "traceparent",
                format!("00-{trace:032x}-{span:016x}-0{flags}"),
            ),
            (
                "uber-trace-id",
                format!("{trace:032x}:{span:016x}:0:0{flags}"),
            ),
        ] {
            let value = header(&got, name);
            expect!(
                value,
                &*expected,
                "inject's {name} for trace {trace:#x}, span {span:#x}, sampled {sampled}"
            );
        }
    }
}

#[test]
fn own_member_comes_first() {
    let full = format!("shop=9,{}", members(31));
    for (state, expected) in [
        ("", "shop=9"),
        ("a=X,shop=2,shops=3,b=4", "shop=9,a=X,shops=3,b=4"),
        (&members(32), &full),
        (&full, &full),
        (&format!("{},shop=2", members(31)), &full),
        (&members(31), &full),
        ("sho=9,myshop=shop", "shop=9,sho=9,myshop=shop"),
        ("shop=1,c=2,b=3,a=4", "shop=9,c=2,b=3,a=4"),
    ] {
        let got = inject(known(true), &pairs(state), ("shop", "9"));
        let value = short(header(&got, "tracestate"));
        expect!(
            value,
            short(expected),
            "tracestate, when shop=9 is injected into {:?}",
            short(state)
        );
    }
    let got = inject(known(false), &pairs("a= b"), ("me", " X"));
    let value = header(&got, "tracestate");
    expect!(
        value,
        "me= X,a= b",
        "tracestate, when \"me= X\" is injected into \"a= b\", not sampled"
    );
}

#[test]
fn context_round_trips_through_opentelemetry() {
    seeded::cases(50, |rng| {
        let (trace, span) = (
            u128::from(rng.next_u64() | 1) << rng.below(65),
            rng.next_u64() | 1,
        );
        let context = SpanContext {
            trace,
            span,
            sampled: rng.chance(0.5),
        };
        let sent: HashMap<String, String> = inject(context, &pairs("a=1"), ("shop", "9"))
            .into_iter()
            .collect();
        let jaeger = format!("{trace:032x}:{span:016x}:0:0{}", u8::from(context.sampled));
        expect!(
            sent.get("uber-trace-id"),
            Some(&jaeger),
            "inject's uber-trace-id"
        );
        expect!(
            sent.get("traceparent").map(String::len),
            Some(55),
            "the length of inject's traceparent"
        );
        let (peer, mut back) = (TraceContextPropagator::new(), HashMap::new());
        peer.inject_context(&peer.extract(&sent), &mut back);
        let back: Vec<(&str, &str)> = back.iter().map(|(k, v)| (k.as_str(), v.as_str())).collect();
        let got = extract(&back);
        expect!(
            got,
            Some((context, pairs("shop=9,a=1"))),
            "extract, after the headers from inject have passed through OpenTelemetry"
        );
    });
}
