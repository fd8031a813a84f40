// Package diminuendo is a client of the REST API and the server-sent events of a Diminuendo gateway.
//
// A [Client] has a service for each resource. [Client.StreamTurn] runs a turn and yields its events;
// [TurnsService.Run] runs one and returns only its result.
package diminuendo

import (
	"context"
	"errors"
	"net/http"
	"net/url"
	"strings"
	"sync/atomic"
	"time"
)

// Client calls a gateway. It is safe for concurrent use.
//
// It repeats a request where that is safe, until its timeout: reads, requests with an Idempotency-Key (added
// wherever the endpoint takes one), requests that could not be sent, and those that the gateway defers.
type Client struct {
	Services

	url                string
	transport          http.RoundTripper
	token              func(context.Context) (string, error)
	timeout, silence   time.Duration
	patience           time.Duration
	minDelay, maxDelay time.Duration
	onRetry            func(Retry)
	// hasContact is true once the address has responded. Until then, a wrong address must fail without patience.
	hasContact atomic.Bool
	// isQuiet is true once the gateway has responded, or the client has warned that it does not.
	isQuiet atomic.Bool
}

// Retry is a failed attempt after which another one follows.
type Retry struct {
	// Endpoint is the method and the path, such as "GET /api/v1/sessions/{sessionId}".
	Endpoint string
	Err      error
	// Delay is the time until the next attempt.
	Delay time.Duration
}

// NewClient returns a client of the gateway at an address such as "https://gateway.example". It sends no request.
func NewClient(address string, options ...Option) (*Client, error) {
	base, err := url.Parse(address)
	if err != nil || base.Host == "" || (base.Scheme != "http" && base.Scheme != "https") ||
		base.User != nil || strings.ContainsAny(address, "?#") {
		return nil, errors.New("invalid gateway URL: use http or https, a host and optionally a path")
	}
	c := &Client{
		url:       strings.TrimRight(base.String(), "/"),
		transport: http.DefaultTransport,
		timeout:   30 * time.Second,
		silence:   heartbeatInterval + 5*time.Second,
		patience:  2 * time.Minute,
		minDelay:  250 * time.Millisecond,
		maxDelay:  10 * time.Second,
	}
	for _, option := range options {
		option(c)
	}
	if min(c.timeout, c.silence, c.minDelay, c.maxDelay) <= 0 || c.patience < 0 {
		return nil, errors.New("timeouts and delays must be positive")
	}
	c.addServices()
	return c, nil
}

// Option configures a [Client].
type Option func(*Client)

// WithToken sets the API key or the access token. An empty one is not sent.
func WithToken(token string) Option {
	return WithTokenFunc(func(context.Context) (string, error) { return token, nil })
}

// WithTokenFunc sets a function that returns a valid token. It is called for each attempt, also concurrently.
func WithTokenFunc(token func(context.Context) (string, error)) Option {
	return func(c *Client) { c.token = token }
}

// WithTransport replaces [http.DefaultTransport], for example to add certificates or tracing.
// There is no option for an [http.Client], whose redirects would turn a write into a read.
func WithTransport(transport http.RoundTripper) Option {
	return func(c *Client) { c.transport = transport }
}

// WithTimeout limits a request with all its attempts, and the start of a stream. The default is 30 seconds.
// The time for which the gateway reports that it is still working does not count.
func WithTimeout(timeout time.Duration) Option {
	return func(c *Client) { c.timeout = timeout }
}

// WithPatience sets how long work that has begun waits for a gateway that is unreachable: [TurnsService.Run],
// a slow request, a Wait, and the answers of [Client.Allow] and its siblings. The default is 2 minutes.
func WithPatience(patience time.Duration) Option {
	return func(c *Client) { c.patience = patience }
}

// WithSilenceTimeout sets the time without data after which a stream reconnects and a download fails.
// The default is 5 seconds more than the interval of the gateway's heartbeats.
func WithSilenceTimeout(timeout time.Duration) Option {
	return func(c *Client) { c.silence = timeout }
}

// WithBackoff sets the first and the longest delay between attempts. The defaults are 250 ms and 10 seconds.
func WithBackoff(first, longest time.Duration) Option {
	return func(c *Client) { c.minDelay, c.maxDelay = first, longest }
}

// WithRetryHook sets a function that is called before a request is repeated or a stream is opened again.
// Without it, a gateway that has never responded causes one warning in [log/slog].
func WithRetryHook(hook func(Retry)) Option {
	return func(c *Client) { c.onRetry = hook }
}

// CallOption configures one call.
type CallOption func(*request)

// WithHeader sets a header of the request.
func WithHeader(name, value string) CallOption {
	return func(r *request) { r.header.Set(name, value) }
}

// WithIdempotencyKey replaces the random key of a call, so that another process can repeat the call without effect.
func WithIdempotencyKey(key string) CallOption {
	return WithHeader(idempotencyKey, key)
}

// WithIfMatch makes a change fail with VERSION_CONFLICT unless the resource still has this ETag.
func WithIfMatch(etag string) CallOption {
	return WithHeader("If-Match", etag)
}

// WithResponseHeader stores the headers of a successful response, such as its ETag.
func WithResponseHeader(header *http.Header) CallOption {
	return func(r *request) { r.responseHeader = header }
}

// WithProgress sets a function that is called about every two seconds while a slow request, such as a commit, runs.
func WithProgress(report func(RequestProgress)) CallOption {
	return func(r *request) { r.onProgress = report }
}
