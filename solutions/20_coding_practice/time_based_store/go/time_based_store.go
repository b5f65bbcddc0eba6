package timemap

import "sort"

type TimeMap struct {
	// Timestamps only increase, so appending keeps each history sorted.
	histories map[string][]version
}

type version struct {
	timestamp int
	value     string
}

func Constructor() TimeMap {
	return TimeMap{histories: map[string][]version{}}
}

func (m *TimeMap) Set(key string, value string, timestamp int) {
	m.histories[key] = append(m.histories[key], version{timestamp, value})
}

func (m *TimeMap) Get(key string, timestamp int) string {
	// An unknown key has a nil history, which needs no special case.
	history := m.histories[key]

	firstNewer := sort.Search(len(history), func(i int) bool { return history[i].timestamp > timestamp })
	if firstNewer == 0 {
		return ""
	}
	return history[firstNewer-1].value
}
