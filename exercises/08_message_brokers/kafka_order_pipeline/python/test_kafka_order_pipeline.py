from collections import Counter
from dataclasses import replace
from random import Random

from kafka_order_pipeline import Worker, key_of, topic_config
from order_broker import INPUTS, TOPICS, Aborted, Client, Cluster, Event, Fenced

from practice import Rejected, TestCase, cases, expect, fresh

FAULTS = ["aborted", "fenced before the commit", "fenced after the commit"]


class Tests(TestCase):
    def test_topics_have_valid_settings(self):
        configs = {topic: topic_config(fresh(topic)) for topic in TOPICS}
        for topic, config in configs.items():
            valid = 4 <= config.partitions <= 16 and config.cleanup in ("delete", "compact")
            expect(f"{config} is valid for {topic}", valid, True)
        for stage, topic in INPUTS.items():
            count = configs[f"{stage}-changelog"].partitions
            expect(f"the partitions of {stage}-changelog", count, configs[topic].partitions)

    def test_no_partition_is_hot(self):
        pipeline, rng = Pipeline(), Random(1)
        for order in range(1_000):
            seller = 0 if order % 5 < 3 else order
            event = Event(order, rng.randrange(500), seller, rng.randrange(500), 1, 30)
            for topic in INPUTS.values():
                pipeline.produce(topic, event)
                pipeline.produce(topic, replace(event, cancelled=True))
        for topic in INPUTS.values():
            sizes = [len(log) for log in pipeline.logs[topic]]
            balanced = max(sizes) * len(sizes) <= 2 * sum(sizes)
            expect(f'"{topic}" is balanced with the partition sizes {sizes}', balanced, True)
            homes = [{record.value.order for record in log} for log in pipeline.logs[topic]]
            expect(
                f'each order stays in one partition of "{topic}"',
                sum(map(len, homes)) == 1_000,
                True,
            )

    def test_stock_and_totals_keep_running_sums(self):
        first, second = Event(1, 2, 0, 3, 4, 30), Event(2, 2, 0, 3, 6, 70)
        what = "customer 2 orders 4 of item 3 for 30 cents and 6 for 70, then cancels the first"
        for stage, key, wanted in [("stock", 3, 6), ("totals", 2, 70)]:
            pipeline = Pipeline()
            for batch in ([first, second], [replace(first, cancelled=True)]):
                for event in batch:
                    pipeline.produce(INPUTS[stage], event)
                for number in range(len(pipeline.logs[INPUTS[stage]])):
                    pipeline.poll(stage, number, [])

            latest = [{r.key: r.value for r in log} for log in pipeline.logs[f"{stage}-changelog"]]
            sums = [partition[key] for partition in latest if key in partition]
            expect(f"{what}\nthe sums for key {key} across {stage}-changelog", sums, [wanted])

    def test_an_order_is_paid_once_until_it_is_canceled(self):
        for story in ("+4", "+4 +4", "+1 +1 -1", "-4 +4 -4 -4 +4"):
            check(story)

    def test_a_free_order_with_id_0_is_like_any_other(self):
        check("+0 +0 -0 -0 +0")

    def test_an_empty_poll_keeps_the_committed_offset(self):
        pipeline = Pipeline()
        pipeline.produce("orders", *events_of("+4"))
        for stage, topic in INPUTS.items():
            for number in range(len(pipeline.logs[topic])):
                pipeline.poll(stage, number, [])
                pipeline.poll(stage, number, [])
                what = f"one order: the unread events after a {stage} worker polls twice"
                expect(what, len(pipeline.unread(stage, number)), 0)

    def test_an_order_that_is_declined_three_times_is_a_dead_letter(self):
        for story in ("+1 +2", "+3 +4", "+3 -3 +3 +7 +8"):
            check(story)

    def test_results_are_correct_without_faults(self):
        check_random()

    def test_an_aborted_transaction_leaves_no_trace(self):
        check_random(faults=["aborted"])

    def test_a_new_worker_restores_the_state(self):
        check_random(crashes=True)

    def test_a_worker_can_be_fenced_at_any_commit(self):
        check_random(faults=FAULTS)

    def test_log_cleanup_loses_no_data(self):
        check_random(faults=FAULTS, crashes=True, cleanup=True)


def events_of(story):
    """Converts "+1 -1" to the events that place and cancel order 1."""
    numbers = [(abs(int(word)), word[0] == "-") for word in story.split()]
    return [
        Event(n, n % 3 * 257, 1, n % 2 * 257, n + 1, 30 * n, cancelled) for n, cancelled in numbers
    ]


def model(events):
    """The bank declines order n exactly n % 4 times in a row, so it never accepts 3, 7 or 11."""
    paid, sent, dead, calls, stock, totals = set(), [], [], Counter(), Counter(), Counter()
    for event in events:
        if event.cancelled != (event.order in paid):
            continue
        calls[event.order] += 0 if event.cancelled else min(event.order % 4 + 1, 3)
        if event.order % 4 == 3:
            dead.append(event)
            continue
        paid ^= {event.order}
        sent.append(event)
        stock[event.item] += -event.quantity if event.cancelled else event.quantity
        totals[event.customer] += -event.cents if event.cancelled else event.cents
    return {"sales": sent, "charges": sent, "dead": dead}, {"stock": stock, "totals": totals}, calls


