package diminuendo

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"io"
	"iter"
	"net/http"
	"time"
)

var errClosed = errors.New("the event stream was closed")

// events follows a stream across lost connections, and yields each event once and in order.
func events[Event any](ctx context.Context, c *Client, call *call) iter.Seq2[Event, error] {
	return sequence(func(yield func(Event) bool) error {
		r, err := newRequest(call)
		if err != nil {
			return err
		}
		r.header.Set("Accept", eventStreamType)
		s := &stream{client: c, request: r, startBy: time.Now().Add(c.timeout)}
		defer s.disconnect()
		for !s.position.isOver {
			data, err := s.next(ctx)
			if err != nil {
				return err
			}
			var event Event
			if err := Unmarshal(data, &event); err != nil {
				return &UnexpectedResponseError{Status: http.StatusOK, detail: "an event with invalid fields: " + err.Error()}
			}
			if !yield(event) {
				break
			}
		}
		return nil
	})
}

// stream is a series of connections to the events of a session, a room, the activity, the journal or the audit.
type stream struct {
	client   *Client
	request  *request
	position position
	// startBy is zero once something has arrived. From then on, the stream reconnects without a time limit.
	startBy time.Time
	// failures counts the connections since the stream last made progress.
	failures int
	// askedDelay is the time before the next connection that a gateway asks for when it shuts down.
	askedDelay time.Duration
	body       *timedBody
	reader     *bufio.Reader
}

// next returns the next new event.
func (s *stream) next(ctx context.Context) ([]byte, error) {
	var failure error
	for {
		data, err := s.receive(ctx)
		if ctx.Err() != nil {
			return nil, ctx.Err()
		}
		if err == nil || !s.request.mayRepeat(err) {
			return data, err
		}
		s.disconnect()
		failure = moreTelling(failure, err)
		delay := s.askedDelay + s.client.backoff(s.failures, err)
		s.failures, s.askedDelay = s.failures+1, 0
		if !s.startBy.IsZero() && delay >= time.Until(s.startBy) {
			return nil, &TimeoutError{s.request.route, failure}
		}
		if err := s.client.pause(ctx, Retry{s.request.route, err, delay}); err != nil {
			return nil, err
		}
	}
}

// receive returns the next new event of one connection.
func (s *stream) receive(ctx context.Context) ([]byte, error) {
	if s.body == nil {
		if err := s.connect(ctx); err != nil {
			return nil, err
		}
	}
	for {
		s.body.deadline = s.startBy
		f, err := readFrame(s.reader)
		if err == io.EOF {
			err = &ConnectionError{errClosed}
		}
		if err != nil {
			return nil, err
		}
		s.startBy = time.Time{}
		if isNew, err := s.take(f); isNew || err != nil {
			return f.data, err
		}
	}
}

// take handles a frame, and reports whether it is a new event.
func (s *stream) take(f frame) (bool, error) {
	if len(f.data) == 0 {
		if f.id != "" {
			s.position.id, s.failures = f.id, 0
		}
		return false, nil
	}
	var event envelope
	// Other events may use the same fields with other types.
	if err := json.Unmarshal(f.data, &event); f.data[0] != '{' || errors.As(err, new(*json.SyntaxError)) {
		return false, &UnexpectedResponseError{Status: http.StatusOK, detail: "an event that is not a JSON object"}
	}
	isNew, err := s.position.advance(f.id, event)
	switch event.Type {
	case "error":
		return false, &APIError{ProblemDetails{Code: event.Code, Detail: event.Message, RetryAfterMs: event.RetryAfterMs}}
	case "server_shutdown":
		s.askedDelay = time.Duration(event.ReconnectAfterMs) * time.Millisecond
	case "state_snapshot", "room_joined":
		// No progress: these are also sent if the log cannot be read.
	default:
		if isNew {
			s.failures = 0
		}
	}
	return isNew, err
}

func (s *stream) connect(ctx context.Context) (err error) {
	if s.position.id != "" {
		s.request.header.Set("Last-Event-ID", s.position.id)
	}
	if s.position.epoch != "" {
		s.request.query.Set("epoch", s.position.epoch)
	}
	deadline := s.startBy
	if deadline.IsZero() {
		deadline = time.Now().Add(s.client.timeout)
	}
	if _, s.body, err = s.client.send(ctx, s.request, deadline, s.client.probeAfter(s.failures)); err == nil {
		s.reader = bufio.NewReader(s.body)
	}
	return err
}

func (s *stream) disconnect() {
	if s.body != nil {
		s.body.Close()
		s.body = nil
	}
}
