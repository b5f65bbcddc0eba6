from dataclasses import replace
from itertools import product

from cd_blue_green import Cluster, Deploy, PodSet, ScaleDown, SmokeTest, Switch, next_action

from practice import TestCase, expect, fresh

OLD, LIVE, NEW = 301, 302, 303
# (pods, ready)
READY, STARTING, NO_PODS = [(3, 3), (1, 1)], [(4, 3), (3, 0)], [(0, 0)]
RUNNING = READY + STARTING
# (now, switched_at, window)
WITHIN, EXPIRED = [(1059, 1000, 60), (100, 0, 600)], [(1060, 1000, 60), (900, 0, 600), (5, 5, 0)]
# (the wanted version, the idle set's version)
IDLE_HAS_IT = [(NEW, NEW), (OLD, OLD)]
NEITHER_HAS_IT = [(NEW, OLD), (OLD, NEW), (NEW, LIVE)]
LIVE_HAS_IT = [(LIVE, OLD), (LIVE, NEW), (LIVE, LIVE)]


class Tests(TestCase):
    def test_the_wanted_version_is_deployed_to_the_idle_set(self):
        check(Deploy, NEITHER_HAS_IT, NO_PODS + RUNNING, in_flight=[0])

    def test_nothing_happens_until_all_pods_are_ready(self):
        check(None, IDLE_HAS_IT, STARTING, smoke=[None, True])

    def test_ready_pods_get_a_smoke_test(self):
        check(SmokeTest, IDLE_HAS_IT, READY, smoke=[None])

    def test_traffic_switches_after_the_smoke_test_passes(self):
        check(Switch, IDLE_HAS_IT, READY, smoke=[True])

    def test_the_idle_set_is_kept_for_the_window(self):
        check(None, LIVE_HAS_IT, RUNNING, smoke=[True, None], times=WITHIN)
        check(ScaleDown, LIVE_HAS_IT, RUNNING, in_flight=[0], times=EXPIRED)
        check(None, LIVE_HAS_IT, NO_PODS)

    def test_a_failed_set_is_scaled_down_and_not_retried(self):
        check(ScaleDown, IDLE_HAS_IT + LIVE_HAS_IT, RUNNING, smoke=[False], in_flight=[0])
        check(None, IDLE_HAS_IT, NO_PODS, smoke=[False])

    def test_a_scaled_down_set_needs_new_pods(self):
        check(Deploy, IDLE_HAS_IT, NO_PODS, smoke=[True, None], in_flight=[0])

    def test_requests_in_flight_are_never_interrupted(self):
        check(None, NEITHER_HAS_IT + LIVE_HAS_IT, RUNNING, in_flight=[1, 9])
        check(None, IDLE_HAS_IT, RUNNING, smoke=[False], in_flight=[1, 9])
        check(None, IDLE_HAS_IT + NEITHER_HAS_IT, NO_PODS, in_flight=[1])

    def test_releases_and_rollbacks(self):
        cluster = FakeCluster()
        cluster.want(
            2, 90, Deploy("green", 2), SmokeTest("green"), Switch("green"), ScaleDown("blue")
        )
        cluster.want(13, 20, Deploy("blue", 13), SmokeTest("blue"), ScaleDown("blue"))
        cluster.want(14, 20, Deploy("blue", 14), SmokeTest("blue"), Switch("blue"))
        cluster.want(2, 90, Switch("green"), ScaleDown("blue"))


def check(
    action, versions, pods, smoke=(None, True, False), in_flight=(0, 1), times=WITHIN + EXPIRED
):
    """Expects this kind of action in every combination of the given states."""
    sides = [
        ("blue", "green", PodSet(LIVE, 3, 3, 7, True)),
        ("green", "blue", PodSet(LIVE, 3, 2, 0, None)),
    ]
    for (live, color, live_set), (wanted, version), counts, passed, requests, time in product(
        sides, versions, pods, smoke, in_flight, times
    ):
        idle = PodSet(version, *counts, requests, passed)
        cluster = Cluster(
            fresh(wanted), fresh(live), dict(sorted({live: live_set, color: idle}.items())), *time
        )
        expected = Deploy(color, wanted) if action is Deploy else action and action(color)
        what = "wanted={}, now={}, switched_at={}, window={}".format(wanted, *time)
        expect(
            f"{what}\n{live} (live): {live_set}\n{color} (idle): {idle}",
            next_action(cluster),
            expected,
        )


class FakeCluster:
    """Each second, one pod becomes ready and one idle request ends. Version 13 is broken."""

    def __init__(self):
        self.sets = {"blue": PodSet(1, 3, 3, 5, True), "green": PodSet(0, 0, 0, 0, None)}
        self.live, self.now, self.switched_at = "blue", 1000, 0
        self.what = "blue is live with version 1, and the window is 60 s"

    def update(self, color, **changes):
        self.sets[color] = replace(self.sets[color], **changes)

    def apply(self, action):
        if isinstance(action, Deploy):
            self.update(action.color, version=action.version, pods=3, ready=0, smoke_passed=None)
        elif isinstance(action, SmokeTest):
            self.update(action.color, smoke_passed=self.sets[action.color].version != 13)
        elif isinstance(action, Switch):
            self.live, self.switched_at = action.color, self.now
        else:
            self.update(action.color, pods=0, ready=0)

    def want(self, version, seconds, *expected):
        actions = []
        for _ in range(seconds):
            cluster = Cluster(version, self.live, dict(self.sets), self.now, self.switched_at, 60)
            if action := next_action(cluster):
                actions.append(action)
                self.apply(action)
            self.now += 1
            for color, it in self.sets.items():
                in_flight = 5 if color == self.live else max(0, it.in_flight - 1)
                self.update(color, ready=min(it.pods, it.ready + 1), in_flight=in_flight)
        self.what += f"\nthen version {version} is wanted for {seconds} s"
        expect(self.what, actions, list(expected))
