package fetcher_test

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"embed"
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io"
	"io/fs"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/iotest"

	. "exercises/16_security/sec_ssrf_guard/go"
	"kit/check"
)

//go:embed [^._]*.go
var sources embed.FS

// offline lists the names that are allowed from packages that can also reach the network.
var offline = map[string]*regexp.Regexp{
	"net":      regexp.MustCompile(`^(Conn|(Split|Join)HostPort|IP.*|Parse.*|CIDRMask|(TCP)?Addr.*|.*Err.*)$`),
	"net/http": regexp.MustCompile(`^(Request|Response|Header|MaxBytes.*|Err.*|Status.*|Method.*)$`),
}

var online = regexp.MustCompile(
	`^(net/(http/.*|rpc.*|smtp|textproto)|crypto/tls|log/syslog|os/exec|syscall)$`)

const public, public6, loopback = "203.0.113.9", "2001:db8::9", "127.0.0.1"

func TestInternalNetworksAreNotPublic(t *testing.T) {
	requireOffline(t)
	edges(func(addr netip.Addr, isPublic bool) { expectPublic(t, addr, isPublic) })
	expectPublic(t, netip.Addr{}, false)
}

func TestMappingAndZonesMakeNoDifference(t *testing.T) {
	requireOffline(t)
	edges(func(addr netip.Addr, isPublic bool) {
		expectPublic(t, netip.AddrFrom16(addr.As16()), isPublic)
		expectPublic(t, netip.AddrFrom16(addr.As16()).WithZone("eth0"), isPublic)
	})
}

func tryURLs(t *testing.T, what string, call func(*url.URL) error) {
	requireOffline(t)
	try := func(expected error, urls ...string) {
		for _, text := range urls {
			u, _ := url.Parse(text)
			defer check.ReportPanic(t, what+text)
			check.ErrorIs(t, what+text, call(u), expected)
		}
	}
	try(nil, "http://a.example", "HTTPS://A.example/@ann?x=:22", "http://a.example:443", "https://a.example:80",
		"http://[2001:db8::9]/", "https://[2001:db8::9]:443", "http://localhost.example", "http://10.example")
	try(ErrBlocked, "ftp://a.example", "ftp://a.example:80", "file:///a", "httpx://a.example", "//a.example",
		"http:a.example", "http:///a", "http://:80", "http://ann@a.example", "https://:pw@a.example:443",
		"http://a.example:8080", "https://a.example:4430", "http://a.example:0", "http://a.example:65616",
		"http://[2001:db8::9]:22")
}

func TestOnlyPlainWebURLsAreAccepted(t *testing.T) { tryURLs(t, "CheckURL of ", CheckURL) }

func resolving(addrs ...string) *network {
	dns := map[string][]string{"pics.example": addrs, "admin.example": {loopback}, "0x7f.1": {loopback}}
	return &network{dns: dns}
}

func (n *network) dial(t *testing.T, address string, expected error, connected ...string) {
	requireOffline(t)
	what := fmt.Sprintf("Dial(%q)", address)
	if host, _, _ := net.SplitHostPort(address); n.dns[host] != nil {
		what += fmt.Sprint(", whose host resolves to ", n.dns[host])
	}
	if n.rebind {
		what += " at first, and then to " + loopback
	}
	defer check.ReportPanic(t, what)
	conn, err := Dial(context.WithValue(t.Context(), n, true), n, address)
	check.ErrorIs(t, "the error from "+what, err, expected)
	check.Equal(t, "the connections made by "+what, n.connected, connected)
	check.Equal(t, "whether every call got ctx in "+what, !n.lostContext, true)
	if err == nil {
		check.Equal(t, "whether there is a connection from "+what, conn != nil, true)
		conn.Close()
	}
}

func TestEveryAddressOfAHostMustBePublic(t *testing.T) {
	for _, addrs := range [][]string{{loopback}, {public, loopback}, {public, "::1", public6},
		{loopback, public}, {public, "100.64.0.0"}, {"::ffff:127.0.0.1"}, {}} {
		resolving(addrs...).dial(t, "pics.example:80", ErrBlocked)
	}
	for _, address := range []string{"127.0.0.1:80", "[::1]:443", "[::1%lo]:80", "0x7f.1:80"} {
		resolving().dial(t, address, ErrBlocked)
	}
}

