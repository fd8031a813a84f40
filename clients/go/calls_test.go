package diminuendo

import (
	"context"
	"errors"
	"io"
	"log"
	"strings"
	"testing"
	"time"
)

func TestInvalidArgumentsSendNothing(t *testing.T) {
	for _, address := range []string{"", "localhost:8080", "ws://host", "http://host?a", "http://user:secret@host"} {
		_, err := NewClient(address)
		equal(t, err != nil, true)
	}
	client, requests := scripted(t)
	for _, id := range []string{"", ".", ".."} {
		equal(t, client.Sessions.Delete(t.Context(), id) != nil, true)
	}
	WithToken("secret\n")(client)
	equal(t, strings.Contains(client.Sessions.Delete(t.Context(), "s").Error(), "secret"), false)
	equal(t, len(requests), 0)
}

func TestTimesAreSentInUTCWithMilliseconds(t *testing.T) {
	client, requests := scripted(t, success(200, `{"items":[]}`))
	instant := time.Date(2027, 3, 1, 1, 0, 0, 0, time.FixedZone("", 3600))
	_, err := client.Journal.List(t.Context(), JournalListParams{From: &instant})
	equal(t, err, nil)
	equal(t, (<-requests).URL.Query().Get("from"), "2027-03-01T00:00:00.000Z")
	body, _ := encode(NewAPIKey{ExpiresAt: &instant})
	equal(t, strings.Contains(string(body), `"expiresAt":"2027-03-01T00:00:00.000Z"`), true)
}

func TestPagesAreLoadedOnDemand(t *testing.T) {
	client, requests := scripted(t,
		success(200, `{"items":[],"nextCursor":"a+"}`),
		success(200, `{"items":[{"type":"text_delta"},{"type":"newer"}],"nextCursor":null}`))
	all := client.Sessions.EventsAll(t.Context(), "a/b", SessionsEventsParams{AfterSeq: Ptr[int64](0)})
	equal(t, len(requests), 0)
	equal(t, typesOf(all), []string{"text_delta", "newer"})
	<-requests
	equal(t, (<-requests).RequestURI, "/prefix/api/v1/sessions/a%2Fb/events?afterSeq=0&cursor=a%2B")
}

func TestRepeatedUploadKeepsItsKeyAndContent(t *testing.T) {
	client, requests := scripted(t, drop, problem(409, `{"code":"CONFLICT"}`), success(201, `{}`))
	_, err := client.Files.Create(t.Context(), []FileUpload{{Name: "a", Content: strings.NewReader("Hello")}}, FilesCreateParams{})
	equal(t, err, nil)
	first, _, last := <-requests, <-requests, <-requests
	equal(t, first.Header.Get(idempotencyKey) != "", true)
	equal(t, last.Header, first.Header)
}

func TestConflictAfterLostResponseIsReported(t *testing.T) {
	running, conflict := problem(409, `{"code":"CONFLICT","retryAfterMs":1}`), problem(409, `{"code":"CONFLICT"}`)
	client, requests := scripted(t, drop, conflict, running, running, conflict, success(201, `{}`))
	_, err := client.Sessions.Create(t.Context(), NewSession{})
	equal(t, HasCode(err, ErrorCodeConflict), true)
	equal(t, len(requests), 5)
}

func TestSilentDownloadFails(t *testing.T) {
	client, _ := scripted(t, thenSilence(respond(200, "text/plain", "Hel")))
	WithSilenceTimeout(time.Millisecond)(client)
	content, err := client.Files.Content(t.Context(), "f", FilesContentParams{})
	equal(t, err, nil)
	defer content.Close()
	_, err = io.ReadAll(content)
	equal(t, errors.Is(err, errSilent), true)
}

func TestSlowRequestReportsItsProgress(t *testing.T) {
	client, _ := scripted(t, respond(202, progressType, `{"step":"Copying"}`), success(201, `{"id":"fork"}`))
	var step string
	session, err := client.Sessions.Fork(t.Context(), "s", Fork{}, WithProgress(func(progress RequestProgress) { step = progress.Step }))
	equal(t, err, nil)
	equal(t, step+" "+session.ID, "Copying fork")
}

func TestRunWaitsThroughARestartAndNamesItsTurn(t *testing.T) {
	client, requests := scripted(t, success(202, `{"sessionId":"s"}`), drop, problem(409, `{"code":"CONFLICT","retryAfterMs":1}`),
		problem(503, `{"code":"SHUTTING_DOWN","detail":"Failed.","turn":{"sessionId":"s"}}`))
	_, err := client.Turns.Run(t.Context(), TurnRequest{}, WithIdempotencyKey("k"))
	equal(t, err.Error(), "SHUTTING_DOWN: Failed. (session s, idempotency key k)")
	equal(t, HasCode(err, ErrorCodeShuttingDown), true)
	equal(t, (<-requests).Header.Get("Prefer")+" "+(<-requests).Header.Get("Prefer"), "wait=0 wait=20")
}

func TestRunEndsWithItsPatienceOrItsContext(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	for _, option := range []Option{WithPatience(0), WithRetryHook(func(Retry) { cancel() })} {
		client, requests := scripted(t, success(202, `{"sessionId":"s"}`), drop)
		option(client)
		_, err := client.Turns.Run(ctx, TurnRequest{})
		var failure *CallError
		equal(t, errors.As(err, &failure), true)
		equal(t, failure.SessionID+failure.IdempotencyKey, "s"+(<-requests).Header.Get(idempotencyKey))
		equal(t, errors.As(err, new(*TimeoutError)), !errors.Is(err, context.Canceled))
	}
}

func TestRequestsAndErrorsCanBeFoundInLogs(t *testing.T) {
	client, requests := scripted(t, problem(404, `{"code":"NOT_FOUND","detail":"No.","instance":"r1"}`))
	err := client.Sessions.Delete(t.Context(), "s")
	equal(t, err.Error(), "NOT_FOUND: No. (request r1)")
	equal(t, err.(*APIError).RequestID(), "r1")
	equal(t, (<-requests).UserAgent(), userAgent)
}

func TestOnlyAGatewayThatHasNeverRespondedCausesAWarning(t *testing.T) {
	var logged strings.Builder
	defer log.SetOutput(log.Writer())
	log.SetOutput(&logged)
	ok := success(200, `{}`)
	late, _ := scripted(t, drop, drop, ok)
	known, _ := scripted(t, ok, respond(502, "text/plain", ""), ok)
	for _, client := range []*Client{late, known, known} {
		_, err := client.Me.Read(t.Context())
		equal(t, err, nil)
	}
	equal(t, strings.Count(logged.String(), "\n"), 1)
	equal(t, strings.Contains(logged.String(), late.url), true)
}
