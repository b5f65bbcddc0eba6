from collections import defaultdict, namedtuple
from copy import deepcopy
from itertools import product

from kv_vector_clocks import Entry, Replica

from practice import TestCase, cases, expect, fresh

# The model: the dots of all writes that someone knows of, and of those that were replaced.
Knowledge = namedtuple("Knowledge", "writes replaced")
NOTHING = Knowledge(frozenset(), frozenset())


class Tests(TestCase):
    def test_an_unknown_key_has_an_empty_entry(self):
        expect("Replica('A').get('cart')", Replica("A").get("cart"), Entry())

    def test_a_write_replaces_what_its_client_has_seen(self):
        cluster = Cluster()
        cluster.put("A", "tea", cluster.put("A", "milk"))

    def test_concurrent_writes_become_siblings(self):
        cluster = Cluster()
        milk = cluster.put("A", "milk")
        cluster.put("A", "eggs")
        for _ in range(11):
            everything = cluster.put("A", "tea", milk)
        cluster.put("A", "eggs+tea", everything)

    def test_a_delete_keeps_unseen_siblings_and_the_context(self):
        cluster = Cluster()
        milk = cluster.put("A", "milk")
        cluster.put("A", "eggs")
        cluster.delete("A", cluster.delete("A", milk))
        cluster.put("A", "tea")

    def test_a_merge_keeps_concurrent_and_shared_siblings(self):
        cluster = Cluster()
        cluster.put("A", "milk")
        cluster.merge("B", cluster.merge("A", cluster.put("B", "tea")))

    def test_a_merge_drops_replaced_values_on_either_side(self):
        cluster = Cluster()
        milk = cluster.put("A", "milk")
        cluster.merge("A", cluster.put("B", "tea", milk))
        cluster.merge("B", milk)

    def test_a_delete_can_arrive_before_its_write(self):
        cluster = Cluster()
        milk = cluster.put("A", "milk")
        cluster.merge("C", cluster.delete("B", milk))
        cluster.merge("A", cluster.merge("C", milk))

    def test_no_dict_is_shared_with_the_caller(self):
        # Each side can be empty, behind, equal, ahead or concurrent, with or without siblings.
        entries = [Entry(), Entry({}, {"B": 1}), Entry({("C", 1): "eggs"}, {"C": 1})]
        entries += [Entry({("B", n): "milk"}, {"B": n}) for n in (1, 2)]
        for stored, sent, method in product([None, *entries], entries, ["put", "delete", "merge"]):
            replica, message, steps = Replica("A"), deepcopy(sent), ""
            if stored is not None:
                replica.merge("cart", deepcopy(stored))
                steps = f"A.merge('cart', {stored})\n"
            seen = message.context
            args = {"put": ["tea", seen], "delete": [seen], "merge": [message]}[method]
            steps += f"A.{method}{('cart', *args)}\n"
            getattr(replica, method)("cart", *args)
            expect(f"{steps}the caller's siblings and context", contents(message), contents(sent))
            for what, key, entry in [
                ("that argument", "cart", message),
                ("the result of get", "cart", replica.get("cart")),
                ("the result of get", "unknown", replica.get("unknown")),
            ]:
                before = contents(replica.get(key))
                entry.siblings["Z", 9], entry.context["Z"] = "jam", 9
                expect(
                    f"{steps}A.get({key!r}) after the caller modifies {what}",
                    contents(replica.get(key)),
                    before,
                )

    def test_random_scripts_match_the_model(self):
        names = ["n1", "n10", "n2"]
        for rng, size in cases(200, 30):
            cluster, reads = Cluster(names), {"cart": [NOTHING], "Cart": [NOTHING]}
            for _ in range(size):
                name, key = rng.choice(names), rng.choice(["cart", "cart", "cart", "Cart"])
                seen = rng.choice(reads[key])
                if rng.random() < 0.4:
                    read = cluster.put(name, rng.choice(["milk", "tea", ""]), seen, key)
                else:
                    read = rng.choice([cluster.delete, cluster.merge, cluster.merge])(
                        name, seen, key
                    )
                reads[key].append(read)


def context_of(knowledge):
    return dict(sorted(knowledge.writes))


def contents(entry):
    """Returns a sorted copy, so that failures are easy to compare."""
    return dict(sorted(entry.siblings.items())), dict(sorted(entry.context.items()))


class Cluster:
    """Each operation checks the replica's entry, and returns what a reader would know."""

    def __init__(self, names="ABC"):
        self.replicas = {name: Replica(fresh(name)) for name in names}
        self.known, self.values, self.steps = defaultdict(lambda: NOTHING), {}, []

    def entry(self, key, knowledge):
        live = sorted(knowledge.writes - knowledge.replaced)
        return Entry(
            fresh({dot: self.values[key, dot] for dot in live}), fresh(context_of(knowledge))
        )

    def call(self, name, method, key, args, writes, replaced):
        old = self.known[name, key]
        new = self.known[name, key] = Knowledge(old.writes | writes, old.replaced | replaced)
        self.steps.append(f"{name}.{method}{(key, *args)}")
        getattr(self.replicas[name], method)(fresh(key), *args)
        what = "\n".join([*self.steps, f"the siblings and context of {name}.get({key!r})"])
        expect(what, contents(self.replicas[name].get(key)), contents(self.entry(key, new)))
        return new

    def put(self, name, value, seen=NOTHING, key="cart"):
        dot = name, 1 + sum(writer == name for writer, _ in self.known[name, key].writes)
        self.values[key, dot] = value
        return self.call(
            name, "put", key, (value, context_of(seen)), seen.writes | {dot}, seen.writes
        )

    def delete(self, name, seen, key="cart"):
        return self.call(name, "delete", key, (context_of(seen),), seen.writes, seen.writes)

    def merge(self, name, other, key="cart"):
        return self.call(name, "merge", key, (self.entry(key, other),), *other)
