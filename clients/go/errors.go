package diminuendo

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Errors of [Client.StreamTurn] if the end of the turn can no longer be determined.
var (
	ErrSessionReset   = errors.New("the log of the session was replaced during the turn")
	ErrSessionDeleted = errors.New("the session was deleted during the turn")
)

// APIError is a rejection by the gateway. The request had no effect unless Turn is set.
// Status is 0 if the error arrived in a stream.
type APIError struct {
	ProblemDetails
}

func (e *APIError) Error() string {
	text := e.Code + ": " + e.Detail
	for _, field := range e.Details {
		text += " (" + field.Path + " " + field.Message + ")"
	}
	if e.Instance != "" {
		text += " (request " + e.Instance + ")"
	}
	return text
}

// RequestID returns the ID of the request in the gateway's log. It is empty if the error arrived in a stream.
func (e *APIError) RequestID() string { return e.Instance }

// Retryable reports whether the same request may succeed later.
func (e *APIError) Retryable() bool { return slices.Contains(retryableCodes, e.Code) }

// UnexpectedResponseError is a response that is not the gateway's, such as the page of a proxy.
// Whether the request took effect is unknown.
type UnexpectedResponseError struct {
	Status int
	// RetryAfter is the delay that the response asks for, or 0.
	RetryAfter time.Duration
	detail     string
}

func (e *UnexpectedResponseError) Error() string {
	return fmt.Sprintf("unexpected response: HTTP %d, %s", e.Status, e.detail)
}

// ConnectionError is a failed connection. Whether the request took effect is unknown.
type ConnectionError struct {
	Err error
}

func (e *ConnectionError) Error() string {
	return fmt.Sprintf("the gateway cannot be reached, or the connection was lost: %v", e.Err)
}

func (e *ConnectionError) Unwrap() error { return e.Err }

// TimeoutError reports that no attempt succeeded within the client's timeout. Whether the request took effect is unknown.
type TimeoutError struct {
	Endpoint string
	// Err is the last failure.
	Err error
}

func (e *TimeoutError) Error() string { return fmt.Sprintf("%s timed out: %v", e.Endpoint, e.Err) }

func (e *TimeoutError) Unwrap() error { return e.Err }

// CallError wraps the errors of [TurnsService.Run]. The turn may still be running:
// the same request with [WithIdempotencyKey] waits for it again, and starts nothing.
type CallError struct {
	// SessionID is empty if neither the request nor a response has named the session.
	SessionID      string
	IdempotencyKey string
	Err            error
}

func (e *CallError) Error() string {
	if e.SessionID == "" {
		return fmt.Sprintf("%v (idempotency key %s)", e.Err, e.IdempotencyKey)
	}
	return fmt.Sprintf("%v (session %s, idempotency key %s)", e.Err, e.SessionID, e.IdempotencyKey)
}

func (e *CallError) Unwrap() error { return e.Err }

// HasCode reports whether err is or wraps an [APIError] with a code.
func HasCode(err error, code ErrorCode) bool {
	rejection, ok := errors.AsType[*APIError](err)
	return ok && rejection.Code == code
}

// errorOf reads the error from a response that is not a success.
func errorOf(response *http.Response) error {
	if hasType(response, "application/problem+json") {
		body, err := io.ReadAll(response.Body)
		if err != nil {
			return err
		}
		var problem ProblemDetails
		if json.Unmarshal(body, &problem) == nil && problem.Code != "" {
			problem.Status = int64(response.StatusCode)
			return &APIError{problem}
		}
	}
	detail := "check the URL of the gateway"
	if target, _, _ := strings.Cut(response.Header.Get("Location"), "?"); target != "" {
		detail = "a redirect to " + target + "; " + detail
	} else if isTemporaryStatus(response.StatusCode) || response.StatusCode == http.StatusNotModified {
		detail = http.StatusText(response.StatusCode)
	}
	return &UnexpectedResponseError{response.StatusCode, retryAfter(response.Header.Get("Retry-After")), detail}
}

// retryAfter reads a header that has seconds or a date.
func retryAfter(header string) time.Duration {
	if date, err := http.ParseTime(header); err == nil {
		return max(0, time.Until(date))
	}
	seconds, _ := strconv.ParseUint(header, 10, 31)
	return time.Duration(seconds) * time.Second
}

func hasType(response *http.Response, mediaType string) bool {
	return strings.HasPrefix(response.Header.Get("Content-Type"), mediaType)
}
