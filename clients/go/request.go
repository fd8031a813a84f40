package diminuendo

import (
	"bytes"
	"cmp"
	"crypto/rand"
	"fmt"
	"io"
	"mime/multipart"
	"net/http"
	"net/textproto"
	"net/url"
	"reflect"
	"strings"
	"time"
	"unicode/utf8"
)

const idempotencyKey = "Idempotency-Key"

// FileUpload is a file to upload.
type FileUpload struct {
	Name string
	// MediaType is application/octet-stream by default.
	MediaType string
	// Content is read into memory, so that the request can be repeated.
	Content io.Reader
}

type mode int

const (
	modePlain mode = iota
	modeKeyed      // takes an Idempotency-Key, as do the following
	modeSlow       // responds with its progress until it has ended
	modeJob        // responds with status 202 until it has ended, and outlasts the gateway
)

// call is an endpoint with its arguments, as a generated method passes them.
type call struct {
	route     string
	path      []any
	params    any
	body      any
	mediaType string
	statuses  []int
	mode      mode
	ends      *ends
	options   []CallOption
}

// request is an encoded call, with the state of its attempts.
type request struct {
	*call
	method, target string
	query          url.Values
	header         http.Header
	content        []byte
	responseHeader *http.Header
	onProgress     func(RequestProgress)
	untilFinal     bool
	// mayHaveArrived is true once an attempt may have taken effect.
	mayHaveArrived bool
	// conflicts is the number of attempts that have failed with CONFLICT.
	conflicts int
	// isPatient is true for work that has begun, which waits for a gateway that is unreachable.
	isPatient bool
}

func newRequest(call *call) (*request, error) {
	r := &request{call: call, query: url.Values{}, header: http.Header{"User-Agent": {userAgent}}}
	r.method, r.target, _ = strings.Cut(call.route, " ")
	if err := cmp.Or(r.encodePath(), r.encodeParams(), r.encodeBody()); err != nil {
		return nil, fmt.Errorf("%s: %w", call.route, err)
	}
	for _, option := range call.options {
		option(r)
	}
	if call.mode != modePlain && r.header.Get(idempotencyKey) == "" {
		r.header.Set(idempotencyKey, rand.Text())
	}
	return r, nil
}

func (r *request) encodePath() error {
	for _, value := range r.path {
		before, rest, _ := strings.Cut(r.target, "{")
		name, after, _ := strings.Cut(rest, "}")
		text, err := parameterText(name, value)
		if err != nil {
			return err
		}
		// These would address another endpoint.
		if text == "" || text == "." || text == ".." {
			return fmt.Errorf("%s must not be %q", name, text)
		}
		r.target = before + url.PathEscape(text) + after
	}
	return nil
}

func (r *request) encodeParams() error {
	if r.params == nil {
		return nil
	}
	for field, member := range reflect.ValueOf(r.params).Fields() {
		tag, value := field.Tag, reflect.Indirect(member)
		if !value.IsValid() {
			continue
		}
		name, set := tag.Get("query"), r.query.Add
		if name == "" {
			name, set = tag.Get("header"), r.header.Set
		}
		// A list repeats its parameter.
		if value.Kind() != reflect.Slice {
			value = reflect.ValueOf([]any{value.Interface()})
		}
		for _, item := range value.Seq2() {
			text, err := parameterText(name, item.Interface())
			if err != nil {
				return err
			}
			set(name, text)
		}
	}
	return nil
}

func parameterText(name string, value any) (string, error) {
	if instant, ok := value.(time.Time); ok {
		return formatTime(instant), nil
	}
	text := fmt.Sprint(value)
	if !utf8.ValidString(text) {
		return "", fmt.Errorf("%s is not valid Unicode", name)
	}
	return text, nil
}

func (r *request) encodeBody() (err error) {
	mediaType := cmp.Or(r.mediaType, "application/json")
	switch body := r.body.(type) {
	case nil:
		return nil
	case []byte:
		r.content = body
	case []FileUpload:
		r.content, mediaType, err = encodeForm(body)
	default:
		r.content, err = encode(body)
	}
	r.header.Set("Content-Type", mediaType)
	return err
}

func encodeForm(files []FileUpload) (content []byte, mediaType string, err error) {
	var buffer bytes.Buffer
	form := multipart.NewWriter(&buffer)
	// As browsers do.
	escape := strings.NewReplacer(`"`, "%22", "\r", "%0D", "\n", "%0A").Replace
	for _, file := range files {
		part, err := form.CreatePart(textproto.MIMEHeader{
			"Content-Disposition": {`form-data; name="file"; filename="` + escape(file.Name) + `"`},
			"Content-Type":        {escape(cmp.Or(file.MediaType, "application/octet-stream"))},
		})
		if err == nil && file.Content != nil {
			_, err = io.Copy(part, file.Content)
		}
		if err != nil {
			return nil, "", fmt.Errorf("reading %s: %w", file.Name, err)
		}
	}
	err = form.Close()
	return buffer.Bytes(), form.FormDataContentType(), err
}
