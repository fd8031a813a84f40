package diminuendo

import (
	"bytes"
	"encoding/json"
	"fmt"
	"reflect"
	"strings"
	"sync/atomic"
	"time"
	"unicode/utf8"
)

// Ptr returns a pointer to a value, for an optional field. It is the same as new(value).
//
//go:fix inline
func Ptr[T any](value T) *T { return new(value) }

// Nullable is a field with three states: absent (the zero value), [Null], or a [Value].
// In a change, an absent field stays as it is, and null removes it.
type Nullable[T any] struct {
	value     *T
	isPresent bool
}

// Value returns a field that has a value.
func Value[T any](value T) Nullable[T] { return Nullable[T]{&value, true} }

// Null returns a field that is null.
func Null[T any]() Nullable[T] { return Nullable[T]{nil, true} }

// Get returns the value, and whether there is one.
func (n Nullable[T]) Get() (value T, ok bool) {
	if n.value == nil {
		return value, false
	}
	return *n.value, true
}

// IsNull reports whether the field is present and null.
func (n Nullable[T]) IsNull() bool { return n.isPresent && n.value == nil }

// IsZero reports whether the field is absent.
func (n Nullable[T]) IsZero() bool { return !n.isPresent }

// MarshalJSON implements [json.Marshaler].
func (n Nullable[T]) MarshalJSON() ([]byte, error) { return encode(n.value) }

// UnmarshalJSON implements [json.Unmarshaler].
func (n *Nullable[T]) UnmarshalJSON(data []byte) error {
	n.isPresent = true
	return Unmarshal(data, &n.value)
}

// Unknown is a variant of any union that is newer than this SDK. It is sent back unchanged.
type Unknown struct {
	// Type and Seq are zero if the value lacks them.
	Type string
	Seq  int64
	// JSON is the whole value.
	JSON json.RawMessage `json:"-"`
}

// GetType returns Type.
func (u *Unknown) GetType() string { return u.Type }

// GetSeq returns Seq.
func (u *Unknown) GetSeq() int64 { return u.Seq }

// MarshalJSON implements [json.Marshaler].
func (u *Unknown) MarshalJSON() ([]byte, error) { return u.JSON, nil }

// variant is a member of a union. A value belongs to it if it has the field, with the value unless that is empty.
type variant struct {
	field, value string
	pointer      any
}

// Unmarshal is [json.Unmarshal] for a target that may also be a union, such as the [DurableEvent] in a line of an export.
func Unmarshal(data []byte, pointer any) error {
	target := reflect.ValueOf(pointer).Elem()
	if !holdsUnion(target.Type()) || string(data) == "null" {
		return decodePlain(data, pointer)
	}
	switch target.Kind() {
	case reflect.Pointer:
		target.Set(reflect.New(target.Type().Elem()))
		return Unmarshal(data, target.Interface())
	case reflect.Slice:
		var items []json.RawMessage
		err := json.Unmarshal(data, &items)
		target.Set(reflect.MakeSlice(target.Type(), len(items), len(items)))
		for index := 0; index < len(items) && err == nil; index++ {
			err = Unmarshal(items[index], target.Index(index).Addr().Interface())
		}
		return err
	case reflect.Map:
		return decodeMap(data, target)
	default:
		return decodeVariant(data, target)
	}
}

var usesNumber atomic.Bool

// UseNumber sets whether all numbers in free-form fields, such as Metadata, are decoded as [json.Number]. By default,
// only integers whose digits a float64 would change are. It applies to all clients of the program.
func UseNumber(enabled bool) { usesNumber.Store(enabled) }

func decodePlain(data []byte, pointer any) error {
	keepsAll := usesNumber.Load()
	// A decoder would ignore what follows the value.
	if !keepsAll && !hasLongInteger(data) || !json.Valid(data) {
		return json.Unmarshal(data, pointer)
	}
	decoder := json.NewDecoder(bytes.NewReader(data))
	decoder.UseNumber()
	err := decoder.Decode(pointer)
	if !keepsAll {
		restoreFloats(reflect.ValueOf(pointer))
	}
	return err
}

func holdsUnion(t reflect.Type) bool {
	for t.Kind() == reflect.Pointer || t.Kind() == reflect.Slice || t.Kind() == reflect.Map {
		t = t.Elem()
	}
	return unions[t] != nil
}

