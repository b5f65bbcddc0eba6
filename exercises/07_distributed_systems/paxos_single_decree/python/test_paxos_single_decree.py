from itertools import permutations, product
from random import Random

from paxos_single_decree import Accepted, Acceptor, Ballot, Nack, Promise, Proposal, Proposer, State

from practice import TestCase, expect, fresh

LOW, MIDDLE, HIGH = Ballot(1, 0), Ballot(1, 2), Ballot(2, 0)


class Tests(TestCase):
    def test_an_acceptor_rejects_only_lower_ballots(self):
        check_acceptor(MIDDLE, LOW, MIDDLE, HIGH)
        check_acceptor(MIDDLE, Proposal(LOW, "tea"), Proposal(MIDDLE, "milk"))

    def test_a_promise_reports_the_accepted_proposal(self):
        check_acceptor(LOW, Proposal(LOW, "tea"), MIDDLE, HIGH)

    def test_accepting_raises_the_promise(self):
        check_acceptor(Proposal(HIGH, "tea"), MIDDLE)

    def test_every_change_is_saved(self):
        proposals = Proposal(LOW, "tea"), Proposal(MIDDLE, ""), Proposal(HIGH, "tea")
        for requests in product([LOW, MIDDLE, HIGH, *proposals], repeat=3):
            check_acceptor(*requests, on_disk=True)

    def test_there_is_no_response_if_saving_fails(self):
        def save(state):
            raise OSError("the disk is full")

        for request in LOW, Proposal(LOW, "tea"):
            with self.assertRaises(OSError, msg=f"save failed for {request}"):
                send(Acceptor(State(), save), request)

    def test_a_new_ballot_exceeds_every_known_round(self):
        Scenario().start().start(2).nack(7).nack(4).start(8).nack(3).start(9)
        Scenario().start().nack(1).start(2).nack(300, 0).start(301)

    def test_each_phase_completes_once_with_a_majority(self):
        for value, (count, quorum) in product(["milk", ""], enumerate([1, 2, 2, 3, 3, 4], 1)):
            run = Scenario(count, value).start()
            for i in range(count):
                run.promise(i, proposes=value if i + 1 == quorum else None)
            for i in range(count):
                run.accepted(count - 1 - i, chosen=value if i + 1 == quorum else None)

    def test_duplicate_responses_do_not_count(self):
        run = Scenario().start().promise(0).promise(0).promise(1, proposes="milk")
        run.promise(1).promise(0)
        run.accepted(0).accepted(0).accepted(1, chosen="milk").accepted(1).accepted(0)
        run = Scenario(5).start().promise(0).promise(1).promise(0).promise(2, proposes="milk")
        run.accepted(0).accepted(1).accepted(0).accepted(2, chosen="milk")

    def test_the_value_with_the_highest_ballot_is_proposed(self):
        Scenario().start().promise(2).promise(0, Proposal(LOW, "tea"), proposes="tea")
        for value, (older, newer) in product(
            ["juice", "water", ""], [(LOW, MIDDLE), (MIDDLE, HIGH)]
        ):
            old = Proposal(older, "tea")
            for *others, last in permutations([None, old, old, Proposal(newer, value)]):
                run = Scenario(7).start().start(2)
                for i, reported in enumerate(others):
                    run.promise(i, reported)
                run.promise(3, last, proposes=value)
                run.accepted(0).accepted(1).accepted(2).accepted(6, chosen=value)

    def test_a_late_promise_does_not_change_the_value(self):
        run = Scenario().start().promise(0).promise(1, proposes="milk").accepted(0)
        run.promise(2, Proposal(LOW, "tea")).accepted(2, chosen="milk")

    def test_a_nack_does_not_end_the_ballot(self):
        run = Scenario().start().promise(0).nack(5).promise(1, proposes="milk")
        run.accepted(0).nack(6).accepted(1, chosen="milk")

    def test_responses_for_other_ballots_are_ignored(self):
        for other in Ballot(1, 1), Ballot(2, 0), Ballot(3, 1):
            run = Scenario().start().start(2).promise(2, Proposal(LOW, "tea"), ballot=other)
            run.promise(0).promise(1, proposes="milk")
            run.accepted(2, ballot=other).accepted(0).accepted(1, chosen="milk")

    def test_a_new_ballot_starts_from_scratch(self):
        run = (
            Scenario()
            .start()
            .promise(0, Proposal(LOW, "tea"))
            .promise(1, proposes="tea")
            .accepted(0)
        )
        run.start(2).promise(1).promise(2, proposes="milk").accepted(1).accepted(2, chosen="milk")
        run.start(3).promise(1, Proposal(Ballot(2, 1), "milk")).promise(0, proposes="milk")
        run.accepted(1).accepted(2, chosen="milk")

    def test_competing_proposers_choose_one_value(self):
        for seed in range(40):
            rng, network = Random(seed), Network()
            for _ in range(400):
                if not network.messages or rng.random() < 0.03:
                    network.start(rng.randrange(3))
                message = network.messages.pop(rng.randrange(len(network.messages)))
                if rng.random() < 0.1:  # A duplicate arrives later.
                    network.messages.append(message)
                if rng.random() < 0.9:  # The others are lost.
                    network.deliver(*message)
            for _ in range(2):  # The network heals, and only one proposer retries.
                network.start(0)
                for _ in range(1000):
                    if network.messages:
                        network.deliver(*network.messages.pop(0))
            what = f"with seed {seed}, the proposers learn {sorted(network.chosen)}"
            expect(f"{what}\nthe number of chosen values", len(network.chosen), 1)


