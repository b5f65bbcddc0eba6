package check

import (
	"errors"
	"reflect"
	"time"
)

func equal(actual, expected reflect.Value) bool {
	if !actual.IsValid() || !expected.IsValid() {
		return actual.IsValid() == expected.IsValid()
	}
	if actual.Type() != expected.Type() {
		return false
	}
	if expected.CanInterface() {
		switch want := expected.Interface().(type) {
		case error:
			if expected.Kind() == reflect.Interface {
				got, _ := actual.Interface().(error)
				return errors.Is(got, want)
			}
		case time.Time:
			got, ok := actual.Interface().(time.Time)
			return ok && got.Equal(want)
		}
	}
	switch expected.Kind() {
	case reflect.Interface, reflect.Pointer:
		return equal(actual.Elem(), expected.Elem())
	case reflect.Slice, reflect.Array:
		return actual.Len() == expected.Len() && equalParts(expected.Len(), actual.Index, expected.Index)
	case reflect.Struct:
		return equalParts(expected.NumField(), actual.Field, expected.Field)
	case reflect.Map:
		for key, value := range expected.Seq2() {
			if !equal(actual.MapIndex(key), value) {
				return false
			}
		}
		return actual.Len() == expected.Len()
	default:
		return actual.Equal(expected)
	}
}

func equalParts(count int, actual, expected func(int) reflect.Value) bool {
	for i := range count {
		if !equal(actual(i), expected(i)) {
			return false
		}
	}
	return true
}
