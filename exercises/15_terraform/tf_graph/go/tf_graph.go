// # Build Terraform's dependency graph from HCL
//
// You rarely declare dependencies in Terraform, because it infers them from the references in the
// configuration. Implement `References` and `Graph` to do the same. The configuration, which is
// written in HCL, has already been parsed into the simplified syntax tree in `syntax.go`.
//
// 1. `References` returns the addresses that an expression refers to, at any depth.
// 2. An address is the first two names of a `Ref`, so `aws_vpc.main.id` yields `aws_vpc.main`. If
//    the first name is `data`, it is the first three.
// 3. A `Ref` that starts with a name in `builtIn` yields no address.
// 4. Neither does one that starts with a variable of an enclosing `For`. Those variables are in
//    scope in its `Value` and `If`, but not in its `Collection`.
// 5. `Graph` has an entry for the address of each `resource` and `data` block, and for nothing
//    else.
// 6. The entry lists the resources and data sources that the block or its nested blocks refer to,
//    directly or through any number of local values. Their own dependencies are not listed.
// 7. Detecting cycles is the caller's job, but `Graph` must terminate even if local values form
//    one.
// 8. Every list is sorted and has no duplicates.
//
// Example:
//
// ```text
// resource "disk" "a" { size = var.size }        disk.a has no dependencies
// locals { path = "/dev/${disk.a.id}" }
// resource "server" "b" { boot = local.path }    server.b depends on disk.a
// ```
//
// How it's tested: the tests cover examples, references nested in every pair of expression forms,
// and random local values. Everything that is referenced is declared, in any order. There are no
// modules, and no `dynamic` or `lifecycle` blocks.

package tfgraph

var builtIn = []string{"var", "each", "count", "self", "path", "terraform"}

// References returns the addresses in an expression, including those of local values.
func References(expr Expr) []string {
	panic("step 1: visit each part of the expression with the right names in scope")
}

// Graph maps each resource and data source to its dependencies.
func Graph(config []Block) map[string][]string {
	panic("step 2: collect each block's references, and resolve them through local values")
}
