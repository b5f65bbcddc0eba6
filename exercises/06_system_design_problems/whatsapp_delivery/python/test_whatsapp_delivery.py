from copy import deepcopy

from chat_frames import Ack, Message, Receipt, Resume, Send, Status, Stored
from whatsapp_delivery import Disk, Phone, Server

from practice import TestCase, cases, check_calls, fresh, mismatch, random_calls

RESTART = "the server restarts"


class Tests(TestCase):
    def test_new_message_is_numbered_and_sent_to_all_members(self):
        check_server(3, [(0, Send(0, "hi")), (2, Send(0, " Grüße ")), (0, Send(1, ""))])

    def test_duplicates_are_detected_by_sender_and_local_id(self):
        first, second = (0, Send(0, "ok")), (0, Send(1, "ok"))
        check_server(2, [second, first, (1, Send(0, "ok")), second, first])
        check_server(12, [(1, Send(10, "ok")), (11, Send(0, "ok"))])

    def test_message_is_kept_until_all_have_acknowledged_it(self):
        acks = [
            (1, Ack(3, 0)),
            (2, Resume(2, 0)),
            (0, Ack(1, 0)),
            (0, Resume(3, 0)),
            (2, Ack(3, 0)),
        ]
        check_server(3, sends(3) + acks)

    def test_duplicate_is_detected_after_its_message_has_left_the_queue(self):
        first, second = (0, Send(0, "ok")), (0, Send(1, "ok"))
        acks = [(0, Ack(3, 0)), (1, Ack(3, 0))]
        check_server(2, [second, first, (1, Send(0, "ok")), second, *acks, first])

    def test_watermarks_advance_independently_and_never_move_backward(self):
        acks = [(1, Ack(3, 1)), (2, Ack(2, 2)), (1, Ack(2, 2)), (1, Resume(0, 0)), (2, Ack(3, 0))]
        check_server(3, sends(4) + acks)

    def test_restart_loses_nothing(self):
        acks = [(0, Ack(2, 1)), RESTART, (1, Resume(1, 0)), (1, Ack(2, 2)), RESTART]
        check_server(2, [*sends(2), RESTART, *acks, *sends(3), (1, Resume(0, 0))])

    def test_long_offline_period_loses_nothing(self):
        check_server(2, [*sends(300), (0, Send(0, "m0")), (1, Resume(0, 0))])

    def test_server_matches_the_model_on_random_frames(self):
        for rng, size in cases(25, 24):
            steps, stored = [], set()
            for sender in rng.choices(range(3), k=size):
                read, delivered = sorted(rng.choices(range(len(stored) + 1), k=2))
                send = Send(rng.choice([0, 1, 10, 1_000]), "ok")
                frame = rng.choice([send, Ack(delivered, read), Resume(delivered, read)])
                stored |= {(sender, send)} if frame == send else set()
                steps += [(sender, frame)] + [RESTART] * (rng.random() < 0.1)
            check_server(3, steps)

    def test_phone_resends_only_unstored_messages(self):
        a, b, c = Send(0, "ok"), Send(1, "ok"), Send(2, "")
        steps = [("send", frame.text, frame) for frame in (a, b, c)]
        steps += [("on_frame", Stored(1, 1), None)] * 2 + [("on_connect", [Resume(0, 0), a, c])] * 2
        check_phone([*steps, ("on_frame", Stored(2, 2), None), ("send", "x", Send(3, "x"))])
        frames, lost = [frame for _, frame in sends(300)], [5, 10, 64, 257, 299]
        stored = [n for n in range(300) if n not in lost]
        steps = [("send", frame.text, frame) for frame in frames]
        steps += [("on_frame", Stored(n, seq), None) for seq, n in enumerate(stored, 1)]
        check_phone([*steps, ("on_connect", [Resume(0, 0), *(frames[n] for n in lost)])])

    def test_phone_shows_messages_once_and_without_gaps(self):
        one, two, nine = Message(1, 0, "ok"), Message(2, 0, "ok"), Message(9, 1, "late")
        steps = [("on_frame", nine, Ack(0, 0)), ("on_frame", one, Ack(1, 0)), ("read", Ack(1, 1))]
        steps += [("on_frame", message, Ack(2, 1)) for message in (two, one, two, nine)]
        phone, log = check_phone([*steps, ("on_connect", [Resume(2, 1)]), ("read", Ack(2, 2))])
        expect([*log, "shown:"], phone.shown, [one, two])
        check_phone([("on_frame", Message(n, 0, "ok"), Ack(n, 0)) for n in range(1, 300)])

    def test_status_is_the_furthest_progress_reported(self):
        steps = [("send", "a", Send(0, "a")), ("send", "b", Send(1, "b"))]
        check_phone([*steps, ("on_frame", Stored(0, 1), None), ("status", 0, Status.SENT)])
        for frame, first, second in [
            (Stored(0, 4), Status.SENT, Status.PENDING),
            (Receipt(3, 3), Status.SENT, Status.PENDING),
            (Receipt(6, 0), Status.DELIVERED, Status.PENDING),
            (Stored(1, 6), Status.DELIVERED, Status.DELIVERED),
            (Receipt(4, 4), Status.READ, Status.DELIVERED),
            (Receipt(7, 0), Status.READ, Status.DELIVERED),
            (Stored(0, 4), Status.READ, Status.DELIVERED),
        ]:
            steps += [("on_frame", frame, None), ("status", 0, first), ("status", 1, second)]
        check_phone([*steps, ("on_connect", [Resume(0, 0)])])

    def test_phone_matches_the_model_on_random_calls(self):
        for rng, size in cases(40, 40):
            model = PhoneModel()
            calls = random_calls(rng, size, *model.methods())
            check_calls("Phone()", Phone(), model, calls, state=["shown"])

    def test_all_phones_converge_after_the_network_recovers(self):
        for rng, size in cases(60, 100):
            members, disk, network, sent = rng.randint(2, 4), Disk(), [], []
            phones, server = [Phone() for _ in range(members)], Server(members, disk)

            def deliver(member, frame, server, phones=phones):
                if isinstance(frame, (Send, Ack, Resume)):
                    return server.on_frame(member, frame)
                reply = phones[member].on_frame(frame)
                return [(member, reply)] if reply else []

            for step in range(size):
                member, action = rng.randrange(members), rng.random()
                if action < 0.15:
                    network.append((member, phones[member].send(f"m{step}")))
                    sent.append(network[-1])
                elif action < 0.25:
                    network += [(member, frame) for frame in phones[member].on_connect()]
                elif action < 0.3:
                    disk = deepcopy(disk)
                    server = Server(members, disk)
                elif network:
                    packet = network.pop(rng.randrange(len(network)))
                    network += [packet] if action > 0.9 else []  # Duplicated.
                    network += deliver(*packet, server) if action > 0.45 else []  # Or else lost.
            for is_reading in [False, False, True]:  # The network recovers.
                for member, phone in enumerate(phones):
                    frames = [phone.read()] if is_reading else phone.on_connect()
                    network += [(member, frame) for frame in frames]
                while network:
                    network += deliver(*network.pop(0), server)

            log = [f"{members} phones, after {size} random events and a recovery"]
            shown = sorted((message.sender, message.text) for message in phones[0].shown)
            expect([*log, "messages on phone 0:"], shown, sorted((m, f.text) for m, f in sent))
            for member, phone in enumerate(phones):
                expect(
                    [*log, f"phone {member} compared with phone 0:"], phone.shown, phones[0].shown
                )
            for member, frame in sent:
                status = phones[member].status(frame.local_id)
                expect([*log, f"the status of {frame} on phone {member}:"], status, Status.READ)
            expect([*log, "disk.queue:"], list(disk.queue), [])


