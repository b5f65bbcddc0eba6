import thread_scheduler  # This patches `threading`, so it has to come before the answer.

# isort: split
import asyncio
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from itertools import count, product
from queue import Full, Queue

import obs_tracer
from obs_tracer import Span, SpanContext, Tracer, active_span, extract, inject

from practice import Rejected, TestCase, expect

TRACE, SPAN = "4bf92f3577b34da6a3ce929d0e0e4736", "00f067aa0ba902b7"


class Tests(TestCase):
    def test_a_span_is_queued_when_it_ends(self):
        service = Service()
        service.time = 1.5
        with service.span("checkout") as context:
            expect("the context of the first span", context, SpanContext(1001, 1, True))
            expect("the queue while that span is open", service.export(), [])
            service.time = 4.25
        expected = Span("checkout", context, None, 1.5, 4.25, None)
        expect("the queue after a span from 1.5 to 4.25", service.export(), [expected])

    def test_nested_spans_form_a_tree(self):
        service = Service()
        with service.span("a"):
            service.time = 1
            with service.span("b"), service.span("b"):
                service.time = 2
            with service.span("c"):
                service.time = 3
        actual = [
            (it.name, it.context.span_id, it.parent_id, it.start, it.end) for it in service.export()
        ]
        expected = [("b", 3, 2, 1, 2), ("b", 2, 1, 1, 2), ("c", 4, 1, 2, 3), ("a", 1, None, 0, 3)]
        expect(
            "a contains two nested b and then c\n(name, ID, parent, start, end)", actual, expected
        )

    def test_only_a_root_span_starts_a_trace_and_samples(self):
        service, trace_ids = Service(), set()
        for traces, sampled in enumerate([True, False, True], 1):
            service.sampled = sampled
            what = f"trace {traces} has a root span with sampled={sampled} and a child\n"
            with service.span("root") as root:
                service.sampled = not sampled
                with service.span("child") as child:
                    expect(
                        what + "the child", child, SpanContext(root.trace_id, 2 * traces, sampled)
                    )
                    expect(what + "active_span()", active_span(), child)
            trace_ids.add(root.trace_id)
            expect(what + "different trace IDs so far", len(trace_ids), traces)
            expect(what + "calls to sample() so far", service.samples, traces)
            expect(what + "queued spans", len(service.export()), 2 if sampled else 0)
            expect(what + "active_span() after both", active_span(), None)

    def test_an_explicit_parent_overrides_the_active_span(self):
        for sampled in True, False:
            service, remote = Service(not sampled), SpanContext(77, 88, sampled)
            what = f"a span with parent={remote}, inside another span\n"
            with service.span("poll") as outer:
                with service.span("job", parent=remote) as job:
                    expect(what + "its context", job, SpanContext(77, 2, sampled))
                    expect(what + "active_span()", active_span(), job)
                expect(what + "active_span() after it", active_span(), outer)
                expect(what + "queued parents", service.parents(), {"job": 88} if sampled else {})
            expect(what + "calls to sample()", service.samples, 1)

    def test_an_exception_ends_the_span_and_propagates(self):
        errors = {KeyError: "KeyError", asyncio.CancelledError: None, SystemExit: None}
        for kind, sampled, is_full in product(errors, [True, False], [False, True]):
            service = Service(sampled, capacity=1 if is_full else 3)
            what = f"{kind.__name__} leaves two of three nested spans ({sampled=}, {is_full=})"
            with service.span("outer") as outer:
                with (
                    self.assertRaises(kind, msg=what),
                    service.span("middle"),
                    service.span("inner"),
                ):
                    service.time = 2
                    raise kind
                expect(f"{what}\nactive_span()", active_span(), outer)
            expected = [(errors[kind], 2), (errors[kind], 2), (None, 2)][: service.queue.maxsize]
            actual = [(span.error, span.end) for span in service.export()]
            expect(f"{what}\n(error, end) of each span", actual, expected if sampled else [])

    def test_a_handled_exception_is_not_an_error(self):
        service = Service()
        try:
            raise KeyError
        except KeyError:
            with service.span("fallback"), suppress(OSError):
                raise OSError from None
        expect("the error of a span inside `except`", [it.error for it in service.export()], [None])

    def test_a_full_queue_drops_and_counts(self):
        service = Service(capacity=2)
        for exports in range(2):
            for name in "abcde":
                service.sampled = name != "e"
                with service.span(name):
                    pass
            what = (
                f"round {exports + 1}: an empty queue of 2, spans a to d, and an unsampled span\n"
            )
            expect(what + "the queue", [span.name for span in service.export()], ["a", "b"])
            expect(what + "dropped", service.tracer.dropped, 2 + 2 * exports)

    @thread_scheduler.explored(obs_tracer, 1)
    def test_two_threads_race_for_the_last_slot_in_the_queue(self):
        def trace():
            try:
                with service.span("request"):
                    pass
            except Full:
                raise Rejected(f"{what}\nqueue.Full reaches the caller (rule 8)") from None
            except Rejected as error:
                raise Rejected(f"{what}\n{error} (rule 8)") from None

        what = "two threads each end a span, and the queue has room for one"
        for race in thread_scheduler.races():
            service = Service(capacity=1)
            race(trace, trace)
            outcome = len(service.export()), service.tracer.dropped
            expect(f"{what}\n(queued spans, dropped)", outcome, (1, 1))

    def test_each_thread_has_its_own_active_span(self):
        service = Service()
        with ThreadPoolExecutor(1) as worker:
            expect("active_span() on a new thread", worker.submit(active_span).result(), None)
            with service.span("request"):
                actual = worker.submit(active_span).result()
                expect("active_span() while only another thread is in a span", actual, None)

    def test_each_task_has_its_own_active_span(self):
        service = Service()

        async def call(name):
            with service.span(name):
                await asyncio.sleep(0)
                with service.span(f"{name} query"):
                    await asyncio.sleep(0)

        async def checkout():
            with service.span("checkout"):
                await asyncio.gather(call("pay"), call("stock"))
                email = asyncio.create_task(call("email"))
            await email

        asyncio.run(checkout())
        expected = {"checkout": None}
        for name in "pay", "stock", "email":
            expected |= {name: "checkout", f"{name} query": name}
        what = "checkout creates three tasks, each with a span and a nested query\n(span, parent)"
        expect(what, sorted(service.parents().items()), sorted(expected.items()))

    def test_inject_writes_the_active_span(self):
        for trace, flags, old in product(
            [TRACE, "0" * 30 + "ab"], ["01", "00"], [{}, {"traceparent": "old"}]
        ):
            service, before = Service(), {"accept": "*/*", **old}
            service.new_span_id, headers = lambda: int(SPAN, 16), dict(before)
            inject(headers)
            expect("the headers after inject without an active span", headers, before)
            with service.span("pay", SpanContext(int(trace, 16), 5, flags == "01")) as context:
                inject(headers)
            expected = before | {"traceparent": f"00-{trace}-{SPAN}-{flags}"}
            expect(f"inject({before}) in {context}", headers, expected)

    def test_tracers_share_the_active_span(self):
        app, library, headers = Service(), Service(), {}
        library.new_span_id = lambda: 7
        with app.span("checkout"), library.span("GET"):
            inject(headers)
        what = "one tracer starts span 1, and another starts span 7 inside it\n"
        expect(what + "the parent of span 7", [it.parent_id for it in library.export()], [1])
        expected = {"traceparent": f"00-{1001:032x}-{7:016x}-01"}
        expect(what + "the headers after inject in span 7", headers, expected)

    def test_extract_reads_the_ids_and_the_sampled_bit(self):
        for flags, trace in product(range(256), [TRACE, "0" * 31 + "1"]):
            sent = {"accept": "*/*", "traceparent": f"00-{trace}-{SPAN}-{flags:02x}"}
            headers, expected = (
                dict(sent),
                SpanContext(int(trace, 16), int(SPAN, 16), flags % 2 == 1),
            )
            expect(f"extract({sent})", extract(headers), expected)
            expect("the headers after extract", headers, sent)
            expect("active_span() after extract", active_span(), None)

    def test_extract_ignores_a_malformed_header(self):
        valid = f"00-{TRACE}-{SPAN}-01"
        values = ["", valid[:-3], valid.replace(TRACE, "0" * 32), valid.replace(SPAN, "0" * 16)]
        values += ["ff" + valid[2:], "01" + valid[2:], " " + valid, valid + "-00", valid + "\n"]
        for i in range(len(valid)):
            values += [valid[:i] + it + valid[i + 1 :] for it in ["", "00", *"gAx_+ \u0663"]]
        with Service().span("request"):
            for headers in {}, *({"traceparent": value} for value in values):
                expect(f"extract({headers})", extract(headers), None)


class ExportQueue(Queue):
    def put(self, item, block=True, timeout=None):
        if block and timeout != 0 and self.full():
            raise Rejected("put() would block the request, because the queue is full")
        super().put(item, block, timeout)


class Service:
    """A tracer and its host. Span IDs count from 1, and trace IDs from 1001."""

    def __init__(self, sampled=True, capacity=0):
        self.time, self.sampled, self.samples = 0.0, sampled, 0
        self.new_span_id, self.new_trace_id = count(1).__next__, count(1001).__next__
        self.queue = ExportQueue(capacity)
        self.tracer = Tracer(self, self.queue)
        self.span = self.tracer.span

    def now(self):
        return self.time

    def sample(self):
        self.samples += 1
        return self.sampled

    def export(self):
        return [self.queue.get() for _ in range(self.queue.qsize())]

    def parents(self):
        spans = self.export()
        names = {span.context.span_id: span.name for span in spans}
        return {span.name: names.get(span.parent_id, span.parent_id) for span in spans}
