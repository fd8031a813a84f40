// Command driver connects the SDK to the conformance suite of clients. See conformance/clients/README.md.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"iter"
	"os"
	"sync"

	"diminuendo"
)

type object = map[string]any

type command struct {
	ID, Items, Streams, TokenHangs, AbortAfterMs      int
	Do, As, URL, Application, Action, SessionID, Text string
	Type                                              *string
	AfterSeq                                          *int64
	After                                             any
	Buffers                                           bool
	Options                                           struct{ RequestTimeoutMs, MinDelayMs, MaxDelayMs int }
	Request                                           diminuendo.TurnRequest
}

var output sync.Mutex

func write(line object) {
	output.Lock()
	defer output.Unlock()
	_ = json.NewEncoder(os.Stdout).Encode(line)
}

func main() {
	actions := []string{"read", "search", "create", "update", "create_key", "stream", "resume", "follow_journal", "follow_session"}
	write(object{"ready": object{"sdk": "go", "via": []string{"loop"}, "actions": actions}})
	// That of open has no name.
	applications := map[string]*application{}
	for input := json.NewDecoder(os.Stdin); ; {
		var c command
		if input.Decode(&c) != nil {
			return
		}
		if c.Do == "open" || c.Do == "application" {
			applications[c.As] = newApplication(c)
		}
		app := applications[c.Application]
		go func() {
			if result, err := perform(context.Background(), app, c); err != nil {
				write(object{"id": c.ID, "error": describe(err)})
			} else {
				write(object{"id": c.ID, "result": result})
			}
		}()
	}
}

func perform(ctx context.Context, app *application, c command) (any, error) {
	switch c.Do {
	case "open", "application", "settle", "close":
	case "use":
		return app.use(ctx, c)
	case "turns_run":
		return app.Turns.Run(ctx, c.Request)
	case "follow_session":
		go report(c, app.Sessions.EventsStream(ctx, c.SessionID, diminuendo.SessionsEventsStreamParams{AfterSeq: c.AfterSeq}))
	case "follow_journal":
		params := diminuendo.JournalListStreamParams{Type: c.Type}
		switch after := c.After.(type) {
		case float64:
			params.LastEventID = new(fmt.Sprint(after))
		case object:
			params.LastEventID = new(fmt.Sprint(after["sequence"], ":", after["id"]))
		}
		go report(c, app.Journal.ListStream(ctx, params))
	default:
		return nil, errors.ErrUnsupported
	}
	return nil, nil
}

func report[Event any](c command, events iter.Seq2[Event, error]) {
	ended := object{"type": "ended", "error": nil}
	for event, err := range events {
		if err != nil {
			ended["error"] = describe(err)
			break
		}
		write(object{"heard": c.As, "via": "loop", "item": event})
		if c.Items--; c.Items == 0 {
			return
		}
	}
	write(object{"heard": c.As, "via": "loop", "item": ended})
}

func describe(err error) object {
	description := object{"class": "ValueError", "message": err.Error()}
	switch err := err.(type) {
	case *diminuendo.APIError:
		description["class"], description["code"] = "RestError", err.Code
	case *diminuendo.UnexpectedResponseError:
		description["class"] = "UnexpectedAnswerError"
	case *diminuendo.ConnectionError:
		description["class"] = "ConnectionLostError"
	case *diminuendo.TimeoutError:
		description["class"] = "RequestTimeoutError"
	}
	if errors.Is(err, context.DeadlineExceeded) {
		description["class"] = "TimeoutError"
	}
	return description
}
