package cables

import (
	"math"
	"slices"
)

func minCostConnectPoints(points [][]int) int {
	// cost is a site's distance to the network.
	type site struct{ x, y, cost int }
	remaining := make([]site, len(points))
	for i, point := range points {
		remaining[i] = site{point[0], point[1], math.MaxInt}
	}
	remaining[0].cost = 0
	total, nearest := 0, 0
	for len(remaining) > 0 {
		added := remaining[nearest]
		total += added.cost
		remaining = slices.Delete(remaining, nearest, nearest+1)
		nearest = 0
		for i := range remaining {
			s := &remaining[i]
			s.cost = min(s.cost, abs(s.x-added.x)+abs(s.y-added.y))
			if s.cost < remaining[nearest].cost {
				nearest = i
			}
		}
	}
	return total
}

func abs(x int) int { return max(x, -x) }
