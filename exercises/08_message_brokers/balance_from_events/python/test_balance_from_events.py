from practice import Argument, TestCase, TopLevel, cases

balance = TopLevel(__file__, "balance")


def event(change):
    if change is None:
        return balance.module.Opened()
    return balance.module.Deposited(change) if change >= 0 else balance.module.Withdrew(-change)


def check(changes, version, expected):
    """Each change is a signed amount, or None for `Opened`."""
    # A retry reloads the module, so the events are rebuilt from its new classes.
    events = Argument(list(map(event, changes)), lambda _: list(map(event, changes)))
    balance.check(events, version, expected=expected)


class Tests(TestCase):
    def test_events_add_up(self):
        check([None, 50, -20], 3, 30)

    def test_ignores_events_after_the_version(self):
        for version, expected in enumerate([0, 0, 50]):
            check([None, 50, -20], version, expected)

    def test_version_can_exceed_the_number_of_events(self):
        check([None, 50], 1000, 50)
        check([], 1, 0)

    def test_applies_overdrafts(self):
        check([None, 50, -80, 10], 4, -20)

    def test_random_streams_are_correct_at_every_version(self):
        for rng, size in cases(80, 8):
            changes = rng.choices([None, 0, 50, -20, 999, -999, 2**53 + 1], k=size)
            for version in range(size + 2):
                check(changes, version, sum(filter(None, changes[:version])))
