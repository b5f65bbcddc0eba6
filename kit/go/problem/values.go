package problem

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
)

// A tuple holds the arguments or results of a call.
type tuple []any

func pack(results []any) any {
	if len(results) == 1 {
		return results[0]
	}
	return tuple(results)
}

// clone copies slices, lists and trees. A copied slice has no spare capacity.
func clone(value any) any {
	switch value := value.(type) {
	case *ListNode:
		all, cycle := walkList(value)
		return CyclicList(Slice(len(all), func(i int) int { return all[i].Val }), cycle)
	case *TreeNode:
		return cloneTree(value)
	}
	if original := reflect.ValueOf(value); original.Kind() == reflect.Slice {
		copied := reflect.MakeSlice(original.Type(), original.Len(), original.Len())
		reflect.Copy(copied, original)
		if kind := original.Type().Elem().Kind(); kind == reflect.Slice || kind == reflect.Pointer {
			for i := range copied.Len() {
				copied.Index(i).Set(reflect.ValueOf(clone(copied.Index(i).Interface())))
			}
		}
		return copied.Interface()
	}
	return value
}

// equal is fast on large values, unlike check.Equal. Only actual may have a cycle.
func equal(actual, expected any) bool {
	if reflect.TypeOf(actual) != reflect.TypeOf(expected) {
		return false
	}
	switch want := expected.(type) {
	case int, bool, string, float64:
		return actual == expected
	case []int:
		return slices.Equal(actual.([]int), want)
	case *ListNode:
		got := actual.(*ListNode)
		for got != nil && want != nil && got.Val == want.Val {
			got, want = got.Next, want.Next
		}
		return got == nil && want == nil
	case *TreeNode:
		return SameTree(actual.(*TreeNode), want)
	}
	if reflect.ValueOf(expected).Kind() == reflect.Slice {
		return slices.EqualFunc(elements(actual), elements(expected), equal)
	}
	return reflect.DeepEqual(actual, expected)
}

func elements(slice any) []any {
	value := reflect.ValueOf(slice)
	return Slice(value.Len(), func(i int) any { return value.Index(i).Interface() })
}

// key is the same for two values that differ only in the order of their outer levels of slices.
func key(value any, levels int) string {
	if levels > 0 {
		return "[" + strings.Join(sortedKeys(value, levels), ",") + "]"
	}
	if reflect.ValueOf(value).Kind() == reflect.Slice {
		return "[" + strings.Join(keys(value, 0), ",") + "]"
	}
	return fmt.Sprintf("%#v", value)
}

func keys(slice any, levels int) []string {
	items := elements(slice)
	return Slice(len(items), func(i int) string { return key(items[i], levels) })
}

func sortedKeys(slice any, levels int) []string { return Sorted(keys(slice, levels-1)) }

// sorted returns a copy of value whose outer levels of slices are in the order of their keys.
func sorted(value any, levels int) any {
	if levels == 0 {
		return value
	}
	items, itemKeys := elements(value), keys(value, levels-1)
	order := Range(0, len(items))
	slices.SortFunc(order, func(a, b int) int { return strings.Compare(itemKeys[a], itemKeys[b]) })
	return Slice(len(items), func(i int) any { return sorted(items[order[i]], levels-1) })
}

func reachesANodeTwice(value any) bool {
	switch value := value.(type) {
	case *ListNode:
		_, cycle := walkList(value)
		return cycle >= 0
	case *TreeNode:
		_, repeats := countNodes(value)
		return repeats
	}
	return false
}
