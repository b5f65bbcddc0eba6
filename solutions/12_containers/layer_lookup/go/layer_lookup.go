package layers

import "slices"

// An Entry is a file, or a whiteout, which marks the file as deleted and has no contents.
type Entry struct {
	Contents string
	Whiteout bool
}

// A Layer maps paths to entries.
type Layer map[string]Entry

// Read returns a file's contents. The layers are ordered from the bottom to the top.
func Read(layers []Layer, path string) (contents string, ok bool) {
	for _, layer := range slices.Backward(layers) {
		if entry, ok := layer[path]; ok {
			return entry.Contents, !entry.Whiteout
		}
	}
	return "", false
}
