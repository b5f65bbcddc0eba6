package reliable_test

import (
	"encoding/binary"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"os"
	"slices"
	"sync"
	"syscall"
	"testing"
	"time"

	. "exercises/03_computer_networks/reliable_udp/go"
	"kit/check"
	"kit/turns"
)

const timeout = 10 * time.Second

var (
	errNetwork = errors.New("network is down")
	errPolling = errors.New("ReadFrom was called 200 times in a row without receiving or sending anything")
)

func address(host byte, port int) *net.UDPAddr {
	return &net.UDPAddr{IP: net.IPv4(127, 0, 0, host), Port: port}
}

func peer() *net.UDPAddr { return address(1, 4000) }

type datagram struct {
	data []byte
	from net.Addr
	err  error
}

// A fakeConn is a net.PacketConn whose deadlines work like those of a real socket.
type fakeConn struct {
	inbox   chan datagram
	onWrite func(data []byte) error

	mu              sync.Mutex
	readDeadline    time.Time
	writeDeadline   time.Time
	deadlineChanged chan struct{}
	deadlineErr     error // If it is set, the next call to SetReadDeadline returns it.
	idleReads       int
	closed          bool
}

func newConn(onWrite func([]byte) error) *fakeConn {
	return &fakeConn{
		inbox:           make(chan datagram, 10_000),
		onWrite:         onWrite,
		deadlineChanged: make(chan struct{}),
	}
}

func hasExpired(deadline time.Time) bool {
	return !deadline.IsZero() && !time.Now().Before(deadline)
}

func (c *fakeConn) ReadFrom(buffer []byte) (int, net.Addr, error) {
	for {
		c.mu.Lock()
		c.idleReads++
		polling := c.idleReads > 200
		deadline := c.readDeadline
		changed := c.deadlineChanged
		c.mu.Unlock()

		if polling {
			return 0, nil, errPolling
		}
		if hasExpired(deadline) {
			return 0, nil, &net.OpError{Op: "read", Net: "udp", Err: os.ErrDeadlineExceeded}
		}
		var expired <-chan time.Time
		if !deadline.IsZero() {
			expired = time.After(time.Until(deadline))
		}

		select {
		case received := <-c.inbox:
			c.mu.Lock()
			c.idleReads = 0
			c.mu.Unlock()
			return copy(buffer, received.data), received.from, received.err
		case <-expired:
		case <-changed:
		}
	}
}

func (c *fakeConn) WriteTo(data []byte, to net.Addr) (int, error) {
	c.mu.Lock()
	defer c.mu.Unlock()

	c.idleReads = 0
	if hasExpired(c.writeDeadline) {
		return 0, &net.OpError{Op: "write", Net: "udp", Err: os.ErrDeadlineExceeded}
	}
	if to.String() != peer().String() {
		return 0, fmt.Errorf("a datagram was sent to %v instead of the peer", to)
	}
	return len(data), c.onWrite(slices.Clone(data))
}

func (c *fakeConn) SetReadDeadline(deadline time.Time) error {
	c.mu.Lock()
	defer c.mu.Unlock()

	if err := c.deadlineErr; err != nil {
		c.deadlineErr = nil
		return err
	}

	c.readDeadline = deadline
	close(c.deadlineChanged)
	c.deadlineChanged = make(chan struct{})
	return nil
}

func (c *fakeConn) SetWriteDeadline(deadline time.Time) error {
	c.mu.Lock()
	defer c.mu.Unlock()

	c.writeDeadline = deadline
	return nil
}

func (c *fakeConn) SetDeadline(deadline time.Time) error {
	return errors.Join(c.SetReadDeadline(deadline), c.SetWriteDeadline(deadline))
}

func (c *fakeConn) LocalAddr() net.Addr { return address(1, 5000) }

func (c *fakeConn) Close() error {
	c.mu.Lock()
	defer c.mu.Unlock()

	c.closed = true
	return nil
}

func messages(count int) [][]byte {
	var result [][]byte
	for i := range count {
		result = append(result, fmt.Append(nil, "message ", i))
	}
	return result
}

// A transfer is a call to Send, whose peer is played by the test.
type transfer struct {
	t       *testing.T
	conn    *fakeConn
	call    *turns.Call[error]
	history check.History
	what    string
	sent    turns.Log[int]
	checked int // How many entries of sent have been checked.
}

func start(t *testing.T, count, window int, first uint16) *transfer {
	x := &transfer{t: t}
	x.conn = newConn(func(data []byte) error {
		if len(data) < 3 || data[0] != 'D' {
			return fmt.Errorf("the datagram %q isn't a data packet", data)
		}
		number := binary.BigEndian.Uint16(data[1:])
		if expected := fmt.Sprint("message ", number-first); string(data[3:]) != expected {
			return fmt.Errorf("packet %d carries %q instead of %q", number, data[3:], expected)
		}
		x.sent.Add(int(number))
		return nil
	})

	config := Config{Window: window, Timeout: timeout, First: first}
	x.what = x.history.Add("Send of %d messages with %+v", count, config)
	x.call = turns.Start(func() error { return Send(x.conn, peer(), messages(count), config) })
	return x
}