def expect(log, actual, expected):
    if actual != expected:
        raise AssertionError(mismatch("\n".join(log[-14:]), repr(expected), repr(actual)))


def check_server(members, steps):
    """Each step is a restart or a (sender, frame) pair. The replies are compared with a model."""
    disk, log, everyone = Disk(), [f"Server({members}, Disk())"], range(members)
    server, history, delivered, read = Server(members, disk), {}, [0] * members, [0] * members
    for step in steps:
        if step == RESTART:
            log.append(step)
            disk = deepcopy(disk)
            server = Server(members, disk)
            continue
        sender, frame = step
        log.append(f"on_frame({sender}, {frame})")
        if isinstance(frame, Send):
            key, message = (sender, frame.local_id), Message(len(history) + 1, sender, frame.text)
            expected = [] if key in history else [(to, message) for to in everyone]
            expected.append((sender, Stored(frame.local_id, history.setdefault(key, message).seq)))
        else:
            delivered[sender] = max(delivered[sender], frame.delivered)
            read[sender] = max(read[sender], frame.read)
            lowest = [[min(m[:to] + m[to + 1 :]) for m in (delivered, read)] for to in everyone]
            expected = [(to, Receipt(*lowest[to])) for to in everyone]
            if isinstance(frame, Resume):
                expected += [(sender, m) for m in history.values() if m.seq > delivered[sender]]
        actual = server.on_frame(fresh(sender), fresh(frame))
        frames = (
            sorted(out, key=lambda p: (p[0], type(p[1]).__name__)) for out in (actual, expected)
        )
        expect(log, *frames)
        expect([*log, "disk.queue:"], list(disk.queue), list(history.values())[min(delivered) :])


