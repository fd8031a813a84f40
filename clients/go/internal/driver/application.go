package main

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"io"
	"log"
	"net/http"
	"strings"
	"sync/atomic"
	"time"

	"diminuendo"
)

// application is a program that uses the SDK, for the table of transport failures.
type application struct {
	*diminuendo.Client
	reported []string
}

func newApplication(c command) *application {
	app := &application{reported: []string{}}
	var tokens atomic.Int64
	options := []diminuendo.Option{
		diminuendo.WithTimeout(milliseconds(cmp.Or(c.Options.RequestTimeoutMs, 600_000))),
		diminuendo.WithBackoff(milliseconds(c.Options.MinDelayMs), milliseconds(c.Options.MaxDelayMs)),
		diminuendo.WithRetryHook(func(retry diminuendo.Retry) { app.reported = append(app.reported, retry.Err.Error()) }),
		diminuendo.WithTokenFunc(func(context.Context) (string, error) {
			if tokens.Add(1) <= int64(c.TokenHangs) {
				select {}
			}
			return "", nil
		}),
	}
	if c.Buffers {
		options = append(options, diminuendo.WithTransport(bufferingTransport{}))
	}
	var err error
	if app.Client, err = diminuendo.NewClient(c.URL, options...); err != nil {
		log.Fatal(err)
	}
	return app
}

func (a *application) use(ctx context.Context, c command) (result object, err error) {
	ctx, cancel := context.WithTimeout(ctx, cmp.Or(milliseconds(c.AbortAfterMs), time.Hour))
	defer cancel()
	// The decoder has replaced half a surrogate pair. In Go, a text that is not Unicode is invalid UTF-8.
	text := strings.ReplaceAll(c.Text, "\ufffd", "\xe9")
	switch c.Action {
	case "read":
		_, err = a.Sessions.Read(ctx, c.SessionID)
	case "search":
		_, err = a.Search.Find(ctx, diminuendo.SearchFindParams{Q: text})
	case "create":
		_, err = a.Sessions.Create(ctx, diminuendo.NewSession{AgentType: new("echo"), Name: &text})
	case "update":
		_, err = a.Sessions.Update(ctx, c.SessionID, diminuendo.SessionPatch{Name: &text})
	case "create_key":
		_, err = a.APIKeys.Create(ctx, diminuendo.NewAPIKey{Name: text, Permissions: []diminuendo.Permission{diminuendo.PermissionSessionRead}})
	default:
		err = a.follow(ctx, c, c.Streams)
	}
	return object{"reported": a.reported}, err
}

// follow reads a stream until it is up to date, and opens the remaining ones while it is open.
func (a *application) follow(ctx context.Context, c command, streams int) error {
	resumes := c.Action == "resume"
	for event, err := range a.Sessions.EventsStream(ctx, c.SessionID, diminuendo.SessionsEventsStreamParams{}) {
		switch {
		case err != nil:
			return err
		case event.GetType() != "session_synced":
		case resumes:
			resumes = false
		case streams > 1:
			return a.follow(ctx, c, streams-1)
		case streams == 1:
			_, err = a.Sessions.Read(ctx, c.SessionID)
			return err
		default:
			return nil
		}
	}
	return errors.New("the stream has ended")
}

func milliseconds(count int) time.Duration { return time.Duration(count) * time.Millisecond }

// bufferingTransport returns a response only when it is complete.
type bufferingTransport struct{}

func (bufferingTransport) RoundTrip(request *http.Request) (*http.Response, error) {
	response, err := http.DefaultTransport.RoundTrip(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	content, err := io.ReadAll(response.Body)
	response.Body = io.NopCloser(bytes.NewReader(content))
	return response, err
}
