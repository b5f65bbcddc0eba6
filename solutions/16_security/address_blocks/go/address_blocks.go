package blocklist

import (
	"fmt"
	"net/netip"
)

// A Blocklist holds the blocks whose addresses are not public.
type Blocklist []netip.Prefix

// Parse builds a blocklist from entries such as "10.0.0.0/8".
func Parse(entries []string) (Blocklist, error) {
	var blocks Blocklist
	for _, entry := range entries {
		block, err := netip.ParsePrefix(entry)
		if err != nil {
			return nil, fmt.Errorf("parsing the blocklist: %w", err)
		}
		blocks = append(blocks, block)
	}
	return blocks, nil
}

// IsPublic reports whether ip is a valid address outside every block.
func (b Blocklist) IsPublic(ip netip.Addr) bool {
	// Contains would miss a mapped address, and any address with a zone.
	ip = ip.Unmap().WithZone("")
	for _, block := range b {
		if block.Contains(ip) {
			return false
		}
	}
	return ip.IsValid()
}
