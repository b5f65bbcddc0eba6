package main

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

const slotCount = 16384

// A cluster knows the address of the node that owns each hash slot.
type cluster struct {
	ownAddress string
	owners     [slotCount]string
}

func parseCluster(nodes, ownAddress string) (*cluster, error) {
	c := &cluster{ownAddress: ownAddress}
	for node := range strings.SplitSeq(nodes, ",") {
		address, slots, _ := strings.Cut(node, "=")
		var low, high uint
		if _, err := fmt.Sscanf(slots, "%d-%d", &low, &high); err != nil {
			return nil, fmt.Errorf("%q isn't IP:PORT=FIRST-LAST", node)
		}
		for slot := low; slot <= high; slot++ {
			if slot >= slotCount || c.owners[slot] != "" {
				return nil, fmt.Errorf("slot %d is repeated or too high", slot)
			}
			c.owners[slot] = address
		}
	}
	if slot := slices.Index(c.owners[:], ""); slot >= 0 {
		return nil, fmt.Errorf("slot %d has no owner", slot)
	}
	return c, nil
}

// check returns an error unless the keys are all in one slot that this node owns.
func (c *cluster) check(keys []string) error {
	slot := keySlot(keys[0])
	for _, key := range keys[1:] {
		if keySlot(key) != slot {
			return errors.New("CROSSSLOT the keys are in different slots")
		}
	}
	if owner := c.owners[slot]; owner != c.ownAddress {
		return fmt.Errorf("MOVED %d %s", slot, owner)
	}
	return nil
}

func keySlot(key string) int {
	_, rest, _ := strings.Cut(key, "{")
	if tag, _, closed := strings.Cut(rest, "}"); closed && tag != "" {
		key = tag
	}
	return int(crc16(key)) % slotCount
}

// crc16 computes CRC-16/XMODEM.
func crc16(data string) uint16 {
	var crc uint16
	for _, b := range []byte(data) {
		crc ^= uint16(b) << 8
		for range 8 {
			if crc&0x8000 != 0 {
				crc = crc<<1 ^ 0x1021
			} else {
				crc <<= 1
			}
		}
	}
	return crc
}
