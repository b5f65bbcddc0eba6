from practice import TestCase, TopLevel, cases, without_recursion

check = TopLevel(__file__, "garbage").check
check_iterative = TopLevel(__file__, "garbage", call=without_recursion).check


def chain(length):
    """Each object references the one before it."""
    return [[]] + [[index] for index in range(length - 1)]


class Tests(TestCase):
    def test_roots_are_live(self):
        check([[], [], []], [2, 0], expected=[1])
        check([[], []], [], expected=[0, 1])

    def test_follows_references_from_live_objects(self):
        check([[1], [2], [0], []], [0], expected=[3])

    def test_an_unreachable_cycle_is_garbage(self):
        check([[1], [], [3, 1], [2]], [0], expected=[2, 3])

    def test_matches_the_model_on_random_heaps(self):
        for rng, size in cases(300, 12):
            objects = range(size + 1)
            refs = [rng.choices(objects, k=rng.randrange(3)) for _ in objects]
            roots = rng.choices(objects, k=rng.randrange(4))
            live = set(roots)
            for _ in objects:
                live |= {target for index in live for target in refs[index]}
            check(refs, roots, expected=sorted(set(objects) - live))

    def test_does_not_use_recursion(self):
        check_iterative(chain(600), [598], expected=[599])

    def test_follows_a_long_chain_quickly(self):
        check(chain(30_000), [29_998], expected=[29_999])
        forward = [[index + 1] for index in range(29_999)] + [[]]
        check(forward, [1], expected=[0])
