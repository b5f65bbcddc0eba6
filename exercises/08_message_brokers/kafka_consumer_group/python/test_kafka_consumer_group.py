from functools import partial

from kafka_consumer_group import (
    Coordinator,
    IllegalGeneration,
    RebalanceInProgress,
    UnknownMember,
    range_assign,
)

from practice import Rejected, TestCase, cases, fresh, mismatch, similar_names

T, U, P = {"t"}, {"t", "u"}, ("t", 0)
PLAN = {"a": {P}, "b": {("t", 1)}}
PAIR = [("join", "b", T, 0), ("join", "a", T, 0), ("join", "b", T, 0)]  # Generation 2, completing.
STABLE = [*PAIR, ("sync", "a", 2, PLAN, 0)]


class Tests(TestCase):
    def test_a_generation_starts_when_all_members_have_joined(self):
        check(
            *PAIR,
            ("join", "c", T, 1),
            ("join", "a", T, 2),
            ("join", "c", U, 3),
            ("join", "b", T, 4),
        )

    def test_an_unchanged_follower_does_not_start_a_rebalance(self):
        for start in (PAIR, STABLE):
            check(*start, ("join", "b", T, 1), ("join", "b", U, 2))
            check(*start, ("join", "a", T, 1))

    def test_a_subscription_can_be_empty(self):
        check(*STABLE, ("join", "c", set(), 1))
        check(*STABLE, ("join", "b", set(), 1), ("join", "a", T, 2), ("join", "b", set(), 3))

    def test_assignments_come_from_the_leaders_first_plan(self):
        other = {"b": {("t", 7)}}
        steps = [("sync", "b", 2, other, 1), ("sync", "a", 2, PLAN, 1), ("sync", "a", 2, other, 1)]
        steps += [("sync", "b", 2, other, 1), ("join", "a", T, 2), ("join", "b", T, 2)]
        check(
            *PAIR, *steps, ("sync", "b", 3, {}, 3), ("sync", "a", 3, {}, 3), ("sync", "b", 3, {}, 3)
        )

    def test_requests_are_checked_in_order(self):
        for start in (STABLE, PAIR, [*STABLE, ("join", "c", T, 0)]):
            for name, generation in (("b", 2), ("b", 1), ("b", 3), ("x", 1), ("x", 2)):
                check(*start, ("heartbeat", name, generation, 1))
                check(*start, ("sync", name, generation, {}, 1))
                check(*start, ("commit", name, generation, P, 9, 1), ("commit", "a", 2, P, 0, 1))

    def test_a_large_generation_is_compared_by_value(self):
        requests = [("sync", "a", 257, PLAN, 0), ("heartbeat", "a", 257, 0)]
        check(*[("join", "a", T, 0)] * 257, *requests, ("commit", "a", 257, P, 9, 0))

    def test_leaving_starts_or_completes_a_rebalance(self):
        steps = [
            ("commit", "a", 2, P, 9, 1),
            ("leave", "x", 1),
            ("leave", "a", 1),
            ("leave", "b", 2),
        ]
        check(*STABLE, *steps, ("join", "b", T, 3))
        check(*STABLE, ("join", "b", U, 1), ("leave", "a", 2), ("sync", "b", 3, PLAN, 3))

    def test_silent_members_time_out(self):
        for step in (("heartbeat", "b", 2, 5), ("heartbeat", "b", 1, 5), ("join", "b", T, 5)):
            check(*STABLE, step, ("tick", 9), ("tick", 10), ("tick", 14), ("tick", 15))
        steps = [("join", "b", U, 1), ("heartbeat", "a", 2, 8), ("tick", 17), ("join", "a", T, 17)]
        check(*STABLE, *steps, ("tick", 26), ("tick", 27))

    def test_the_rebalance_timeout_removes_blocking_members(self):
        beats = [("heartbeat", name, 2, 24) for name in "ab"]
        for start in (PAIR, STABLE, [*STABLE, ("join", "c", T, 0), ("join", "d", T, 20)]):
            check(*start, *beats, ("tick", 24), ("tick", 25), ("tick", 26))

    def test_random_schedules_match_the_model(self):
        def step(rng):
            nonlocal now
            now += rng.choice([0, 0, 1, 2])
            name, generation = rng.choice(names), model.generation - (rng.random() < 0.1)
            steps = [("join", name, rng.choice([T, T, U]), now)] * 3 + [("tick", now)] * 3
            steps += [("heartbeat", name, generation, now), ("leave", name, now)]
            steps += [("sync", name, generation, {name: {("t", now)}}, now)] * 2
            return rng.choice([*steps, ("commit", name, generation, P, 2_000 - now, now)])

        names = similar_names("app")[:3]
        for rng, size in cases(150, 30, 5):
            now, model = 1_000, Model(rng.randint(2, 8), rng.randint(2, 8))
            check(*[partial(step, rng)] * size, model=model)

    def test_each_topic_is_divided_among_its_subscribers(self):
        for rng, size in cases(100, 4, 0):
            names = rng.sample(["m1", "m10", "m2", "Z"], size)
            members = {
                name: set(rng.sample(["log", "log1", "blog", "other"], rng.randint(1, 3)))
                for name in names
            }
            counts = {topic: rng.choice([*range(8), 12, 13]) for topic in ("log", "log1", "blog")}
            wanted = {name: set() for name in names}
            for topic, count in counts.items():
                readers = sorted(name for name in names if topic in members[name])
                for number, name in enumerate(sorted((readers * count)[:count])):
                    wanted[name].add((topic, number))
            plan = range_assign(fresh(members), fresh(counts))
            if plan != wanted:
                call = f"range_assign({show(members)}, {show(counts)}) (in the order {names})"
                raise Rejected(mismatch(call, show(wanted), show(plan)))


