package diminuendo

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"time"
)

const (
	progressType    = "application/vnd.diminuendo.progress+json"
	eventStreamType = "text/event-stream"
	userAgent       = "diminuendo-go/0.5.0"
	warnAfter       = 5 * time.Second
)

var (
	errSilent  = errors.New("nothing was received in time; a proxy or the transport may buffer the response")
	errNoToken = errors.New("the token function did not return")
)

// send makes one attempt, whose response has to begin within a limit and to end by the deadline.
func (c *Client) send(ctx context.Context, r *request, deadline time.Time, limit time.Duration) (*http.Response, *timedBody, error) {
	outgoing, err := c.httpRequest(ctx, r, deadline)
	if err != nil {
		return nil, nil, err
	}
	body := &timedBody{deadline: deadline, silence: c.silence}
	body.ctx, body.cancel = context.WithCancelCause(ctx)
	body.timer = time.AfterFunc(min(limit, time.Until(deadline)), func() { body.cancel(errSilent) })
	warning := time.AfterFunc(r.expectedTime()+warnAfter, func() { c.warnOfNoContact(errSilent) })
	response, err := c.transport.RoundTrip(outgoing.WithContext(body.ctx))
	warning.Stop()
	body.timer.Stop()
	if err != nil {
		defer body.cancel(nil)
		return nil, nil, body.failure(err)
	}
	c.hasContact.Store(true)
	if response.StatusCode < http.StatusBadGateway {
		c.isQuiet.Store(true)
	}
	body.source, response.Body = response.Body, body
	if !r.isAnsweredBy(response) {
		defer body.Close()
		return nil, nil, errorOf(response)
	}
	if r.responseHeader != nil {
		*r.responseHeader = response.Header
	}
	return response, body, nil
}

func (r *request) isAnsweredBy(response *http.Response) bool {
	if r.header.Get("Accept") == eventStreamType {
		return response.StatusCode == http.StatusOK && hasType(response, eventStreamType)
	}
	// The gateway also serves HTML, as the content of a file.
	isForeignPage := hasType(response, "text/html") && response.Header.Get("X-Request-Id") == ""
	return slices.Contains(r.statuses, response.StatusCode) && !isForeignPage || hasType(response, progressType)
}

func (c *Client) httpRequest(ctx context.Context, r *request, deadline time.Time) (*http.Request, error) {
	token, err := c.currentToken(ctx, deadline)
	if err != nil {
		return nil, err
	}
	outgoing, err := http.NewRequest(r.method, c.url+r.target, bytes.NewReader(r.content))
	if err != nil {
		return nil, err
	}
	if r.mode != modePlain {
		// Otherwise the transport repeats a request with a key unnoticed.
		outgoing.GetBody = nil
	}
	outgoing.URL.RawQuery = r.query.Encode()
	outgoing.Header = r.header.Clone()
	if token != "" {
		outgoing.Header.Set("Authorization", "Bearer "+token)
	}
	for name, values := range outgoing.Header {
		if strings.ContainsFunc(values[0], func(character rune) bool { return character < ' ' || character > '~' }) {
			return nil, fmt.Errorf("the header %s has a character that is not printable ASCII, such as a line break", name)
		}
	}
	return outgoing, nil
}

// currentToken returns by the deadline even if the token function ignores its context.
func (c *Client) currentToken(ctx context.Context, deadline time.Time) (string, error) {
	if c.token == nil {
		return "", nil
	}
	ctx, cancel := context.WithDeadline(ctx, deadline)
	defer cancel()
	var token string
	done := make(chan error, 1)
	go func() {
		var err error
		token, err = c.token(ctx)
		done <- err
	}()
	select {
	case err := <-done:
		if err != nil {
			return "", fmt.Errorf("the token function failed: %w", err)
		}
		return token, nil
	case <-ctx.Done():
		return "", errNoToken
	}
}

// timedBody is the body of a response whose reads fail after a silence. The time between reads does not count.
type timedBody struct {
	source io.ReadCloser
	ctx    context.Context
	cancel context.CancelCauseFunc
	timer  *time.Timer
	// deadline replaces silence unless it is zero.
	deadline time.Time
	silence  time.Duration
}

func (b *timedBody) Read(buffer []byte) (int, error) {
	limit := b.silence
	if !b.deadline.IsZero() {
		limit = time.Until(b.deadline)
	}
	b.timer.Reset(limit)
	defer b.timer.Stop()
	count, err := b.source.Read(buffer)
	if err != nil && err != io.EOF {
		err = b.failure(err)
	}
	return count, err
}

func (b *timedBody) Close() error {
	defer b.cancel(nil)
	return b.source.Close()
}

func (b *timedBody) failure(err error) error {
	if cause := context.Cause(b.ctx); cause != nil {
		err = cause
	}
	// No further attempt would accept the certificate.
	if errors.As(err, new(*tls.CertificateVerificationError)) {
		return err
	}
	return &ConnectionError{err}
}