func decodeMap(data []byte, target reflect.Value) error {
	var members map[string]json.RawMessage
	if err := json.Unmarshal(data, &members); err != nil {
		return err
	}
	target.Set(reflect.MakeMap(target.Type()))
	for key, member := range members {
		value := reflect.New(target.Type().Elem())
		if err := Unmarshal(member, value.Interface()); err != nil {
			return err
		}
		target.SetMapIndex(reflect.ValueOf(key), value.Elem())
	}
	return nil
}

func decodeVariant(data []byte, target reflect.Value) error {
	var members map[string]json.RawMessage
	if err := json.Unmarshal(data, &members); err != nil {
		return err
	}
	for _, v := range unions[target.Type()] {
		if member, ok := members[v.field]; ok && (v.value == "" || string(member) == `"`+v.value+`"`) {
			target.Set(reflect.New(reflect.TypeOf(v.pointer).Elem()))
			return decodePlain(data, target.Interface())
		}
	}
	unknown := &Unknown{JSON: append(json.RawMessage{}, data...)}
	// A newer variant may use these fields for something else.
	_ = json.Unmarshal(data, unknown)
	target.Set(reflect.ValueOf(unknown))
	return nil
}

// decodeFields decodes a struct that has unions among its fields.
func decodeFields(data []byte, pointer any) error {
	var members map[string]json.RawMessage
	if err := json.Unmarshal(data, &members); err != nil {
		return err
	}
	for field, target := range reflect.ValueOf(pointer).Elem().Fields() {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		if member, ok := members[name]; ok {
			if err := Unmarshal(member, target.Addr().Interface()); err != nil {
				return fmt.Errorf("%s: %w", name, err)
			}
		}
	}
	return nil
}

// encode is [json.Marshal], but sends what a caller means: the constant of a variant, and a required nil slice
// as an empty one. Invalid UTF-8 stays invalid, so that the gateway rejects it instead of storing a changed text.
func encode(value any) ([]byte, error) {
	return json.Marshal(prepare(reflect.ValueOf(value)))
}

// encodeFields encodes a variant with its constant, without which it could not be decoded again.
func encodeFields(variant any) ([]byte, error) {
	return json.Marshal(prepareFields(reflect.ValueOf(variant)))
}

func prepare(value reflect.Value) any {
	if value.Kind() == reflect.Interface {
		value = value.Elem()
	}
	inner := reflect.Indirect(value)
	if !inner.IsValid() {
		return nil
	}
	if instant, ok := inner.Interface().(time.Time); ok {
		return formatTime(instant)
	}
	_, encodesItself := value.Interface().(json.Marshaler)
	// A free-form field may hold a type of the caller.
	if path := inner.Type().PkgPath(); encodesItself || path != "" && path != reflect.TypeFor[Unknown]().PkgPath() {
		return value.Interface()
	}
	switch kind := inner.Kind(); {
	case kind == reflect.Interface:
		return prepare(inner)
	case kind == reflect.String && !utf8.ValidString(inner.String()):
		return json.RawMessage("\"\xff\"")
	case kind == reflect.Struct && inner.Type().Name() != "":
		return prepareFields(inner)
	case kind == reflect.Slice && !inner.IsNil() && inner.Type().Elem().Kind() != reflect.Uint8:
		items := make([]any, inner.Len())
		for index := range items {
			items[index] = prepare(inner.Index(index))
		}
		return items
	case kind == reflect.Map && !inner.IsNil() && inner.Type().Key().Kind() == reflect.String:
		members := map[string]any{}
		for key, member := range inner.Seq2() {
			members[key.String()] = prepare(member)
		}
		return members
	}
	return value.Interface()
}

func prepareFields(value reflect.Value) map[string]any {
	members := map[string]any{}
	for declared, field := range value.Fields() {
		name, _, isOptional := strings.Cut(declared.Tag.Get("json"), ",")
		switch zero := declared.Tag.Get("zero"); {
		case name == "", field.IsZero() && isOptional:
		case !field.IsZero() || zero == "":
			members[name] = prepare(field)
		case field.Kind() == reflect.String:
			members[name] = zero
		default:
			members[name] = json.RawMessage(zero)
		}
	}
	return members
}

func formatTime(instant time.Time) string {
	return instant.UTC().Format("2006-01-02T15:04:05.000Z")
}