def show(value):
    """Like `repr`, but with sets and dicts in sorted order."""
    if isinstance(value, dict):
        return "{" + ", ".join(sorted(f"{key!r}: {show(value[key])}" for key in value)) + "}"
    if isinstance(value, (set, frozenset)):
        return "{" + ", ".join(sorted(map(repr, value))) + "}" if value else "set()"
    return repr(value)


class Model:
    def __init__(self, session, rebalance):
        self.state, self.generation, self.offsets, self.timeouts = (
            "empty",
            0,
            {},
            (session, rebalance),
        )
        self.topics, self.seen, self.joined, self.plan, self.since = {}, {}, set(), {}, 0

    def call(self, method, *args):
        *args, now = args
        name, before = args[0] if args else None, dict(self.topics)
        if method == "join":
            self.topics[name], self.seen[name] = args[1], now
        elif method == "tick":
            for member in before:
                silent = now - self.seen[member] >= self.timeouts[0]
                blocks = {"preparing": True, "completing": member == min(before)}.get(self.state)
                late = blocks and now - self.since >= self.timeouts[1]
                if (silent or late) and not (self.state == "preparing" and member in self.joined):
                    del self.topics[member]
        elif name not in before:
            return "raises UnknownMember"
        elif method == "leave":
            del self.topics[name]
        else:
            return self.request(method, now, *args)
        if self.topics != before or (method == "join" and name == min(before)):
            if self.state != "preparing":
                self.state, self.since, self.joined = "preparing", now, set()
        self.joined |= {name} if method == "join" else set()
        if not self.topics:
            self.state = "empty"
        elif self.state == "preparing" and self.joined >= set(self.topics):
            self.state, self.since, self.generation = "completing", now, self.generation + 1
            self.seen = dict.fromkeys(self.topics, now)

    def request(self, method, now, name, generation, *rest):
        if generation != self.generation:
            return "raises IllegalGeneration"
        self.seen[name] = now
        if self.state == ("completing" if method == "commit" else "preparing"):
            return "raises RebalanceInProgress"
        if method == "commit":
            self.offsets[rest[0]] = rest[1]
        if method == "sync" and self.state == "completing" and name == min(self.topics):
            self.state, self.plan = "stable", rest[0]
        if method == "sync" and self.state == "stable":
            return self.plan.get(name, set())


def check(*steps, model=None):
    """Runs the steps on a new coordinator. A step may be a function that returns one."""
    model = model or Model(10, 25)
    group, history = Coordinator(*model.timeouts), []
    for step in steps:
        method, *args = step() if callable(step) else step
        history.append((method, args))
        wanted = model.call(method, *args)
        try:
            result = getattr(group, method)(*fresh(args))
        except (UnknownMember, IllegalGeneration, RebalanceInProgress) as error:
            result = f"raises {type(error).__name__}"
        pairs = [("the result", result, wanted), ("members()", group.members(), model.topics)]
        pairs += [
            (n, getattr(group, n), getattr(model, n)) for n in ("state", "generation", "offsets")
        ]
        for what, actual, expected in pairs:
            if actual != expected:
                calls = "\n".join(
                    f"at {now}: {m}({', '.join(map(show, a))})" for m, (*a, now) in history[-40:]
                )
                calls = f"...\n{calls}" if len(history) > 40 else calls
                session, rebalance = model.timeouts
                what = f"session timeout {session}, rebalance timeout {rebalance}\n{calls}\n{what}"
                raise Rejected(mismatch(what, show(expected), show(actual)))
