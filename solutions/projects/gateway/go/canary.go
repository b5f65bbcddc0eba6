package main

import (
	"hash/fnv"
	"log"
)

// A canary decides which users get the new version.
type canary struct{ percent, failuresLeft int }

func (c *canary) includes(user string) bool {
	hash := fnv.New32a()
	hash.Write([]byte(user))
	return user != "" && int(hash.Sum32()%100) < c.percent
}

func (c *canary) recordFailure() {
	c.failuresLeft--
	if c.failuresLeft == 0 {
		c.percent = 0
		log.Print("rolled back the canary")
	}
}
