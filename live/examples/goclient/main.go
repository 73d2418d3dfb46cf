// Command goclient is an example lock client for Redis that `fence-live trial` can test. To test your own library, put
// its calls into the function answer.
//
// With --broken it makes the classic mistake of releasing the lock without checking who holds it.
package main

import (
	"bufio"
	"context"
	"flag"
	"fmt"
	"log"
	"os"
	"strings"

	"fence/live/redis"
)

// The lock's key holds the token of its holder. KEYS are the lock and the counter; ARGV are the token and the lease in ms.
const (
	acquire = `if redis.call('EXISTS', KEYS[1]) == 1 then return 0 end
		local token = redis.call('INCR', KEYS[2]) redis.call('SET', KEYS[1], token, 'PX', ARGV[2]) return token`
	ifOurs  = `if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end `
	prolong = `return redis.call('PEXPIRE', KEYS[1], ARGV[2])`
	remove  = `return redis.call('DEL', KEYS[1])`
)

type client struct {
	conn      *redis.Conn
	space, ms string
	token     int64
	broken    bool
}

func main() {
	broken := flag.Bool("broken", false, "release the lock whoever holds it")
	flag.Parse()
	conn, err := redis.Dial(context.Background(), os.Getenv("FENCE_ADDRESS"))
	if err != nil {
		log.Fatal(err)
	}
	c := client{conn: conn, space: os.Getenv("FENCE_SPACE"), broken: *broken}
	for requests := bufio.NewScanner(os.Stdin); requests.Scan(); {
		fmt.Println(c.answer(requests.Text()))
	}
}

func (c *client) answer(request string) string {
	switch verb, ms, _ := strings.Cut(request, " "); verb {
	case "acquire":
		c.ms = ms
		if c.token = c.eval(acquire); c.token == 0 {
			return "busy"
		}
		return fmt.Sprintf("granted %d %s", c.token, ms)
	case "renew":
		if c.eval(ifOurs+prolong) == 0 {
			return "lost"
		}
		return "renewed"
	case "write":
		return fmt.Sprintf("send %d", c.token)
	case "release":
		script := ifOurs + remove
		if c.broken {
			script = remove
		}
		if c.eval(script) == 0 {
			return "lost"
		}
		return "released"
	}
	return "unknown request"
}

func (c *client) eval(script string) int64 {
	n, err := c.conn.Int(context.Background(), "EVAL", script, 2, c.space+"/lock", c.space+"/token", c.token, c.ms)
	if err != nil {
		log.Fatal(err)
	}
	return n
}
