package blocklist_test

import (
	"cmp"
	"fmt"
	"net/netip"
	"slices"
	"strings"
	"testing"

	. "exercises/16_security/address_blocks/go"
	"kit/check"
)

var special = []string{"10.0.0.0/8", "172.16.0.0/12", "fe80::/10", "100.64.0.0/10"}

func parse(t *testing.T, entries []string) (Blocklist, error) {
	defer check.ReportPanic(t, fmt.Sprintf("Parse(%q)", entries))
	return Parse(slices.Clone(entries))
}

// expect takes "" for the zero Addr.
func expect(t *testing.T, entries []string, public bool, addresses ...string) {
	t.Helper()
	blocks, err := parse(t, entries)
	check.NoError(t, fmt.Sprintf("Parse(%q)", entries), err)
	for _, address := range addresses {
		func() {
			what := fmt.Sprintf("IsPublic(%s) with the blocks %v", cmp.Or(address, "netip.Addr{}"), entries)
			defer check.ReportPanic(t, what)
			ip, _ := netip.ParseAddr(address)
			check.Equal(t, what, blocks.IsPublic(ip), public)
		}()
	}
}

func TestAnInvalidEntryIsAnError(t *testing.T) {
	for _, bad := range []string{"192.168.0.0/33", "192.168.0.0", "192.168.0/24", "fc00::/129", "intranet", ""} {
		for i := range len(special) + 1 {
			entries := slices.Insert(slices.Clone(special), i, bad)
			if _, err := parse(t, entries); err == nil || !strings.Contains(err.Error(), bad) {
				check.Fail(t, fmt.Sprintf("Parse(%q)", entries), fmt.Sprintf("an error that includes %q", bad), check.Show(err))
			}
		}
	}
}

func TestAPublicAddressIsOutsideEveryBlock(t *testing.T) {
	expect(t, special, false, "10.0.0.0", "10.255.255.255", "172.16.0.0", "172.31.255.255", "febf::1", "100.127.255.255")
	expect(t, special, true, "9.255.255.255", "11.0.0.0", "172.15.255.255", "172.32.0.0", "fec0::", "100.1.2.3")
	expect(t, nil, true, "192.0.2.1", "10.0.0.1", "::1", "0.0.0.0")
}

func TestABlockCoversOnlyItsOwnIPVersion(t *testing.T) {
	expect(t, []string{"::/0"}, true, "192.0.2.1")
	expect(t, []string{"0.0.0.0/0"}, true, "2001:db8::1")
	mixed := []string{"::1/128", "10.0.0.0/8"}
	expect(t, mixed, true, "192.0.2.1", "0.0.0.1", "a00::")
	expect(t, mixed, false, "10.0.0.1", "::1")
}

func TestBlocksMayOverlap(t *testing.T) {
	for _, inner := range []string{"10.1.0.0/16", "10.0.0.0/16", "10.0.0.0/8"} {
		for _, entries := range [][]string{{inner, "10.0.0.0/8"}, {"10.0.0.0/8", inner}} {
			expect(t, entries, false, "10.0.0.1", "10.1.0.1", "10.2.0.1")
		}
	}
}

func TestOnlyTheLeadingBitsMatter(t *testing.T) {
	for _, address := range []string{"203.0.113.77", "2001:db8::a5"} {
		base := netip.MustParseAddr(address)
		for length := range base.BitLen() + 1 {
			entries := []string{fmt.Sprintf("%s/%d", base, length)}
			expect(t, entries, false, address)
			for bit := range base.BitLen() {
				flipped := base.AsSlice()
				flipped[bit/8] ^= 0x80 >> (bit % 8)
				ip, _ := netip.AddrFromSlice(flipped)
				expect(t, entries, bit < length, ip.String())
			}
		}
	}
}

func TestAMappedAddressCountsAsIPv4(t *testing.T) {
	expect(t, special, false, "::ffff:172.16.0.1", "::ffff:10.0.0.1", "::ffff:10.0.0.1%eth0")
	expect(t, special, true, "::ffff:172.32.0.0", "2001:db8::ffff:10.0.0.1")
	expect(t, []string{"::/0"}, true, "::ffff:192.0.2.1")
}

func TestAZoneMakesNoDifference(t *testing.T) {
	expect(t, special, false, "fe80::1%eth0")
	expect(t, special, true, "2001:db8::1%eth0")
}

func TestTheZeroAddrIsNotPublic(t *testing.T) {
	expect(t, special, false, "")
	expect(t, nil, false, "")
}
