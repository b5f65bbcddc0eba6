package effort

import "container/heap"

var directions = [][2]int{{-1, 0}, {1, 0}, {0, -1}, {0, 1}}

// A path ends in a cell, and needs this much effort.
type path struct{ effort, row, col int }

// pathHeap implements heap.Interface, with the least effort on top.
type pathHeap []path

func (h pathHeap) Len() int           { return len(h) }
func (h pathHeap) Less(i, j int) bool { return h[i].effort < h[j].effort }
func (h pathHeap) Swap(i, j int)      { h[i], h[j] = h[j], h[i] }
func (h *pathHeap) Push(x any)        { *h = append(*h, x.(path)) }

func (h *pathHeap) Pop() any {
	last := (*h)[len(*h)-1]
	*h = (*h)[:len(*h)-1]
	return last
}

func minimumEffortPath(heights [][]int) int {
	rows, cols := len(heights), len(heights[0])
	done := make([][]bool, rows)
	for row := range done {
		done[row] = make([]bool, cols)
	}

	// This is Dijkstra's algorithm. The last cell is always reachable, so the heap never runs out.
	paths := &pathHeap{{effort: 0, row: 0, col: 0}}
	for {
		best := heap.Pop(paths).(path)
		if best.row == rows-1 && best.col == cols-1 {
			return best.effort
		}
		// Only the first path that is popped for a cell counts, because no later one needs less effort.
		if done[best.row][best.col] {
			continue
		}
		done[best.row][best.col] = true

		for _, direction := range directions {
			row, col := best.row+direction[0], best.col+direction[1]
			if row < 0 || row >= rows || col < 0 || col >= cols || done[row][col] {
				continue
			}
			climb := heights[row][col] - heights[best.row][best.col]
			heap.Push(paths, path{max(best.effort, climb, -climb), row, col})
		}
	}
}