class Pipeline(Cluster):
    def __init__(self):
        super().__init__({topic: topic_config(fresh(topic)) for topic in TOPICS}, key_of)
        self.sent = {topic: [] for topic in TOPICS}
        self.workers, self.calls, self.declined = {}, Counter(), Counter()

    def produce(self, topic, event):
        if topic not in TOPICS[:4]:
            raise Rejected(f"a transaction has an event for the topic {topic!r}")
        self.sent[topic].append(event)
        super().produce(fresh(topic), fresh(event))

    def authorize(self, event):
        self.calls[event.order] += 1
        self.declined[event.order] += 1
        if self.declined[event.order] > 100:
            raise Rejected(
                "the worker keeps calling authorize for an order that is always declined"
            )
        if event.order % 4 < min(self.declined[event.order], 3):
            del self.declined[event.order]
        return event.order not in self.declined

    def poll(self, stage, number, fault):
        """Polls a worker. If there is a `fault`, one of the commits in this poll gets it."""
        if (stage, number) not in self.workers:
            changelog = [(r.key, r.value) for r in self.logs[f"{stage}-changelog"][number]]
            self.workers[stage, number] = Worker(fresh(stage), fresh(changelog), self.authorize)
        client, plan = Client(self, stage, number), fault[:]
        fetched, self.next_fault = client.fetch(), lambda: plan.pop(0) if plan else None
        self.declined.clear()
        try:
            self.workers[stage, number].poll(client)
        except Fenced:
            del self.workers[stage, number]
        except Aborted:
            pass
        else:
            if fault and not plan:
                raise Rejected(f"poll returned normally, although its commit was {fault[-1]}")
            if fetched:
                what = f"the committed offset after {stage} fetches up to offset {fetched[-1][0]}"
                expect(what, self.committed.get((INPUTS[stage], number)), fetched[-1][0] + 1)


def check(story, faults=(), crashes=False, cleanup=False, rng=None):
    pipeline, events, rng = Pipeline(), events_of(story), rng or Random(1)
    workers = [(s, n) for s, topic in INPUTS.items() for n in range(len(pipeline.logs[topic]))]
    waiting, pipeline.batch_size = events[:], rng.choice([1, 3, 50])
    for stage in INPUTS:
        pipeline.poll(stage, 0, [])  # There is nothing to fetch yet.
    while (busy := [worker for worker in workers if pipeline.unread(*worker)]) or waiting:
        if len(pipeline.sent["sales"]) > 300:
            raise Rejected(f"{story}: the pipeline keeps sending the same events")
        if waiting and (not busy or rng.random() < 0.7):
            pipeline.produce("orders", waiting.pop(0))
            continue
        if cleanup and rng.random() < 0.3:
            pipeline.clean_up()
        if crashes and rng.random() < 0.3:
            pipeline.workers.clear()
        fault = [None] * rng.choice([0, 0, 1, 2]) + [rng.choice(faults)] if faults else []
        pipeline.poll(*rng.choice(busy), fault if rng.random() < 0.6 else [])
    if cleanup:
        pipeline.clean_up()

    what = f"{story} (+n places order n, -n cancels it, and the bank declines it n % 4 times)"
    what += f"\nfaults: {[*faults, *['crashes'] * crashes, *['cleanup'] * cleanup]}"
    sent, sums, calls = model(events)
    pipeline.sent["dead"] = [record.value for log in pipeline.logs["dead"] for record in log]
    for topic, wanted in sent.items():
        both = [sorted(each, key=lambda e: e.order) for each in (pipeline.sent[topic], wanted)]
        shown = [" ".join(f"{'+-'[e.cancelled]}{e.order}" for e in each) for each in both]
        expect(f'{what}\nthe events in "{topic}", grouped by order', *shown)
        expect(f'{what}\nthe events in "{topic}"', *both)
    for stage, wanted in sums.items():
        latest = [{r.key: r.value for r in log} for log in pipeline.logs[f"{stage}-changelog"]]
        found = sorted(pair for partition in latest for pair in partition.items() if pair[1])
        wanted = sorted(pair for pair in wanted.items() if pair[1])
        expect(f"{what}\nthe nonzero (key, sum) pairs across {stage}-changelog", found, wanted)
    if not faults:
        counts = [dict(sorted((+each).items())) for each in (pipeline.calls, calls)]
        expect(f"{what}\nthe calls of authorize per order", *counts)


def check_random(**options):
    orders = [1, 2, 3, 4, 1_001, 1_002, 1_003, 1_004]
    for rng, size in cases(12, 30, 3):
        story = " ".join(f"{rng.choice('++-')}{rng.choice(orders)}" for _ in range(size))
        check(story, rng=rng, **options)
