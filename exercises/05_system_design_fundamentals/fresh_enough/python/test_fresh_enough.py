from copy import copy

from practice import Argument, TestCase, TopLevel, cases


def outcome(function, session, replicas):
    return {"result": function(session, replicas), "session.seen": session.seen}


route = TopLevel(__file__, "route", call=outcome)


def check(seen, replicas, index):
    expected = {"result": index, "session.seen": seen if index is None else replicas[index]}
    route.check(Argument(route.module.Session(seen), copy), replicas, expected=expected)


class Tests(TestCase):
    def test_replica_exactly_at_the_session_position_can_serve(self):
        check(5, [4, 5], 1)
        check(0, [0], 0)

    def test_read_advances_the_session(self):
        check(5, [8], 0)

    def test_first_caught_up_replica_serves_the_read(self):
        check(5, [2, 7, 5, 9], 1)

    def test_returns_none_instead_of_a_stale_replica(self):
        check(5, [2, 4, 3], None)
        check(5, [], None)

    def test_matches_the_model_on_random_positions(self):
        for rng, size in cases(300, 8):
            base = rng.choice([0, 1000, 2**60])
            seen, *replicas = (base + rng.randrange(6) for _ in range(size + 1))
            check(
                seen, replicas, min((i for i in range(size) if replicas[i] >= seen), default=None)
            )
