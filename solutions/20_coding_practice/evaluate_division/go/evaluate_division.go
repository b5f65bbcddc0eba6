package division

// An edge leads to a unit that is factor times as large.
type edge struct {
	to     string
	factor float64
}

// A measure is a unit's size, relative to the root of its connected component.
type measure struct {
	root string
	size float64
}

func calcEquation(equations [][]string, values []float64, queries [][]string) []float64 {
	edges := map[string][]edge{}
	for i, equation := range equations {
		a, b := equation[0], equation[1]
		edges[a] = append(edges[a], edge{b, 1 / values[i]})
		edges[b] = append(edges[b], edge{a, values[i]})
	}

	// Every path to a unit gives the same size, so one visit is enough.
	measures := map[string]measure{}
	var visit func(unit, root string, size float64)
	visit = func(unit, root string, size float64) {
		if _, visited := measures[unit]; visited {
			return
		}
		measures[unit] = measure{root, size}
		for _, next := range edges[unit] {
			visit(next.to, root, size*next.factor)
		}
	}
	for _, equation := range equations {
		visit(equation[0], equation[0], 1)
	}

	results := make([]float64, len(queries))
	for i, query := range queries {
		a, aIsKnown := measures[query[0]]
		b, bIsKnown := measures[query[1]]
		if aIsKnown && bIsKnown && a.root == b.root {
			results[i] = a.size / b.size
		} else {
			results[i] = -1
		}
	}
	return results
}
