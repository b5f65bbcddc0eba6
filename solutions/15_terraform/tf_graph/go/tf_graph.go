package tfgraph

import (
	"maps"
	"slices"
	"strings"
)

var builtIn = []string{"var", "each", "count", "self", "path", "terraform"}

// References returns the addresses in an expression, including those of local values.
func References(expr Expr) []string {
	found := map[string]bool{}
	collect(found, builtIn, expr)
	return slices.Sorted(maps.Keys(found))
}

// collect adds the addresses in exprs to found, except for references that start with a bound name.
func collect(found map[string]bool, bound []string, exprs ...Expr) {
	for _, expr := range exprs {
		switch e := expr.(type) {
		case Ref:
			if slices.Contains(bound, e[0]) {
				continue
			}

			// An address is TYPE.NAME or data.TYPE.NAME. Any further names are attributes.
			length := 2
			if e[0] == "data" {
				length = 3
			}
			found[strings.Join(e[:length], ".")] = true
		case Template:
			collect(found, bound, e...)
		case List:
			collect(found, bound, e...)
		case Index:
			collect(found, bound, e.Collection, e.Key)
		case Conditional:
			collect(found, bound, e.If, e.Then, e.Else)
		case Call:
			collect(found, bound, e.Args...)
		case For:
			// The loop's variables shadow other names in its body, but not in its collection.
			collect(found, bound, e.Collection)
			collect(found, slices.Concat(bound, e.Vars), e.Value, e.If)
		}
	}
}

// Graph maps each resource and data source to its dependencies.
func Graph(config []Block) map[string][]string {
	graph := map[string][]string{}
	locals := map[string][]string{}
	for _, block := range config {
		labels := strings.Join(block.Labels, ".")
		switch block.Type {
		case "resource":
			graph[labels] = blockReferences(block)
		case "data":
			graph["data."+labels] = blockReferences(block)
		case "locals":
			for name, expr := range block.Attributes {
				locals["local."+name] = References(expr)
			}
		}
	}

	// Blocks come in any order, so local values can only be expanded once all of them are known.
	for address, references := range graph {
		graph[address] = expand(references, locals)
	}
	return graph
}

func blockReferences(block Block) []string {
	var references []string
	for _, expr := range block.Attributes {
		references = append(references, References(expr)...)
	}
	for _, nested := range block.Blocks {
		references = append(references, blockReferences(nested)...)
	}
	return references
}

// expand replaces each local value in the queue with the addresses that it leads to, using
// breadth-first search (BFS).
func expand(queue []string, locals map[string][]string) []string {
	var dependencies []string
	seen := map[string]bool{}
	for len(queue) > 0 {
		address := queue[0]
		queue = queue[1:]

		// This removes duplicates, and ends the search even if local values form a cycle.
		if seen[address] {
			continue
		}
		seen[address] = true

		if references, isLocal := locals[address]; isLocal {
			queue = append(queue, references...)
		} else {
			dependencies = append(dependencies, address)
		}
	}

	slices.Sort(dependencies)
	return dependencies
}
