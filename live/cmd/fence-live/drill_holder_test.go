package main

import (
	"context"
	"crypto/rand"
	"fmt"
	"os"
	"strconv"
	"sync/atomic"
	"time"

	"fence/live/redis"
)

// asHolder is the argument that makes the test binary a program to drill. The next one is its kind.
const asHolder = "test-holder"

func init() {
	if len(os.Args) == 3 && os.Args[1] == asHolder {
		ms, _ := strconv.Atoi(os.Getenv("LOCK_LEASE_MS"))
		h := holder{kind: os.Args[2], name: os.Getenv("LOCK_NAME"), lease: time.Duration(ms) * time.Millisecond}
		for h.hold(); h.kind == "again"; {
			h.hold()
		}
		os.Exit(0)
	}
}

// A holder is a correct client of Redis, or a twin that differs in one thing, which its kind names.
type holder struct {
	kind, name string
	lease      time.Duration
	conn       *redis.Conn
}

const (
	acquireScript = `if redis.call("set", KEYS[1], ARGV[1], "nx", "px", ARGV[2]) then
		return redis.call("incr", KEYS[1] .. ":token") end`
	renewScript   = `if redis.call("get", KEYS[1]) == ARGV[1] then return redis.call("pexpire", KEYS[1], ARGV[2]) end`
	releaseScript = `if redis.call("get", KEYS[1]) == ARGV[1] then return redis.call("del", KEYS[1]) end`
)

// do connects again after an error. It has no timeout.
func (h *holder) do(command ...any) (answer string, err error) {
	if h.conn == nil {
		if h.conn, err = redis.Dial(context.Background(), os.Getenv("LOCK_URL")); err != nil {
			return "", err
		}
	}
	if answer, err = h.conn.Do(context.Background(), command...); err != nil {
		h.conn.Close()
		h.conn = nil
	}
	return answer, err
}

func (h *holder) say(word, token string) {
	if h.kind != "unmodified" {
		fmt.Println(word, token)
	} else if word != "write" {
		words := map[string]string{"acquired": "took the helm", "lost": "left the helm", "released": "left the helm"}
		fmt.Fprintf(os.Stderr, "{\"level\":\"info\",\"msg\":%q}\n", words[word])
	}
}

// acquire returns the token, and from when the lease is counted.
func (h *holder) acquire(id string) (token string, from time.Time) {
	for ; ; time.Sleep(100 * time.Millisecond) {
		from = time.Now()
		token, _ = h.do("EVAL", acquireScript, 1, h.name, id, h.lease.Milliseconds())
		switch {
		case token == "" && h.kind == "tries-once":
			os.Exit(1)
		case token == "":
		case h.kind == "incr":
			token, _ = h.do("INCR", h.name+":later")
			return token, time.Now()
		case h.kind == "believes":
			return token, time.Now()
		case time.Since(from) < h.lease/2:
			return token, from
		}
	}
}

// renew moves the end of the holder's right on, until the lock is gone or the holder has finished.
func (h *holder) renew(id string, until *atomic.Int64, finished chan struct{}) {
	pause := h.lease / 15
	if h.kind == "believes" || h.kind == "incr" {
		pause = h.lease / 3 // so long they work before they learn that the grant had run out
	}
	for {
		select {
		case <-finished:
			_, _ = h.do("EVAL", releaseScript, 1, h.name, id)
			finished <- struct{}{}
			return
		case <-time.After(pause):
		}
		if h.kind == "no-renewal" || h.kind == "no-exclusion" {
			continue
		}
		sent := time.Now()
		switch answer, err := h.do("EVAL", renewScript, 1, h.name, id, h.lease.Milliseconds()); {
		case answer == "1" || err != nil && h.kind == "ignores-errors":
			until.Store(sent.Add(h.trusted()).UnixNano())
		case err == nil || h.kind == "no-clock":
			until.Store(0)
		}
	}
}

// trusted is how long after a request the holder works. The rest of the lease is for a slow machine.
func (h *holder) trusted() time.Duration {
	if h.kind == "no-clock" || h.kind == "no-exclusion" {
		return time.Hour
	}
	return h.lease * 2 / 3
}

func (h *holder) hold() {
	id := rand.Text()
	if h.kind == "no-exclusion" {
		h.name += id
	}
	token, from := h.acquire(id)
	var until atomic.Int64
	until.Store(from.Add(h.trusted()).UnixNano())
	finished := make(chan struct{})
	go h.renew(id, &until, finished)
	h.say("acquired", token)
	word := "lost"
	for ; time.Now().UnixNano() < until.Load(); time.Sleep(50 * time.Millisecond) {
		if _, err := os.Stat(os.Getenv("LOCK_STOP")); err == nil {
			word = "released"
			break
		}
		h.say("write", "")
	}
	for h.say(word, ""); h.kind == "writes-on"; time.Sleep(50 * time.Millisecond) {
		h.say("write", "")
	}
	if word == "released" || h.kind == "again" {
		finished <- struct{}{}
		<-finished
	}
}
