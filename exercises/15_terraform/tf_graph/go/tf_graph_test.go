package tfgraph_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	. "exercises/15_terraform/tf_graph/go"
	"kit/check"
)

func TestAnAddressIsTheStartOfAReference(t *testing.T) {
	for _, address := range []string{"aws_vpc.main", "local.x", "data.image.a", "database.data"} {
		expect(t, ref(address+".id"), address)
		expect(t, ref(address+".tags.name"), address)
		expect(t, ref(address), address)
	}
	expect(t, List{ref("b.x.id"), ref("c.x"), ref("a.x"), ref("b.x.arn"), Literal("d.x")}, "a.x", "b.x", "c.x")
}

func TestBuiltInNamesAreNotAddresses(t *testing.T) {
	for _, name := range []string{"var", "each", "count", "self", "path", "terraform"} {
		expect(t, List{Ref{name, "x"}, Ref{name + "_data", name}}, name+"_data."+name)
	}
}

// wrapped returns expressions that have e in each possible place.
func wrapped(e Expr) []Expr {
	x := Literal("x")
	return []Expr{
		Template{x, e, x}, List{x, e, x}, Call{Function: "f", Args: []Expr{x, e, x}},
		Template{e}, List{e}, Call{Function: "disk", Args: []Expr{e}},
		Index{Collection: e, Key: x}, Index{Collection: ref("var.x"), Key: e},
		Conditional{If: e, Then: x, Else: x}, Conditional{If: x, Then: e, Else: x},
		Conditional{If: x, Then: x, Else: e}, loop("item", e, x, nil), loop("item", x, e, nil), loop("item", x, x, e),
	}
}

func TestFindsReferencesAtAnyDepth(t *testing.T) {
	for _, inner := range wrapped(ref("disk.a.id")) {
		expect(t, inner, "disk.a")
		for _, outer := range wrapped(inner) {
			expect(t, outer, "disk.a")
		}
	}
}

func TestLoopVariablesAreNotAddresses(t *testing.T) {
	for _, name := range []string{"v.id", "k.id", "v", "data.x.y", "var.x"} {
		for _, body := range wrapped(ref(name)) {
			expect(t, loop("k v", ref("disk.a"), loop("data", ref("v"), body, body), nil), "disk.a")
		}
	}
}

func TestLoopVariablesHaveALimitedScope(t *testing.T) {
	inner := loop("disk", ref("disk.a"), ref("disk.id"), nil)
	expect(t, inner, "disk.a")
	expect(t, loop("d", ref("var.x"), ref("disk.a"), nil), "disk.a")
	expect(t, List{inner, ref("disk.b")}, "disk.a", "disk.b")
	expect(t, loop("disk", ref("var.x"), List{inner, ref("disk.id")}, ref("disk.ok")))
	expect(t, List{loop("path", ref("var.x"), ref("path"), nil), ref("path.root")})
}

func TestTheGraphHasDirectDependencies(t *testing.T) {
	expectGraph(t, graph{"data.disk.a": {"disk.a"}, "disk.a": nil, "local_file.b": {"data.disk.a"},
		"vm.c": {"local_file.b", "vm.c"}},
		block("resource vm c", attributes{"depends_on": List{ref("local_file.b")}, "peer": ref("vm.c.id")}),
		block("resource local_file b", attributes{"x": ref("data.disk.a.id"), "y": ref("data.disk.a")}),
		block("data disk a", attributes{"id": ref("disk.a.id")}),
		block("resource disk a", nil),
		block("output ip", attributes{"value": ref("vm.c.ip")}))
}

func TestNestedBlocksCount(t *testing.T) {
	for kind, address := range []string{"vm.b", "data.vm.b"} {
		nested := block("boot", nil, block("data", attributes{"id": ref("disk.a.id")}))
		expectGraph(t, graph{"disk.a": nil, address: {"disk.a"}},
			block("resource disk a", nil), block([]string{"resource", "data"}[kind]+" vm b", nil, nested))
	}
}

func TestDependenciesPassThroughLocalValues(t *testing.T) {
	expectGraph(t, graph{"disk.a": nil, "server.b": {"disk.a"}},
		block("resource disk a", attributes{"size": ref("var.size")}),
		block("locals", attributes{"path": Template{Literal("/dev/"), ref("disk.a.id")}, "zone": Literal("z")}),
		block("resource server b", attributes{"boot": ref("local.path"), "zone": ref("local.zone")}))
	locals := attributes{"v0": ref("vm.a")}
	for i := range 120 {
		locals[fmt.Sprint("v", i+1)] = ref(fmt.Sprint("local.v", i))
	}
	config := []Block{block("locals", locals), block("resource vm a", attributes{"x": ref("local.v120")})}
	check.Equal(t, "Graph if vm.a refers to itself through 121 locals", Graph(config), graph{"vm.a": {"vm.a"}})
}

func TestRandomLocalValuesWithCycles(t *testing.T) {
	for rng, size := range check.Cases(300, 6) {
		config, expected, edges := []Block{}, graph{}, graph{}
		pick := func() string { return string(rune('a' + rng.IntN(size))) }
		for _, i := range rng.Perm(size) {
			name, first, second := string(rune('a'+i)), pick(), pick()
			edges["vm."+name], expected["vm."+name] = []string{"vm." + first, "vm." + second}, []string{"vm." + name}
			config = append(config, block("resource vm "+name, attributes{"x": Ref{"local", name}}),
				block("locals", attributes{name: List{Ref{"local", first}, Ref{"vm", name}, Ref{"local", second}}}))
		}
		for range size {
			for address, reached := range expected {
				for _, other := range reached {
					reached = append(reached, edges[other]...)
				}
				slices.Sort(reached)
				expected[address] = slices.Compact(reached)
			}
		}
		expectGraph(t, expected, config...)
	}
}

type (
	attributes = map[string]Expr
	graph      = map[string][]string
)

func ref(names string) Ref { return strings.Split(names, ".") }

func loop(vars string, collection, value, condition Expr) For {
	return For{Vars: strings.Fields(vars), Collection: collection, Value: value, If: condition}
}

func block(header string, body attributes, nested ...Block) Block {
	words := strings.Fields(header)
	return Block{Type: words[0], Labels: words[1:], Attributes: body, Blocks: nested}
}

func hcl(b Block) string {
	var body []string
	for _, name := range slices.Sorted(maps.Keys(b.Attributes)) {
		body = append(body, fmt.Sprint(name, " = ", b.Attributes[name]))
	}
	for _, nested := range b.Blocks {
		body = append(body, hcl(nested))
	}
	return strings.Join(append([]string{b.Type}, b.Labels...), " ") + " {" + strings.Join(body, ", ") + "}"
}

func expect(t *testing.T, expr Expr, expected ...string) {
	t.Helper()
	what := "References of " + expr.String()
	defer check.ReportPanic(t, what)
	check.Equal(t, what, References(expr), expected)
}

func expectGraph(t *testing.T, expected graph, config ...Block) {
	t.Helper()
	what := "Graph of"
	for _, b := range config {
		what += "\n  " + hcl(b)
	}
	defer check.ReportPanic(t, what)
	check.Equal(t, what, Graph(config), expected)
}
