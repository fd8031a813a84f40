package diminuendo

import (
	"context"
	"encoding/json"
	"io"
	"iter"
	"net/http"
	"time"
)

// answer is a complete response.
type answer struct {
	*http.Response
	content []byte
}

func (c *Client) read(ctx context.Context, r *request) (a answer, err error) {
	err = c.retry(ctx, r, func(response *http.Response, body *timedBody) (err error) {
		defer body.Close()
		a.Response = response
		a.content, err = io.ReadAll(body)
		return err
	})
	return a, err
}

// decode leaves the result unchanged if the response has a status that needs no body, and has none.
func (a answer) decode(result any) error {
	if len(a.content) == 0 && a.StatusCode > http.StatusCreated {
		return nil
	}
	// The gateway's own results have an error only beside an ID.
	var fields struct{ Error, ID json.RawMessage }
	if a.Header.Get("X-Request-Id") == "" && json.Unmarshal(a.content, &fields) == nil && fields.Error != nil && fields.ID == nil {
		return &UnexpectedResponseError{Status: a.StatusCode, detail: "an error of another server"}
	}
	if err := Unmarshal(a.content, result); err != nil {
		return &UnexpectedResponseError{Status: a.StatusCode, detail: "a body that is not the expected JSON: " + err.Error()}
	}
	return nil
}

// fetch makes a call and returns its result.
func fetch[Result any](ctx context.Context, c *Client, call *call) (Result, error) {
	var result, none Result
	r, err := newRequest(call)
	if err == nil {
		err = c.complete(ctx, r, &result)
	}
	if err != nil {
		return none, err
	}
	return result, nil
}

// perform makes a call that has no result.
func perform(ctx context.Context, c *Client, call *call) error {
	_, err := fetch[json.RawMessage](ctx, c, call)
	return err
}

// download makes a call and returns its body as it arrives.
func download(ctx context.Context, c *Client, call *call) (content io.ReadCloser, err error) {
	r, err := newRequest(call)
	if err != nil {
		return nil, err
	}
	err = c.retry(ctx, r, func(_ *http.Response, body *timedBody) error {
		body.deadline = time.Time{}
		content = body
		return nil
	})
	return content, err
}

// items iterates over the items of all pages.
func items[Item any](ctx context.Context, c *Client, call *call) iter.Seq2[Item, error] {
	return sequence(func(yield func(Item) bool) error {
		r, err := newRequest(call)
		if err != nil {
			return err
		}
		for {
			var current page[Item]
			if err := c.complete(ctx, r, &current); err != nil {
				return err
			}
			for _, item := range current.Items {
				if !yield(item) {
					return nil
				}
			}
			if current.NextCursor == "" {
				return nil
			}
			r.query.Set("cursor", current.NextCursor)
		}
	})
}

type page[Item any] struct {
	Items      []Item `json:"items"`
	NextCursor string `json:"nextCursor"`
}

func (p *page[Item]) UnmarshalJSON(data []byte) error { return decodeFields(data, p) }

// sequence returns an iterator over the items that produce yields, followed by its error if it has one.
func sequence[Item any](produce func(yield func(Item) bool) error) iter.Seq2[Item, error] {
	return func(yield func(Item, error) bool) {
		if err := produce(func(item Item) bool { return yield(item, nil) }); err != nil {
			var none Item
			yield(none, err)
		}
	}
}
