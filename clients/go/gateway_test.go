package diminuendo

import (
	"fmt"
	"io"
	"iter"
	"net/http"
	"net/http/httptest"
	"reflect"
	"strings"
	"testing"
	"time"
)

// scripted returns a client of a server that gives one response after the other, and the requests that it receives.
func scripted(t *testing.T, responses ...http.HandlerFunc) (*Client, chan *http.Request) {
	requests, script := make(chan *http.Request, 100), make(chan http.HandlerFunc, len(responses))
	for _, response := range responses {
		script <- response
	}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, _ = io.Copy(io.Discard, r.Body)
		requests <- r
		select {
		case respond := <-script:
			respond(w, r)
		default:
			w.WriteHeader(http.StatusTeapot)
		}
	}))
	t.Cleanup(server.Close)
	client, err := NewClient(server.URL+"/prefix/", WithBackoff(time.Millisecond, time.Millisecond), WithTimeout(time.Hour))
	equal(t, err, nil)
	return client, requests
}

func respond(status int, mediaType, body string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", mediaType)
		w.WriteHeader(status)
		fmt.Fprint(w, body)
	}
}

func success(status int, body string) http.HandlerFunc {
	return respond(status, "application/json", body)
}

func problem(status int, body string) http.HandlerFunc {
	return respond(status, "application/problem+json", body)
}

func streamOf(events ...string) http.HandlerFunc {
	return respond(200, eventStreamType, "data: "+strings.Join(events, "\r\n\r\ndata: ")+"\n\n")
}

func thenSilence(begin http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		begin(w, r)
		w.(http.Flusher).Flush()
		<-r.Context().Done()
	}
}

func drop(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }

func typesOf[Event interface{ GetType() string }](events iter.Seq2[Event, error]) (types []string) {
	for event, err := range events {
		if err != nil {
			return append(types, err.Error())
		}
		types = append(types, event.GetType())
	}
	return types
}

func equal(t *testing.T, got, want any) {
	t.Helper()
	if !reflect.DeepEqual(got, want) {
		t.Fatalf("got %+v, want %+v", got, want)
	}
}
