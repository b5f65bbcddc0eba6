from itertools import permutations, product

from majority_read import Unavailable, Versioned, read

from practice import TestCase, expect, fresh

OLD, NEW = Versioned(10, 1, "B"), Versioned(7, 2, "A")
UNAVAILABLE = "raises Unavailable"


def check(responses, expected):
    try:
        actual = read(fresh(list(responses)))
    except Unavailable:
        actual = UNAVAILABLE
    expect(f"read({list(responses)})", actual, expected)


class Tests(TestCase):
    def test_a_majority_is_enough(self):
        for size in range(1, 10):
            check([None] * (size - 1) + [OLD] * size, OLD)

    def test_half_or_fewer_is_unavailable(self):
        check([OLD, None, None], UNAVAILABLE)
        for half in range(1, 10):
            check([OLD, None] * half, UNAVAILABLE)

    def test_the_highest_counter_wins(self):
        check([None, None, OLD, OLD, NEW], NEW)
        check([OLD, OLD, NEW], NEW)

    def test_the_later_writer_breaks_a_tie(self):
        for counter in 2, 1000:
            tied = [
                Versioned(9, counter, "A"),
                Versioned(1, counter, "B"),
                Versioned(5, counter, "Z"),
            ]
            for responses in permutations(tied):
                check(responses, tied[-1])

    def test_every_combination_of_responses(self):
        by_age = [
            None,
            Versioned(5, 0, "C"),
            Versioned(8, 9, "Z"),
            Versioned(5, 10, "A"),
            Versioned(0, 10, "B"),
        ]
        for replicas, quorum in enumerate([1, 1, 2, 2, 3, 3]):
            for responses in product(by_age, repeat=replicas):
                has_quorum = replicas - responses.count(None) >= quorum
                check(responses, max(responses, key=by_age.index) if has_quorum else UNAVAILABLE)