func TestConnectsToTheValidatedAddress(t *testing.T) {
	resolving(public, "203.0.113.1").dial(t, "pics.example:80", nil, public+":80")
	resolving(public6, public).dial(t, "pics.example:443", nil, "["+public6+"]:443")
	resolving().dial(t, "["+public6+"]:80", nil, "["+public6+"]:80")
	n := resolving(public)
	n.rebind = true
	n.dial(t, "pics.example:80", nil, public+":80")
}

func TestNetworkErrorsReachTheCaller(t *testing.T) {
	n := resolving(public, public6)
	n.lookupErr = errors.New("the lookup timed out")
	n.dial(t, "pics.example:80", n.lookupErr)
	n.lookupErr, n.connectErr = nil, errors.New("connection refused")
	n.dial(t, "pics.example:80", n.connectErr, public+":80")
}

func fetch(t *testing.T, expected error, connections int, redirects ...string) {
	requireOffline(t)
	n, what := resolving(public), "Fetch of a URL with the redirects "+check.Show(redirects)
	defer check.ReportPanic(t, what)
	n.redirects = redirects
	data, err := Fetch(t.Context(), n, "http://pics.example/go")
	check.ErrorIs(t, "the error from "+what, err, expected)
	check.Equal(t, "the connections made by "+what, n.connected,
		slices.Repeat([]string{public + ":80"}, connections))
	if err == nil {
		check.Equal(t, what, string(data), "picture")
	}
}

func TestEveryRedirectIsChecked(t *testing.T) {
	first, _ := http.NewRequest("GET", "http://a.example/", nil)
	tryURLs(t, "CheckRedirect to ", func(u *url.URL) error {
		return CheckRedirect(&http.Request{URL: u, Header: http.Header{}}, []*http.Request{first})
	})
	fetch(t, ErrBlocked, 1, "http://admin.example/")
	fetch(t, ErrBlocked, 3, "/a", "/b", "//pics.example:8080/")
}

func TestFollowsUpToThreeRedirects(t *testing.T) {
	fetch(t, nil, 1)
	fetch(t, nil, 4, "/a", "b", "http://"+public+"/c")
	fetch(t, ErrBlocked, 4, "/a", "/b", "/c", "/d")
}

func TestTheBodyIsLimited(t *testing.T) {
	requireOffline(t)
	for _, size := range []int{0, 7, MaxBytes, MaxBytes + 1, 10 * MaxBytes} {
		what, text := fmt.Sprintf("ReadBody of %d bytes", size), strings.Repeat("0123456789", MaxBytes)[:size]
		defer check.ReportPanic(t, what)
		for _, wrap := range []func(io.Reader) io.Reader{iotest.HalfReader, iotest.DataErrReader} {
			body := strings.NewReader(text)
			if data, err := ReadBody(wrap(body)); size > MaxBytes {
				check.ErrorIs(t, "the error from "+what, err, ErrBlocked)
			} else {
				check.NoError(t, what, err)
				check.Equal(t, what, string(data), text)
			}
			// DataErrReader reads up to 1 KiB ahead.
			check.AtMost(t, "the bytes read by "+what, size-body.Len(), MaxBytes+65<<10)
		}
	}
	for _, size := range []int{3, MaxBytes} {
		start := bytes.NewReader(make([]byte, size))
		_, err := ReadBody(io.MultiReader(start, iotest.ErrReader(io.ErrUnexpectedEOF)))
		check.ErrorIs(t, fmt.Sprintf("ReadBody when a read fails after %d bytes", size), err, io.ErrUnexpectedEOF)
	}
}

