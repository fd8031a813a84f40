package diminuendo

import (
	"encoding/json"
	"reflect"
	"strconv"
	"strings"
)

// longDigits is the number of digits from which a float64 can round an integer.
const longDigits = 16

// hasLongInteger reports whether JSON may contain an integer that a float64 rounds. It skips most bytes.
func hasLongInteger(data []byte) bool {
	isDigit := func(index int) bool {
		return index >= 0 && index < len(data) && '0' <= data[index] && data[index] <= '9'
	}
	for end := longDigits - 1; end < len(data); end += longDigits {
		start := end
		for isDigit(end) {
			end++
		}
		for isDigit(start - 1) {
			start--
		}
		if end-start >= longDigits && (start == 0 || data[start-1] != '.' && data[start-1] != '"') {
			return true
		}
	}
	return false
}

// restoreFloats replaces each [json.Number] in free-form fields by a float64, unless that changes an integer's digits.
func restoreFloats(value reflect.Value) {
	switch value.Kind() {
	case reflect.Pointer:
		restoreFloats(value.Elem())
	case reflect.Struct:
		for field, member := range value.Fields() {
			isEmbedded := field.Anonymous && field.Type.Kind() == reflect.Struct
			if (field.IsExported() || isEmbedded) && field.Tag.Get("json") != "-" {
				restoreFloats(member)
			}
		}
	case reflect.Slice, reflect.Array:
		for index := range value.Len() {
			restoreFloats(value.Index(index))
		}
	case reflect.Map:
		for key, member := range value.Seq2() {
			settable := reflect.New(member.Type()).Elem()
			settable.Set(member)
			restoreFloats(settable)
			value.SetMapIndex(key, settable)
		}
	case reflect.Interface:
		if number, ok := value.Interface().(json.Number); !ok {
			restoreFloats(value.Elem())
		} else if float, err := number.Float64(); err == nil && !changesDigits(float, string(number)) {
			value.Set(reflect.ValueOf(float))
		}
	}
}

// changesDigits reports whether a text is an integer that its float64 would be encoded differently from.
func changesDigits(float float64, text string) bool {
	// From 1e21, a float64 is encoded with an exponent.
	return !strings.ContainsAny(text, ".eE") && (max(float, -float) >= 1e21 || strconv.FormatFloat(float, 'f', -1, 64) != text)
}
