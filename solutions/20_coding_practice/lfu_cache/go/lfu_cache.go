package lfu

import "container/list"

type LFUCache struct {
	capacity int
	elements map[int]*list.Element
	// groups has a list of entries for each use count that occurs, with the least recently used in front.
	groups      map[int]*list.List
	lowestCount int
}

type entry struct {
	key, value, count int
}

func Constructor(capacity int) LFUCache {
	return LFUCache{capacity: capacity, elements: map[int]*list.Element{}, groups: map[int]*list.List{}}
}

func (c *LFUCache) Get(key int) int {
	element, ok := c.elements[key]
	if !ok {
		return -1
	}
	return c.use(element).value
}

func (c *LFUCache) Put(key int, value int) {
	if element, ok := c.elements[key]; ok {
		c.use(element).value = value
		return
	}

	if len(c.elements) == c.capacity {
		c.remove(c.groups[c.lowestCount].Front())
	}
	c.add(&entry{key: key, value: value, count: 1})
	c.lowestCount = 1
}

// use moves an entry to the back of the next group.
func (c *LFUCache) use(element *list.Element) *entry {
	e := c.remove(element)

	// If the lowest group is gone, this entry is about to join the next lowest, so no search is needed.
	if c.groups[c.lowestCount] == nil {
		c.lowestCount++
	}
	e.count++
	c.add(e)
	return e
}

func (c *LFUCache) add(e *entry) {
	if c.groups[e.count] == nil {
		c.groups[e.count] = list.New()
	}
	c.elements[e.key] = c.groups[e.count].PushBack(e)
}

func (c *LFUCache) remove(element *list.Element) *entry {
	e := element.Value.(*entry)
	delete(c.elements, e.key)

	group := c.groups[e.count]
	group.Remove(element)
	if group.Len() == 0 {
		delete(c.groups, e.count)
	}
	return e
}
