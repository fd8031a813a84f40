package diminuendo

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
)

func TestEncodeSendsOnlyWhatIsSet(t *testing.T) {
	for want, value := range map[string]any{
		`{"name":""}`:                          SessionPatch{Name: Ptr("")},
		`{"projectId":null}`:                   SessionPatch{ProjectID: Null[string]()},
		`{"metadata":{},"projectId":"p"}`:      SessionPatch{ProjectID: Value("p"), Metadata: map[string]any{}},
		`{"items":[]}`:                         TurnQueue{},
		`[{"text":"a","type":"text"},{"x":1}]`: []ToolContent{&TextBlock{Text: "a"}, &Unknown{JSON: []byte(`{"x":1}`)}},
	} {
		got, err := encode(value)
		equal(t, err, nil)
		equal(t, string(got), want)
	}
}

func TestExamplesOfTheSpecSurviveARoundTrip(t *testing.T) {
	types := map[reflect.Type]bool{}
	collectTypes(reflect.TypeFor[Services](), types)
	byName := map[string]reflect.Type{}
	for found := range types {
		byName[strings.ToLower(found.String())] = found
	}
	paths, _ := filepath.Glob("../../spec/examples/*.json")
	if len(paths) == 0 {
		t.Skip("needs a checkout")
	}
	count := 0
	for _, path := range paths {
		found := byName["diminuendo."+strings.ToLower(strings.TrimSuffix(filepath.Base(path), ".json"))]
		if found == nil {
			continue
		}
		file, _ := os.ReadFile(path)
		var examples map[string]json.RawMessage
		equal(t, json.Unmarshal(file, &examples), nil)
		for name, example := range examples {
			if !strings.HasPrefix(name, "valid-") {
				continue
			}
			count++
			t.Run(path+"/"+name, func(t *testing.T) {
				value := reflect.New(found).Interface()
				equal(t, Unmarshal(example, value), nil)
				encoded, _ := encode(value)
				var got, want any
				_, _ = json.Unmarshal(encoded, &got), json.Unmarshal(example, &want)
				equal(t, got, want)
			})
		}
	}
	equal(t, count > 300, true)
}

// collectTypes finds the arguments and results of the methods of services, and the variants of unions.
func collectTypes(services reflect.Type, types map[reflect.Type]bool) {
	for _, field := range reflect.VisibleFields(services) {
		for declared := range field.Type.Methods() {
			method := declared.Type
			for argument := range method.Ins() {
				types[argument] = true
			}
			if result := method.Out(0); result.Kind() == reflect.Pointer {
				types[result.Elem()] = true
			}
		}
	}
	for _, variants := range unions {
		for _, v := range variants {
			types[reflect.TypeOf(v.pointer).Elem()] = true
		}
	}
}

func TestIntegersKeepTheirDigits(t *testing.T) {
	for _, id := range []string{"9007199254740993", "-1234567890123456789", "1152921504606846976", "1000000000000000000000"} {
		for padding := range 2 * longDigits {
			data := fmt.Appendf(nil, `{"metadata":{"a":"%*s","id":%s,"list":[{"n":1.5},1000000000000000000]}}`, padding, "", id)
			var session Session
			equal(t, Unmarshal(data, &session), nil)
			equal(t, session.Metadata["id"], any(json.Number(id)))
			equal(t, session.Metadata["list"], any([]any{map[string]any{"n": 1.5}, 1e18}))
			sent, err := encode(SessionPatch{Metadata: session.Metadata})
			equal(t, err, nil)
			equal(t, string(sent), string(data))
			equal(t, Unmarshal(append(data, '1'), &session) != nil, true)
		}
	}
}

func TestUseNumberAppliesToAllNumbers(t *testing.T) {
	UseNumber(true)
	defer UseNumber(false)
	var session Session
	equal(t, Unmarshal([]byte(`{"metadata":{"n":1}}`), &session), nil)
	equal(t, session.Metadata["n"], any(json.Number("1")))
}

func TestARequestSurvivesEncodingJSON(t *testing.T) {
	request := AutomationPatch{Triggers: []AutomationTrigger{&ScheduleTrigger{Cron: "0 3 * * *"}}, MaxFailures: Null[int64]()}
	job, err := json.Marshal(request)
	equal(t, err, nil)
	var queued AutomationPatch
	equal(t, json.Unmarshal(job, &queued), nil)
	got, _ := encode(queued)
	want, _ := encode(request)
	equal(t, string(got), string(want))
}
