package check

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
)

const (
	maxWidth = 200
	maxDepth = 8
)

// Show formats a value for a failure message. It quotes strings, sorts maps, cuts off long values
// and never prints an address, so a message is the same on every run. It omits unexported fields.
// A []any stands for several results, so it is shown in parentheses.
func Show(value any) string { return excerpt([]rune(format(reflect.ValueOf(value), 0)), 0) }

// showDifference is like Show, but keeps the first difference between two long values visible.
func showDifference(first, second any) (string, string) {
	a, b := []rune(format(reflect.ValueOf(first), 0)), []rune(format(reflect.ValueOf(second), 0))
	common := 0
	for common < min(len(a), len(b)) && a[common] == b[common] {
		common++
	}
	start := 0
	if max(len(a), len(b)) > maxWidth {
		start = max(0, common-maxWidth/2)
	}
	return excerpt(a, start), excerpt(b, start)
}

func excerpt(text []rune, start int) string {
	end := min(len(text), start+maxWidth)
	shown := string(text[start:end])
	if start > 0 {
		shown = "..." + shown
	}
	if end < len(text) {
		shown += "..."
	}
	return shown
}

func format(value reflect.Value, depth int) string {
	if !value.IsValid() || value.Kind() == reflect.Pointer && value.IsNil() {
		return "nil"
	}
	if depth > maxDepth {
		return "..."
	}
	if value.CanInterface() && value.Kind() != reflect.Interface {
		switch known := value.Interface().(type) {
		case error:
			return fmt.Sprintf("error %q", known.Error())
		case fmt.Stringer:
			return known.String()
		case []byte:
			return fmt.Sprintf("%q", known)
		}
	}
	var parts []string
	switch value.Kind() {
	case reflect.Interface, reflect.Pointer:
		return format(value.Elem(), depth+1)
	case reflect.String:
		return fmt.Sprintf("%q", value.String())
	case reflect.Chan, reflect.Func, reflect.UnsafePointer:
		return value.Type().String()
	case reflect.Slice, reflect.Array:
		for i := range value.Len() {
			parts = append(parts, format(value.Index(i), depth+1))
		}
		if depth == 0 && value.Type() == reflect.TypeFor[[]any]() {
			return "(" + strings.Join(parts, ", ") + ")"
		}
		return "[" + strings.Join(parts, ", ") + "]"
	case reflect.Map:
		for key, element := range value.Seq2() {
			parts = append(parts, format(key, depth+1)+": "+format(element, depth+1))
		}
		slices.Sort(parts)
	case reflect.Struct:
		// Unexported fields are left alone, because another goroutine may be using them.
		for i := range value.NumField() {
			if field := value.Type().Field(i); field.IsExported() {
				parts = append(parts, field.Name+": "+format(value.Field(i), depth+1))
			}
		}
		if len(parts) == 0 {
			return value.Type().String()
		}
	default:
		return fmt.Sprint(value)
	}
	return "{" + strings.Join(parts, ", ") + "}"
}