def send(acceptor, request):
    if isinstance(request, Proposal):
        return acceptor.on_accept(Proposal(Ballot(*request.ballot), fresh(request.value)))
    return acceptor.on_prepare(Ballot(*request))


def check_acceptor(*requests, on_disk=False):
    """A ballot stands for a prepare request, and a proposal for an accept request."""
    disk, ballots, accepted, what = [State()], [], None, "a new acceptor"
    acceptor = Acceptor(State(), disk.append)
    for request in requests:
        is_accept = isinstance(request, Proposal)
        what += f"\n{'on_accept' if is_accept else 'on_prepare'}({request})"
        ballots.append(request.ballot if is_accept else request)
        if ballots[-1] != max(ballots):
            expected = Nack(max(ballots))
        elif is_accept:
            expected, accepted = Accepted(request.ballot), request
        else:
            expected = Promise(request, accepted)
        saves = len(disk)
        expect(what, send(acceptor, request), expected)
        if on_disk:
            expect(f"{what}\nthe saved state", disk[-1], State(max(ballots), accepted))
            expect(f"{what}\nstates saved after the first one", disk[saves + 1 :], [])


class Scenario:
    """Drives proposer 1. Responses are for its latest ballot, unless `ballot` is given."""

    def __init__(self, acceptors=3, value="milk"):
        self.proposer, self.what = (
            Proposer(1, acceptors, value),
            f"Proposer(1, {acceptors}, {value!r})",
        )

    def call(self, method, *args, expected):
        self.what += f"\n{method}({', '.join(map(repr, args))})"
        expect(self.what, getattr(self.proposer, method)(*args), expected)
        return self

    def start(self, round=1):
        self.ballot = Ballot(round, 1)
        return self.call("start", expected=self.ballot)

    def nack(self, round, proposer=2):
        return self.call("on_nack", Nack(Ballot(round, proposer)), expected=None)

    def promise(self, acceptor, reports=None, proposes=None, ballot=None):
        expected = None if proposes is None else Proposal(self.ballot, proposes)
        return self.call(
            "on_promise", acceptor, Promise(ballot or self.ballot, reports), expected=expected
        )

    def accepted(self, acceptor, chosen=None, ballot=None):
        return self.call("on_accepted", acceptor, Accepted(ballot or self.ballot), expected=chosen)


class Network:
    """Five acceptors and three proposers. A message is (proposer, acceptor, content)."""

    def __init__(self):
        self.disks = [[State()] for _ in range(5)]
        self.proposers = [Proposer(i, 5, value) for i, value in enumerate(["tea", "milk", "juice"])]
        self.messages, self.chosen = [], set()

    def broadcast(self, proposer, request):
        if request is not None:
            self.messages += [(proposer, acceptor, request) for acceptor in range(5)]

    def start(self, proposer):
        self.broadcast(proposer, self.proposers[proposer].start())

    def deliver(self, proposer, acceptor, content):
        if isinstance(content, Nack):
            self.proposers[proposer].on_nack(content)
        elif isinstance(content, Promise):
            self.broadcast(proposer, self.proposers[proposer].on_promise(acceptor, content))
        elif isinstance(content, Accepted):
            self.chosen |= {self.proposers[proposer].on_accepted(acceptor, content)} - {None}
        else:  # The acceptor restarts before every request.
            disk = self.disks[acceptor]
            self.messages.append(
                (proposer, acceptor, send(Acceptor(disk[-1], disk.append), content))
            )
