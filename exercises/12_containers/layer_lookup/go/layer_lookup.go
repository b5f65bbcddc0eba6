// # Look up a file in a stack of image layers
//
// A process in a container opens a file. The image is a stack of layers, and several of them may
// have an entry for that path. Implement `Read`, which decides which version the process sees.
// There are no directories, so two paths are unrelated unless they are equal.
//
// 1. Return the contents from the topmost layer that has an entry for the path, and true.
// 2. If that entry is a whiteout, or if no layer has an entry, return "" and false.
// 3. Don't modify the layers or their order, because other containers share them.
//
// Example:
//
// ```text
//                /etc/os     /app/run    /app/key
// layer 2                                whiteout
// layer 1                    "new"       "s3cret"
// layer 0        "debian"    "old"
//
// Read returns   "debian"    "new"       not found
// ```
//
// How it's tested: the tests check examples, and random stacks in which a file is missing, deleted,
// empty or replaced.

package layers

// An Entry is a file, or a whiteout, which marks the file as deleted and has no contents.
type Entry struct {
	Contents string
	Whiteout bool
}

// A Layer maps paths to entries.
type Layer map[string]Entry

// Read returns a file's contents. The layers are ordered from the bottom to the top.
func Read(layers []Layer, path string) (contents string, ok bool) {
	panic("step 1: find the topmost entry for the path")
}