def check_phone(steps):
    """Each step is a method, its arguments and the expected result."""
    phone, log = Phone(), []
    for method, *args, expected in steps:
        log.append(f"{method}({', '.join(map(repr, args))})")
        expect(log, getattr(phone, method)(*fresh(args)), expected)
    return phone, log


def sends(count, sender=0):
    return [(sender, Send(i, f"m{i}")) for i in range(count)]


class PhoneModel:
    def __init__(self):
        self.shown, self.sent, self.seqs, self.receipts, self.seen = [], [], {}, [], 0

    def send(self, text):
        self.sent.append(Send(len(self.sent), text))
        return self.sent[-1]

    def on_connect(self):
        pending = [frame for frame in self.sent if frame.local_id not in self.seqs]
        return [Resume(len(self.shown), self.seen), *pending]

    def on_frame(self, frame):
        if isinstance(frame, Message):
            self.shown += [] if frame in self.shown else [frame]
            return Ack(len(self.shown), self.seen)
        if isinstance(frame, Stored):
            self.seqs[frame.local_id] = frame.seq
        else:
            self.receipts.append(frame)

    def read(self):
        self.seen = len(self.shown)
        return Ack(self.seen, self.seen)

    def status(self, local_id):
        if (seq := self.seqs.get(local_id)) is None:
            return Status.PENDING
        if any(receipt.read >= seq for receipt in self.receipts):
            return Status.READ
        is_delivered = any(receipt.delivered >= seq for receipt in self.receipts)
        return Status.DELIVERED if is_delivered else Status.SENT

    def methods(self):
        """Lists the possible calls. The server stores this phone's messages out of order."""
        return [
            ("send", ["", "ok"]),
            ("on_connect",),
            ("read",),
            ("on_frame", lambda: [*self.shown[-2:], Message(len(self.shown) + 1, 1, "ok")]),
            ("on_frame", lambda: [Stored(n, 1_000 + (n ^ 1)) for n in range(len(self.sent))]),
            ("on_frame", [Receipt(1_000 + n, 1_000 + n - lag) for n in range(3) for lag in (0, 3)]),
            *[("status", lambda: range(len(self.sent)))] * 2,
        ]
