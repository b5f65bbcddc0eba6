from practice import TestCase, TopLevel, cases

check = TopLevel(__file__, "time_slices").check


def model(work, quantum):
    return [
        [task, min(quantum, total - done)]
        for done in range(0, max(work), quantum)
        for task, total in enumerate(work)
        if total > done
    ]


class Tests(TestCase):
    def test_short_task_ends_its_turn_early(self):
        check([2, 1], 3, expected=[[0, 2], [1, 1]])

    def test_preempted_task_moves_to_the_back(self):
        check([5, 3, 1], 2, expected=[[0, 2], [1, 2], [2, 1], [0, 2], [1, 1], [0, 1]])

    def test_each_turn_is_one_entry(self):
        check([4], 2, expected=[[0, 2], [0, 2]])

    def test_skips_tasks_with_no_work(self):
        check([0, 1, 0], 2, expected=[[1, 1]])
        check([], 2, expected=[])

    def test_matches_the_model_on_random_lists(self):
        for rng, size in cases(300, 8):
            scale = rng.choice([1, 1, 10**9])
            work = [rng.randrange(10) * scale for _ in range(size)]
            quantum = rng.randint(1, 4) * scale
            check(work, quantum, expected=model(work, quantum))