func (x *transfer) receive(data []byte, from net.Addr) *transfer {
	x.what = x.history.Add("the datagram %q arrives from %v", data, from)
	x.conn.inbox <- datagram{data: data, from: from}
	return x
}

func (x *transfer) ack(next uint16) *transfer {
	x.what = x.history.Add("an ACK for %d arrives", next)
	x.conn.inbox <- datagram{data: EncodeAck(next), from: peer()}
	return x
}

func (x *transfer) wait(d time.Duration) *transfer {
	x.what = x.history.Add("%v passes", d)
	turns.Advance(d)
	return x
}

// sends checks which packets have been sent since the last check, and that Send is still waiting.
func (x *transfer) sends(expected ...int) {
	x.t.Helper()
	if x.call.Done() {
		check.Fail(x.t, x.what, "Send is still waiting for ACKs", fmt.Sprint("it returned ", x.call.Wait()))
	}
	sent := x.sent.Events()
	check.AnyOrder(x.t, x.what+"\nthe packets that are then sent", sent[x.checked:], expected)
	x.checked = len(sent)
}

func (x *transfer) finishes() {
	x.t.Helper()
	check.NoError(x.t, x.what, x.call.Returns(x.t, x.what))
	check.Equal(x.t, x.what+"\nthe packets that are then sent", x.sent.Events()[x.checked:], nil)
	check.Equal(x.t, "whether Send closed the connection", x.conn.closed, false)
	turns.NoLeaks(x.t, "after Send has returned")
}

func TestSendReturnsOnceEverythingIsAcknowledged(t *testing.T) {
	turns.Explore(t, 2, func(t *testing.T) {
		start(t, 0, 2, 0).finishes()

		x := start(t, 2, 5, 7)
		x.sends(7, 8)
		x.ack(8).sends()
		x.ack(9).finishes()
	})
}

func TestACumulativeAckSlidesTheWindow(t *testing.T) {
	turns.Explore(t, 2, func(t *testing.T) {
		x := start(t, 7, 3, 0)
		x.sends(0, 1, 2)
		x.ack(1).sends(3)
		x.ack(3).sends(4, 5)
		x.ack(6).sends(6)
		x.ack(7).finishes()
	})
}

func TestUselessAcksHaveNoEffect(t *testing.T) {
	turns.Explore(t, 2, func(t *testing.T) {
		x := start(t, 4, 2, 10)
		x.sends(10, 11)
		x.ack(11).sends(12)
		for _, next := range []uint16{11, 11, 11, 10, 14, 40_000} {
			x.ack(next).sends()
		}
		x.ack(13).sends(13)
		x.ack(15).sends()
		x.ack(14).finishes()
	})
}

func TestSequenceNumbersWrapAround(t *testing.T) {
	turns.Explore(t, 2, func(t *testing.T) {
		x := start(t, 6, 3, 65_534)
		x.sends(65_534, 65_535, 0)
		x.ack(0).sends(1, 2)
		x.ack(65_535).sends()
		x.ack(3).sends(3)
		x.ack(4).finishes()
	})
}

func TestEachPacketHasItsOwnTimer(t *testing.T) {
	turns.Explore(t, 2, func(t *testing.T) {
		x := start(t, 3, 2, 0)
		x.sends(0, 1)
		x.wait(4 * time.Second).ack(1).sends(2)
		x.wait(6*time.Second - time.Millisecond).sends()
		x.wait(time.Millisecond).sends(1)
		for range 12 {
			x.wait(4 * time.Second).sends(2)
			x.wait(6 * time.Second).sends(1)
		}
		x.ack(3).finishes()
	})
}

func TestSteadyTrafficDoesNotDelayARetransmission(t *testing.T) {
	turns.Explore(t, 2, func(t *testing.T) {
		x := start(t, 2, 2, 0)
		x.sends(0, 1)
		for range 3 {
			x.wait(3 * time.Second).ack(0).sends()
		}
		x.wait(time.Second).sends(0, 1)
		x.ack(2).finishes()
	})
}

func TestOnlyAcksFromThePeerCount(t *testing.T) {
	turns.Explore(t, 2, func(t *testing.T) {
		x := start(t, 2, 1, 0)
		x.sends(0)
		for _, data := range [][]byte{nil, []byte("A"), EncodeData(1, nil), append(EncodeAck(1), '!')} {
			x.receive(data, peer()).sends()
		}
		x.receive(EncodeAck(1), address(1, 4001)).sends()
		x.receive(EncodeAck(1), address(2, 4000)).sends()
		x.ack(1).sends(1)
		x.ack(2).finishes()
	})
}

