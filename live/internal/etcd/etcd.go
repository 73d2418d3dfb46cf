// Package etcd is a small client for the JSON gateway of etcd 3.4 and later. Create a [Client] with [New].
//
// The official client takes longer to build than all of Fence, and it retries requests, which hides the failures that
// an experiment should show. This client does not support watches, client certificates or failover to another member.
package etcd

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"fence/internal/jsonio"
)

// directClient is an HTTP client that contacts only the given address. It uses no proxy and follows no redirection.
var directClient = &http.Client{
	Transport:     &http.Transport{IdleConnTimeout: time.Minute},
	CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
}

// A Client speaks to one member. After Login, goroutines may share it.
type Client struct{ url, token string }

// New returns a client of the member at a URL such as http://127.0.0.1:2379. It does not connect yet.
func New(url string) *Client { return &Client{url: strings.TrimSuffix(url, "/")} }

// An Object is a request or a part of one. Keys and values in it are []byte.
type Object = map[string]any

// An Error is a refusal by etcd, with its gRPC status code.
type Error struct {
	Code    int
	Message string
}

func (e *Error) Error() string { return e.Message }

// NotFound is the code for a lease that has ended.
const NotFound = 5

// Call posts a request to a path below /v3, such as "kv/put", and decodes the answer into out, unless that is nil.
// In answers, 64-bit numbers are strings, and what is zero is left out.
func (c *Client) Call(ctx context.Context, path string, in Object, out any) error {
	body, err := jsonio.Marshal(in)
	if err != nil {
		return err
	}
	return c.exchange(ctx, http.MethodPost, "/v3/"+path, body, out)
}

func (c *Client) exchange(ctx context.Context, method, path string, body []byte, out any) error {
	request, err := http.NewRequestWithContext(ctx, method, c.url+path, bytes.NewReader(body))
	if err != nil {
		return err
	}
	if c.token != "" {
		request.Header.Set("Authorization", c.token)
	}
	response, err := directClient.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	answer, err := io.ReadAll(io.LimitReader(response.Body, 16<<20))
	if err != nil {
		return err
	}
	if response.StatusCode != http.StatusOK {
		refusal := &Error{Message: path + ": " + response.Status}
		_ = json.Unmarshal(answer, refusal) // if it is not etcd's, the status is all that we know
		return refusal
	}
	if out == nil {
		return nil
	}
	return jsonio.Unmarshal(answer, out)
}

// Version returns the version of the server, such as "3.4.23".
func (c *Client) Version(ctx context.Context) (string, error) {
	var out struct{ Etcdserver string }
	err := c.exchange(ctx, http.MethodGet, "/version", nil, &out)
	return out.Etcdserver, err
}

// Login authenticates the client as a user for all later requests.
func (c *Client) Login(ctx context.Context, user, password string) error {
	var out struct{ Token string }
	err := c.Call(ctx, "auth/authenticate", Object{"name": user, "password": password}, &out)
	c.token = out.Token
	return err
}

// An Entry is what is stored under a key.
type Entry struct {
	Value    []byte
	Created  int64 `json:"create_revision,string"`
	Modified int64 `json:"mod_revision,string"`
	Lease    int64 `json:"lease,string"`
}

// Get reads a key, linearisably.
func (c *Client) Get(ctx context.Context, key string) (e Entry, found bool, err error) {
	var out struct{ Kvs []Entry }
	if err := c.Call(ctx, "kv/range", Object{"key": []byte(key)}, &out); err != nil || len(out.Kvs) == 0 {
		return Entry{}, false, err
	}
	return out.Kvs[0], true, nil
}

type outcome struct {
	Succeeded bool
	Header    struct {
		Revision int64 `json:",string"`
	}
}

// Put writes a key, which is deleted when its lease ends. Lease 0 means none.
func (c *Client) Put(ctx context.Context, key, value string, lease int64) (revision int64, err error) {
	var out outcome
	err = c.Call(ctx, "kv/put", Object{"key": []byte(key), "value": []byte(value), "lease": lease}, &out)
	return out.Header.Revision, err
}

// PutIf is like Put, but writes only if the key was last modified at the given revision. Revision 0 means that the key
// must not exist.
func (c *Client) PutIf(ctx context.Context, key, value string, lease, modified int64) (revision int64, done bool, err error) {
	var out outcome
	err = c.Call(ctx, "kv/txn", Object{
		"compare": []Object{{"key": []byte(key), "target": "MOD", "mod_revision": modified}},
		"success": []Object{{"request_put": Object{"key": []byte(key), "value": []byte(value), "lease": lease}}},
	}, &out)
	return out.Header.Revision, out.Succeeded, err
}

type lease struct {
	ID, TTL int64 `json:",string"`
}

// Grant makes a lease. It may be longer than asked: etcd counts whole seconds, and has a minimum.
func (c *Client) Grant(ctx context.Context, ttl time.Duration) (id int64, granted time.Duration, err error) {
	var out lease
	err = c.Call(ctx, "lease/grant", Object{"TTL": int64((ttl + time.Second - 1) / time.Second)}, &out)
	return out.ID, time.Duration(out.TTL) * time.Second, err
}

// KeepAlive renews a lease once. It returns how long it now lasts, or 0 if it had ended.
func (c *Client) KeepAlive(ctx context.Context, id int64) (time.Duration, error) {
	var out struct {
		Result lease
		Error  *Error // the answer is a stream, whose errors come with the status 200
	}
	if err := c.Call(ctx, "lease/keepalive", Object{"ID": id}, &out); err != nil {
		return 0, err
	}
	if out.Error != nil {
		return 0, fmt.Errorf("keepalive: %w", out.Error)
	}
	return time.Duration(out.Result.TTL) * time.Second, nil
}

// Revoke ends a lease and removes its keys.
func (c *Client) Revoke(ctx context.Context, id int64) error {
	return c.Call(ctx, "lease/revoke", Object{"ID": id}, nil)
}
