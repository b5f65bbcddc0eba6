from practice import Argument, TestCase, TopLevel, cases, counted

problem = TopLevel(__file__, "owner")
RING = [(20, "A"), (50, "B"), (80, "C")]


def check(ring, key_hash, expected, build=list):
    problem.check(Argument(ring, lambda _: build(ring)), key_hash, expected=expected)


class Tests(TestCase):
    def test_a_key_belongs_to_the_next_node(self):
        for key_hash, node in [(21, "B"), (49, "B"), (51, "C"), (0, "A")]:
            check(RING, key_hash, node)

    def test_a_node_owns_its_own_position(self):
        for position, node in RING:
            check(RING, position, node)

    def test_the_ring_wraps_around(self):
        check(RING, 81, "A")
        check([(20, "A")], 99, "A")

    def test_an_empty_ring_has_no_owner(self):
        check([], 7, None)

    def test_matches_a_linear_scan_on_random_rings(self):
        for rng, size in cases(300, 8):
            ring = [(at, rng.choice("ABCD")) for at in sorted(rng.sample(range(20), size + 1))]
            key_hash = rng.randrange(21)
            check(ring, key_hash, next((node for at, node in ring if at >= key_hash), ring[0][1]))

    def test_reads_few_positions(self):
        ring = [(10 * i, f"n{i}") for i in range(4096)]
        for i in [1, 1500, 4095]:
            check(ring, 10 * i - 5, f"n{i}", counted(ring, limit=60).build)
        for key_hash, node in [(0, "n0"), (25_000, "n2500"), (40_950, "n4095"), (40_951, "n0")]:
            check(ring, key_hash, node, counted(ring, limit=60).build)
