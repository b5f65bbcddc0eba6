// # Match IP addresses against CIDR blocks
//
// Before your server fetches something on a user's behalf, it has to know whether the address is on
// the public internet or inside your own network. Write that check with `net/netip`. The user
// chooses how the address is written.
//
// 1. `Parse` reads IPv4 and IPv6 blocks in CIDR notation. If an entry is invalid, it returns an
//    error that includes the entry.
// 2. An address is public if it is outside all of the listed blocks. A block such as
//    `172.16.0.0/12` contains the addresses of its IP version that share its first 12 bits.
// 3. An IPv4-mapped IPv6 address, such as `::ffff:10.0.0.1`, counts as its IPv4 address. Blocks are
//    never written in this form.
// 4. An IPv6 zone, such as the interface name in `fe80::1%eth0`, makes no difference.
// 5. The zero `netip.Addr`, which a failed parse returns, is never public.
//
// Example: with only `172.16.0.0/12` on the list, `172.32.0.0` is public, but `172.31.255.255` and
// `::ffff:172.16.0.1` are not.
//
// How it's tested: the tests check both ends of real blocks, and every bit at every prefix length.
// The addresses are only numbers here, and nothing is sent.

package blocklist

import "net/netip"

// A Blocklist holds the blocks whose addresses are not public.
type Blocklist []netip.Prefix

// Parse builds a blocklist from entries such as "10.0.0.0/8".
func Parse(entries []string) (Blocklist, error) {
	panic("step 1: parse every entry")
}

// IsPublic reports whether ip is a valid address outside every block.
func (b Blocklist) IsPublic(ip netip.Addr) bool {
	panic("step 2: check the address against every block")
}
