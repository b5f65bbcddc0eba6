from itertools import count

from service_registry import Change, Registry, ResyncRequired

from practice import TestCase, cases, fresh, mismatch, similar_names


class Tests(TestCase):
    def test_lookup_returns_the_sorted_addresses_of_one_service(self):
        script = Script().lookup().register("b").register("c").register("a")
        script.register("d", service="payroll").lookup().lookup("payroll").lookup("mail")

    def test_lease_expires_exactly_after_its_ttl(self):
        Script().register("a").at(9.5).lookup().at(10).lookup()
        Script().at(1_700_000_000.5).register("a", 1.25).at(1_700_000_001.5).lookup()

    def test_heartbeat_renews_an_active_lease(self):
        Script().register("a").at(8).heartbeat(0).at(17).lookup().at(18).lookup()
        Script().register("a").at(8.75).heartbeat(0).at(18.625).lookup().at(18.75).lookup()
        Script().register("a", 1.5).at(1).heartbeat(0).at(2.25).lookup().at(2.5).lookup()

    def test_late_heartbeat_does_not_revive_a_lease(self):
        Script().register("a").heartbeat(1).at(10).heartbeat(0).lookup()

    def test_deregister_ends_only_an_active_lease(self):
        script = Script().register("a").register("b").deregister(0).deregister(0).deregister(2)
        script.heartbeat(0).lookup().at(10).deregister(1).register("a").lookup()

    def test_restart_replaces_the_lease(self):
        script = Script().register("a").at(5).register("a", 20).heartbeat(0).deregister(0)
        script.at(10).lookup().heartbeat(1).at(29).lookup().at(30).register("a").lookup()

    def test_instance_is_identified_by_service_and_address(self):
        script = Script().register("a").register("a", service="mail").lookup().lookup("mail")
        for separator in ["", ":", "/"]:
            script.register(f"x{separator}y", service="s").register("y", service=f"s{separator}x")
        script.lookup("s")

    def test_watch_returns_the_missed_changes(self):
        script = Script().changes(0).register("a").at(2).register("b").at(8).heartbeat(0)
        script.at(12).changes(2).register("c", service="mail").changes(0).changes(4)

    def test_similar_names_are_different_services_and_addresses(self):
        script, names = Script(), similar_names("pay")
        for name in names:
            script.register("a", service=name)
        for name in names:
            script.lookup(name).changes(0, name)
        for address in similar_names("host"):
            script.register(address).lookup()

    def test_leases_expire_by_time_and_then_by_issue_order(self):
        Script().register("a", 9).register("c", 5).register("b", 5).at(20).changes(3)
        Script().register("a").register("b").register("a").at(10).changes(2)
        Script().register("b").register("a").at(1).heartbeat(1).heartbeat(0).at(11).changes(2)
        script = Script()
        for address in "lkjihgfedcba":
            script.register(address)
        script.at(10).changes(12)

    def test_watcher_outside_the_history_must_resync(self):
        script = Script(history=2).register("a", service="mail").register("b").changes(0)
        script.register("c").changes(1).changes(0).changes(4).changes(3).at(10).changes(3)

    def test_large_indexes_and_lease_ids_are_compared_by_value(self):
        script = Script(history=2)
        for lease in range(260):
            script.register("a").deregister(lease)
        script.calls[1:] = ["[260 registrations, each followed by deregister]"]
        script.register("a").heartbeat(260).changes(521).changes(519).changes(518).deregister(260)

    def test_matches_the_model_on_random_scripts(self):
        hosts = similar_names("host")[:3]
        for rng, size in cases(300, 30):
            script = Script(rng.choice([1, 3, 8]))
            for _ in range(size):
                service, lease = rng.choice(["pay", "pay1"]), rng.randint(0, len(script.ids))
                register = script.register, rng.choice(hosts), rng.randint(1, 6), service
                watch = script.changes, max(0, len(script.log) - rng.randint(-1, 5)), service
                others = [(script.heartbeat, lease), (script.deregister, lease)]
                others += [(script.lookup, service), (script.at, script.now + rng.randint(1, 4))]
                method, *args = rng.choice([register, register, watch, *others])
                method(*args)
            script.lookup().changes(max(0, len(script.log) - script.history))


class Script:
    """Runs each call on the registry and on a model. Leases are numbered 0, 1, ... as issued."""

    def __init__(self, history=100):
        self.history, self.now, self.calls = history, 0, [f"Registry(history={history})"]
        self.registry = Registry(history, lambda: self.now)
        self.ids, self.live, self.log = [], {}, []

    def at(self, now):
        self.now = now
        self.calls.append(f"the clock advances to second {now}")
        for end, lease in sorted((entry[3], lease) for lease, entry in self.live.items()):
            if end <= now:
                self.remove(lease)
        return self

    def remove(self, lease):
        service, address, _, _ = self.live.pop(lease)
        self.log.append((service, Change("down", address)))

    def call(self, method, *args, shown=None):
        self.calls.append(f"{method}({shown or ', '.join(map(repr, args))})")
        try:
            return getattr(self.registry, method)(*fresh(args))
        except ResyncRequired:
            return "raises ResyncRequired"
        except NotImplementedError:
            raise
        except Exception as error:
            raise AssertionError("\n".join([*self.calls, "raised an exception"])) from error

    def expect(self, expected, actual, what="the result"):
        if expected != actual:
            raise AssertionError(mismatch("\n".join([*self.calls, what]), expected, actual))
        return self

    def register(self, address, ttl=10, service="pay"):
        old = [lease for lease, entry in self.live.items() if entry[:2] == [service, address]]
        if old:
            del self.live[old[0]]
        else:
            self.log.append((service, Change("up", address)))
        self.live[len(self.ids)] = [service, address, ttl, self.now + ttl]
        lease_id = self.call(
            "register", service, address, ttl, shown=f"{service!r}, {address!r}, ttl={ttl}"
        )
        self.calls[-1] += f" -> lease{len(self.ids)}"
        if lease_id is None or lease_id in self.ids:
            self.expect("a new lease ID", lease_id)
        self.ids.append(lease_id)
        return self

    def with_lease(self, method, lease):
        if lease >= len(self.ids):
            unknown = next(number for number in count(-7, -1) if number not in self.ids)
            return self.expect(False, self.call(method, unknown, shown="an unknown ID"))
        return self.expect(
            lease in self.live,
            self.call(method, self.ids[lease], shown=f"lease{lease}"),
            "whether the lease was active",
        )

    def heartbeat(self, lease):
        if lease in self.live:
            self.live[lease][3] = self.now + self.live[lease][2]
        return self.with_lease("heartbeat", lease)

    def deregister(self, lease):
        self.with_lease("deregister", lease)
        if lease in self.live:
            self.remove(lease)
        return self

    def lookup(self, service="pay"):
        addresses = sorted(entry[1] for entry in self.live.values() if entry[0] == service)
        return self.expect(
            (addresses, len(self.log)), self.call("lookup", service), "the addresses and the index"
        )

    def changes(self, index, service="pay"):
        expected = [change for owner, change in self.log[index:] if owner == service], len(self.log)
        if not 0 <= len(self.log) - index <= self.history:
            expected = "raises ResyncRequired"
        return self.expect(
            expected, self.call("changes_since", service, index), "the changes and the index"
        )