// requireOffline ends a test before it hands an address to code that might really connect to it.
func requireOffline(t *testing.T) {
	files, _ := fs.Glob(sources, "*.go")
	for _, name := range files {
		if name == "fetch.go" || strings.HasSuffix(name, "_test.go") {
			continue
		}
		refuse := func(use string) {
			t.Fatalf("%s uses %s, which could reach the real network, so your code wasn't called.\n"+
				"Use only the Network that Dial receives.", name, use)
		}
		source, _ := sources.ReadFile(name)
		file, _ := parser.ParseFile(token.NewFileSet(), name, source, 0)
		allowed := map[string]*regexp.Regexp{}
		for _, spec := range file.Imports {
			imported, _ := strconv.Unquote(spec.Path.Value)
			alias := cmp.Or(spec.Name, ast.NewIdent(path.Base(imported))).Name
			if online.MatchString(imported) || alias == "." && offline[imported] != nil {
				refuse(imported)
			}
			allowed[alias] = offline[imported]
		}
		for node := range ast.Preorder(file) {
			if use, ok := node.(*ast.SelectorExpr); ok {
				// A variable with the name of a package has an Obj.
				pkg, ok := use.X.(*ast.Ident)
				if ok && pkg.Obj == nil && allowed[pkg.Name] != nil && !allowed[pkg.Name].MatchString(use.Sel.Name) {
					refuse(pkg.Name + "." + use.Sel.Name)
				}
			}
		}
	}
}

// A network serves HTTP over in-memory pipes.
type network struct {
	dns                   map[string][]string
	rebind                bool // Whether a name leads to loopback after its first lookup.
	lookupErr, connectErr error
	redirects             []string // The targets of the next responses.
	connected             []string
	lostContext           bool
}

func (n *network) Lookup(ctx context.Context, host string) (addrs []netip.Addr, err error) {
	n.lostContext = n.lostContext || ctx.Done() == nil || ctx.Value(n) == nil
	if addr, err := netip.ParseAddr(host); err == nil {
		return []netip.Addr{addr}, nil
	}
	if n.lookupErr != nil {
		return nil, n.lookupErr
	}
	for _, text := range n.dns[host] {
		addrs = append(addrs, netip.MustParseAddr(text))
	}
	if n.rebind {
		n.dns[host] = []string{loopback}
	}
	return addrs, nil
}

func (n *network) Connect(ctx context.Context, address string) (net.Conn, error) {
	host, port, err := net.SplitHostPort(address)
	if err != nil {
		return nil, err
	}
	addrs, err := n.Lookup(ctx, host)
	if len(addrs) == 0 {
		return nil, cmp.Or(err, errors.New("no such host"))
	}
	n.connected = append(n.connected, net.JoinHostPort(addrs[0].Unmap().String(), port))
	if n.connectErr != nil {
		return nil, n.connectErr
	}
	response := "HTTP/1.1 200 OK\r\n\r\npicture"
	if len(n.redirects) > 0 {
		response, n.redirects = "HTTP/1.1 302 Found\r\nLocation: "+n.redirects[0]+"\r\n\r\n", n.redirects[1:]
	}
	client, server := net.Pipe()
	go func() {
		defer server.Close()
		if _, err := http.ReadRequest(bufio.NewReader(server)); err == nil {
			io.WriteString(server, response)
		}
	}()
	return client, nil
}

func expectPublic(t *testing.T, addr netip.Addr, expected bool) {
	what := fmt.Sprintf("IsPublic(%v)", addr)
	defer check.ReportPanic(t, what)
	check.Equal(t, what, IsPublic(addr), expected)
}

// edges calls f with the first and last address of each internal network, and with their neighbors.
func edges(f func(addr netip.Addr, isPublic bool)) {
	for _, prefix := range Internal {
		raw := prefix.Addr().AsSlice()
		for bit := prefix.Bits(); bit < 8*len(raw); bit++ {
			raw[bit/8] |= 0x80 >> (bit % 8)
		}
		last, _ := netip.AddrFromSlice(raw)
		f(prefix.Addr(), false)
		f(last, false)
		f(last.Next(), true)
		if before := prefix.Addr().Prev(); before.IsValid() {
			f(before, true)
		}
	}
}
