// Redsync holds a lock of github.com/go-redsync/redsync for a drill. From the root of the checkout:
//
//	go build -C live/examples/goholders -o "$PWD/out/holders/" ./redsync
//	fence-live drill --service redis -- out/holders/redsync
//	fence-live drill --service redis -- out/holders/redsync -until
package main

import (
	"flag"
	"fmt"
	"log"
	"os"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/go-redsync/redsync/v4"
	"github.com/go-redsync/redsync/v4/redis/goredis/v9"
	"github.com/redis/go-redis/v9"
)

func main() {
	checksUntil := flag.Bool("until", false, "also stop when the time of Until has passed")
	flag.Parse()
	ms, err := strconv.Atoi(os.Getenv("LOCK_LEASE_MS"))
	if err != nil {
		log.Fatal("LOCK_LEASE_MS: ", err)
	}
	lease := time.Duration(ms) * time.Millisecond
	options, err := redis.ParseURL(os.Getenv("LOCK_URL"))
	if err != nil {
		log.Fatal("LOCK_URL: ", err)
	}
	pool := goredis.NewPool(redis.NewClient(options))
	mutex := redsync.New(pool).NewMutex(os.Getenv("LOCK_NAME"), redsync.WithExpiry(lease))
	for err := mutex.Lock(); err != nil; err = mutex.Lock() { // Lock gives up after 32 tries
		log.Print(err)
	}
	fmt.Println("acquired")

	// The library leaves renewal to its caller. A Mutex is for one goroutine, so the work reads a copy of Until.
	var lost atomic.Bool
	var until atomic.Value
	until.Store(mutex.Until())
	finished, renewalsEnded := make(chan struct{}), make(chan struct{})
	go func() {
		defer close(renewalsEnded)
		for tick := time.Tick(lease / 3); !lost.Load(); {
			select {
			case <-finished:
				return
			case <-tick:
				extended, _ := mutex.Extend()
				lost.Store(!extended)
				until.Store(mutex.Until())
			}
		}
	}()

	for ; !exists(os.Getenv("LOCK_STOP")); time.Sleep(50 * time.Millisecond) {
		if lost.Load() || *checksUntil && time.Now().After(until.Load().(time.Time)) {
			fmt.Println("lost")
			return
		}
		fmt.Println("write")
	}
	fmt.Println("released") // first, since the rival may begin before Unlock returns
	close(finished)
	<-renewalsEnded
	if _, err := mutex.Unlock(); err != nil {
		log.Fatal(err)
	}
}

func exists(file string) bool {
	_, err := os.Stat(file)
	return err == nil
}
