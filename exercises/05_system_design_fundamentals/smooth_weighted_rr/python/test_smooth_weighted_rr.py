from smooth_weighted_rr import Balancer

from practice import TestCase, cases, check_calls, expect, random_calls

PICK = ("pick",)


class Model:
    """Picks the server that is furthest behind its share since the last change."""

    def __init__(self, weights):
        self.servers, self.picks = [(weight, True) for weight in weights], []

    def pick(self):
        shares = {i: weight for i, (weight, up) in enumerate(self.servers) if weight and up}
        total, turn = sum(shares.values()), len(self.picks) + 1
        ahead = {i: self.picks.count(i) * total - turn * share for i, share in shares.items()}
        self.picks.append(min(ahead, key=ahead.get, default=None))
        return self.picks[-1]

    def change(self, server, *settings):
        if self.servers[server] != settings:
            self.servers[server], self.picks = settings, []
        return ...

    def set_up(self, server, up):
        return self.change(server, self.servers[server][0], up)

    def set_weight(self, server, weight):
        return self.change(server, weight, self.servers[server][1])


def check(weights, *calls):
    check_calls(
        f"Balancer({weights})", Balancer(weights[:]), Model(weights), [*calls, *[PICK] * 12]
    )


class Tests(TestCase):
    def test_equal_weights_take_turns(self):
        check([1, 1, 1])

    def test_turns_are_interleaved_as_in_nginx(self):
        check([2, 1])
        balancer = Balancer([5, 1, 1])
        picks = [balancer.pick() for _ in range(14)]
        expect("14 picks of Balancer([5, 1, 1])", picks, [0, 0, 1, 0, 2, 0, 0] * 2)

    def test_only_eligible_servers_are_picked(self):
        check([0, 2, 1])
        check([5, 3, 1], ("set_up", 0, False))

    def test_none_without_an_eligible_server(self):
        check([])
        check([0, 1], ("set_up", 1, False), PICK, ("set_up", 1, True))

    def test_a_change_resets_all_credits(self):
        check([1, 1, 1], PICK, ("set_up", 2, False), PICK, ("set_up", 2, True))
        check([1, 1, 1], PICK, ("set_weight", 1, 2))
        check([1, 1, 1], ("set_up", 2, False), PICK, ("set_weight", 2, 4))

    def test_an_unchanged_value_keeps_the_credits(self):
        check([1, 1], PICK, ("set_up", 0, True))
        check([1000, 1000], PICK, ("set_weight", 0, 1000))

    def test_balancers_are_independent(self):
        weights = [1, 1]
        first, second = Balancer(weights), Balancer(weights)
        first.set_weight(0, 0)
        first.set_up(1, False)
        what = "two balancers are created from one list [1, 1], and the first is changed"
        expect(f"{what}\nthe second one's picks", [second.pick(), second.pick()], [0, 1])

    def test_random_picks_and_changes(self):
        for rng, size in cases(300, 12):
            weights = rng.choice([range(4), range(10), [0, 300, 301, 1000]])
            changes = ("set_up", range(size), [True, False]), ("set_weight", range(size), weights)
            check(rng.choices(weights, k=size), *random_calls(rng, 25, PICK, PICK, PICK, *changes))
