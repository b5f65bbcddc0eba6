import heapq
import itertools
import math
import socket

from reliable_udp import Sender, transfer
from udp_protocol import MODULUS, Packet, Receiver, decode_ack

from practice import Rejected, TestCase, cases, check_calls, expect


class Model:
    """Remembers every packet, so its own indexes never wrap around."""

    def __init__(self, window, first):
        self.window, self.first, self.packets, self.sent_at = window, first, [], {}

    def offer(self, payload, now):
        if len(self.sent_at) < self.window:
            self.sent_at[len(self.packets)] = now
            self.packets.append(Packet((self.first + len(self.packets)) % MODULUS, payload))
            return self.packets[-1]

    def on_ack(self, number):
        for last in list(self.sent_at):
            if (self.first + last + 1) % MODULUS == number:
                self.sent_at = {i: at for i, at in self.sent_at.items() if i > last}
        return ...

    def retransmit(self, now):
        due = {i: now for i, at in self.sent_at.items() if now - at >= 10}
        self.sent_at.update(due)
        return [self.packets[i] for i in due]

    def next_deadline(self):
        return min(self.sent_at.values()) + 10 if self.sent_at else None


def check(window, first, *calls):
    check_calls(
        f"Sender({window=}, timeout=10, {first=})",
        Sender(window, 10, first),
        Model(window, first),
        calls,
    )


def offers(letters, now=0):
    return [("offer", letter.encode(), now) for letter in letters]


