package queue

type MyQueue struct {
	// The newest value is on top of in, and the oldest is on top of out.
	in, out []int
}

func Constructor() MyQueue {
	return MyQueue{}
}

func (q *MyQueue) Push(x int) {
	q.in = append(q.in, x)
}

func (q *MyQueue) Pop() int {
	oldest := q.Peek()
	q.out = q.out[:len(q.out)-1]
	return oldest
}

func (q *MyQueue) Peek() int {
	if len(q.out) == 0 {
		for len(q.in) > 0 {
			top := len(q.in) - 1
			q.in, q.out = q.in[:top], append(q.out, q.in[top])
		}
	}
	return q.out[len(q.out)-1]
}

func (q *MyQueue) Empty() bool {
	return len(q.in) == 0 && len(q.out) == 0
}
