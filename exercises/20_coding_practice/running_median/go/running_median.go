// # Find Median from Data Stream
//
// Measurements arrive one at a time, and a dashboard shows their median. Implement `MedianFinder`.
//
// 1. `AddNum` adds a value between -100,000 and 100,000. Values may repeat.
// 2. `FindMedian` returns the middle value in sorted order. For an even number of values, it returns
//    the mean of the two middle values. It is never called before the first `AddNum`.
// 3. Don't sort or scan the values for each call. Aim for O(log n) time in `AddNum` and O(1) in
//    `FindMedian`. Inserting into a sorted slice takes O(n) time, which is too slow.
//
// Example: after `AddNum(6)` and `AddNum(1)`, `FindMedian()` returns 3.5. After `AddNum(9)`, it
// returns 6.
//
// How it's tested: sequences of operations are checked by sorting. In streams of up to 200,000
// values, the median is read after each one, and the time per call may grow only slowly.

package median

type MedianFinder struct {
	// Add your fields here.
}

func Constructor() MedianFinder {
	panic("step 1: keep the lower and upper halves in heaps")
}

func (m *MedianFinder) AddNum(num int) {
	panic("step 2: add the value and rebalance the halves")
}

func (m *MedianFinder) FindMedian() float64 {
	panic("step 3: read the tops of the heaps")
}