class Network:
    """A socket, a clock and a receiver. `delays()` says when a datagram's copies arrive, if any."""

    def __init__(self, delays=lambda: [1], first=0, noise=()):
        self.delays, self.first, self.receiver = delays, first, Receiver(first)
        self.events = sorted((at, False, datagram) for at, datagram in noise)
        self.now, self.timeout, self.calls, self.timeouts = 0, None, 0, 0
        self.send_times, self.acks = [], {first}

    def tick(self):
        self.calls += 1
        if self.calls > 5_000:
            raise Rejected(
                "transfer is still running after 5,000 socket and clock calls\n"
                "Does it poll, ignore a valid ACK, or catch an error other than a timeout?"
            )
        self.now += 1 / 1024

    def clock(self):
        self.tick()
        return 5_000 + self.now

    def transmit(self, datagram, outbound):
        for delay in self.delays():
            heapq.heappush(self.events, (self.now + delay, outbound, datagram))

    def send(self, datagram):
        self.tick()
        self.send_times.append(round(self.now))
        self.transmit(datagram, outbound=True)
        return len(datagram)

    def settimeout(self, seconds):
        if seconds is not None and seconds < 0:
            raise ValueError("Timeout value out of range")
        self.timeout = seconds

    def recv(self, size):
        self.tick()
        deadline = math.inf if self.timeout is None else self.now + self.timeout
        while self.events and self.events[0][0] <= deadline:
            at, outbound, datagram = heapq.heappop(self.events)
            self.now = max(self.now, at)
            if not outbound:
                self.acks.add(decode_ack(datagram))
                return datagram[:size]
            self.transmit(self.receiver.receive(datagram), outbound=False)
        if self.timeout is None:
            raise Rejected("recv would block forever: it has no timeout, and nothing is on its way")
        self.now, self.timeouts = deadline, self.timeouts + 1
        raise socket.timeout if self.timeout else BlockingIOError

    def run(self, count, window):
        messages = [b"x" * (n // 2) for n in range(count)]
        transfer(self, Sender(window, 10, self.first), list(messages), self.clock)
        what = f"a transfer of {count} messages with {window=} and first={self.first}"
        expect(f"{what}: the messages delivered", self.receiver.delivered, messages)
        expect(f"{what}: the last ACK was read", self.receiver.expected in self.acks, True)
        return self.send_times


class FloodedNetwork(Network):
    """Has a datagram ready for every `recv` from 9 s to 14 s."""

    def __init__(self, delays, datagram):
        super().__init__(delays, noise=[(9, datagram)])
        self.datagram = datagram

    def recv(self, size):
        if not 9 <= self.now < 14:
            return super().recv(size)
        self.now += 1 / 16
        return self.datagram[:size]


class Tests(TestCase):
    def test_a_full_window_rejects_messages(self):
        check(2, 0, *offers("abc"))
        check(1, 700, *offers("ab"))

    def test_an_ack_covers_all_earlier_packets(self):
        check(3, 0, *offers("abcd"), ("on_ack", 2), *offers("def"), ("on_ack", 5), *offers("fghi"))

    def test_ignores_duplicate_stale_and_impossible_acks(self):
        for ack in (6, 5, 0, 9, 40_000):
            check(
                2,
                5,
                ("on_ack", ack),
                *offers("ab"),
                ("on_ack", 6),
                *offers("c"),
                ("on_ack", ack),
                *offers("d"),
            )

    def test_each_packet_has_its_own_timer(self):
        calls = [("next_deadline",), *offers("abc"), ("on_ack", 1), *offers("c", 4)]
        for now in (9, 10, 10, 14, 55):
            calls += [("retransmit", now), ("next_deadline",)]
        check(2, 0, *calls, ("on_ack", 3), ("next_deadline",), ("retransmit", 99))

    def test_sequence_numbers_wrap_around(self):
        for ack in (65_533, 65_535, 0, 1, 2, 3):
            check(4, 65_534, *offers("abcd"), ("on_ack", ack), ("retransmit", 10), *offers("e", 10))

    def test_random_calls_match_the_model(self):
        for rng, size in cases(150, 24):
            first, calls = rng.choice([0, 32_766, 65_533]), []
            for now in range(0, 2 * size, 2):
                ack = (first + rng.randint(-1, 6)) % MODULUS
                calls.append(
                    rng.choice(
                        [
                            *offers("ab", now),
                            ("on_ack", ack),
                            ("retransmit", now),
                            ("next_deadline",),
                        ]
                    )
                )
            check(rng.randint(1, 5), first, *calls)

    def test_transfer_keeps_the_window_full(self):
        expect("the send times of no messages", Network().run(0, 3), [])
        for first in (0, 65_529):
            expect(
                "the send times of 7 messages, with window 3 and a round trip of 2 s",
                Network(first=first).run(7, 3),
                [0, 0, 0, 2, 2, 2, 4],
            )
        delays = iter([[1], [5]])
        network = Network(lambda: next(delays, [1]))
        expect(
            "the send times with window 2, if the first ACKs arrive at 2 s and 6 s",
            network.run(3, 2),
            [0, 0, 2],
        )

    def test_transfer_retransmits_on_time_despite_other_datagrams(self):
        for offset in range(8):
            noise = [(3, b""), (4, b"A\0\1junk"), (7, b"A\0\0"), (10 + (offset - 4) / 1024, b"?")]
            losses = iter([[], []])
            network = Network(lambda losses=losses: next(losses, [1]), noise=noise)
            expect(
                "the send times of a packet that is lost twice, with a timeout of 10 s",
                network.run(1, 1),
                [0, 10, 20],
            )
            expect("transfer polls with short timeouts", network.timeouts > 6, False)

    def test_transfer_retransmits_on_time_during_steady_traffic(self):
        for name, datagram in [
            ("duplicate ACKs", b"A\0\0"),
            ("datagrams that aren't ACKs", b"?"),
        ]:
            losses = iter([[]])
            network = FloodedNetwork(lambda losses=losses: next(losses, [1]), datagram)
            expect(
                f"a packet is lost at 0 s, and its timeout is 10 s\n{name} arrive nonstop from 9 s "
                "to 14 s, so recv never times out\nthe packet's send times (rules 4 and 7)",
                network.run(1, 1),
                [0, 10],
            )

    def test_transfer_lets_socket_errors_propagate(self):
        def fail_once(method, number, error):
            calls = itertools.count(1)

            def call(argument):
                if next(calls) == number:
                    raise error
                return method(argument)

            return call

        errors = ConnectionRefusedError, OSError
        for name, number, error in itertools.product(["send", "recv"], [1, 2, 3], errors):
            network = Network(lambda: [6])  # The ACKs are late, so each packet is retransmitted.
            setattr(network, name, fail_once(getattr(network, name), number, error))
            with self.assertRaises(error, msg=f"transfer hid the error from {name} call {number}"):
                network.run(2, 1)

    def test_transfer_delivers_once_and_in_order_on_a_bad_network(self):
        for rng, count in cases(100, 30):

            def delays(rng=rng):
                return [rng.randint(1, 12) for _ in range(rng.choice([0, 1, 2]))]

            Network(delays, first=65_530).run(count, rng.randint(1, 8))