func TestConnectionErrorsAreReturned(t *testing.T) {
	turns.Explore(t, 2, func(t *testing.T) {
		// ETIMEDOUT is a timeout, but it isn't an expired read deadline.
		for _, failure := range []error{errNetwork, syscall.ETIMEDOUT} {
			x := start(t, 1, 1, 0)
			x.sends(0)
			x.conn.inbox <- datagram{err: &net.OpError{Op: "read", Net: "udp", Err: failure}}
			what := fmt.Sprintf("Send, if ReadFrom fails with %q", failure)
			check.ErrorIs(t, what, x.call.Returns(t, what), failure)
		}

		for failing, packet := range []string{"a new packet", "a retransmission"} {
			writes := 0
			conn := newConn(func([]byte) error {
				writes++
				if writes > failing {
					return errNetwork
				}
				return nil
			})
			config := Config{Window: 1, Timeout: timeout}
			call := turns.Start(func() error { return Send(conn, peer(), messages(1), config) })
			turns.Advance(time.Duration(failing) * timeout)
			what := "Send, if WriteTo fails for " + packet
			check.ErrorIs(t, what, call.Returns(t, what), errNetwork)
		}

		expectDeadlineError(t)
	})
}

// expectDeadlineError makes the first call to SetReadDeadline fail.
func expectDeadlineError(t *testing.T) {
	conn := newConn(func([]byte) error { return nil })
	conn.deadlineErr = errNetwork
	config := Config{Window: 1, Timeout: timeout}
	call := turns.Start(func() error { return Send(conn, peer(), messages(1), config) })
	turns.Settle()

	conn.mu.Lock()
	hasFailed := conn.deadlineErr == nil
	conn.deadlineErr = nil
	conn.mu.Unlock()

	if !hasFailed {
		// A sender that has its own timers doesn't need a deadline while it waits.
		conn.inbox <- datagram{data: EncodeAck(1), from: peer()}
		const what = "Send of 1 message, after its ACK arrives"
		check.NoError(t, what, call.Returns(t, what))
		return
	}

	const what = "Send, if SetReadDeadline fails"
	check.ErrorIs(t, what, call.Returns(t, what), errNetwork)
}

// A network drops a third of the datagrams, duplicates some, and delays the rest at random.
type network struct {
	mu  sync.Mutex
	rng *rand.Rand
}

func (n *network) carry(deliver func()) {
	n.mu.Lock()
	defer n.mu.Unlock()

	for range check.Pick(n.rng, 0, 0, 1, 1, 1, 2) {
		time.AfterFunc(time.Duration(n.rng.Int64N(int64(timeout))), deliver)
	}
}

func TestEveryMessageArrivesOverALossyNetwork(t *testing.T) {
	for rng, count := range check.Cases(8, 40) {
		config := Config{Window: check.Pick(rng, 1, 4, 16), Timeout: timeout, First: 65_530}
		turns.Explore(t, 1, func(t *testing.T) {
			lossy := &network{rng: rng}
			var mu sync.Mutex
			receiver := &Receiver{Next: config.First}
			var conn *fakeConn
			conn = newConn(func(data []byte) error {
				lossy.carry(func() {
					mu.Lock()
					ack := receiver.Receive(data)
					mu.Unlock()
					lossy.carry(func() { conn.inbox <- datagram{data: ack, from: peer()} })
				})
				return nil
			})

			call := turns.Start(func() error { return Send(conn, peer(), messages(count), config) })
			turns.Advance(time.Hour)
			what := fmt.Sprintf("Send of %d messages with %+v, after an hour on a lossy network",
				count, config)
			check.NoError(t, what, call.Returns(t, what))

			mu.Lock()
			defer mu.Unlock()
			check.Equal(t, "the messages delivered by "+what,
				fmt.Sprintf("%q", receiver.Delivered), fmt.Sprintf("%q", messages(count)))
		})
	}
}

func listen(t *testing.T) *net.UDPConn {
	conn, err := net.ListenUDP("udp4", address(1, 0))
	check.NoError(t, "listening on loopback", err)
	t.Cleanup(func() { conn.Close() })
	return conn
}

func TestSendWorksOnRealSockets(t *testing.T) {
	client := listen(t)
	server := listen(t)
	// Only a call that hangs is still running when this timer fires.
	defer time.AfterFunc(10*time.Second, func() { client.Close() }).Stop()

	delivered := make(chan [][]byte, 1)
	go func() {
		var receiver Receiver
		buffer := make([]byte, MaxDatagram)
		for {
			n, from, err := server.ReadFrom(buffer)
			if err != nil {
				delivered <- receiver.Delivered
				return
			}
			server.WriteTo(receiver.Receive(buffer[:n]), from)
		}
	}()

	config := Config{Window: 4, Timeout: time.Second}
	err := Send(client, server.LocalAddr().(*net.UDPAddr), messages(10), config)
	if errors.Is(err, net.ErrClosed) {
		check.Fail(t, "Send of 10 messages on loopback", "it returns nil",
			"it ran until its socket was closed")
	}
	check.NoError(t, "Send of 10 messages on loopback", err)
	server.Close()
	check.Equal(t, "the messages delivered on loopback",
		fmt.Sprintf("%q", <-delivered), fmt.Sprintf("%q", messages(10)))
}
