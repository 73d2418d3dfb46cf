// Redislock holds a lock of github.com/bsm/redislock for a drill. From the root of the checkout:
//
//	go build -C live/examples/goholders -o "$PWD/out/holders/" ./redislock
//	fence-live drill --service redis -- out/holders/redislock
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"strconv"
	"time"

	"github.com/bsm/redislock"
	"github.com/redis/go-redis/v9"
)

func main() {
	ms, err := strconv.Atoi(os.Getenv("LOCK_LEASE_MS"))
	if err != nil {
		log.Fatal("LOCK_LEASE_MS: ", err)
	}
	lease := time.Duration(ms) * time.Millisecond
	options, err := redis.ParseURL(os.Getenv("LOCK_URL"))
	if err != nil {
		log.Fatal("LOCK_URL: ", err)
	}
	ctx, locker := context.Background(), redislock.New(redis.NewClient(options))
	retry := &redislock.Options{RetryStrategy: redislock.LinearBackoff(100 * time.Millisecond)}
	var lock *redislock.Lock
	for lock == nil { // Obtain gives up after one lease
		if lock, err = locker.Obtain(ctx, os.Getenv("LOCK_NAME"), lease, retry); err != nil {
			log.Print(err)
		}
	}
	fmt.Println("acquired")

	// The watchdog of the library's README: it cancels the work when a refresh fails.
	work, cancel := context.WithCancel(ctx)
	go func() {
		defer cancel()
		for range time.Tick(lease / 3) {
			if lock.Refresh(work, lease, nil) != nil {
				return
			}
		}
	}()

	for ; !exists(os.Getenv("LOCK_STOP")); time.Sleep(50 * time.Millisecond) {
		if work.Err() != nil {
			fmt.Println("lost")
			return
		}
		fmt.Println("write")
	}
	fmt.Println("released") // first, since the rival may begin before Release returns
	if err := lock.Release(ctx); err != nil {
		log.Fatal(err)
	}
}

func exists(file string) bool {
	_, err := os.Stat(file)
	return err == nil
}
