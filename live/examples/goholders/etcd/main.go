// Etcd holds a concurrency.Mutex of etcd's client for a drill. From the root of the checkout:
//
//	go build -C live/examples/goholders -o "$PWD/out/holders/" ./etcd
//	fence-live drill --service etcd -- out/holders/etcd
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"strconv"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

func main() {
	ms, err := strconv.Atoi(os.Getenv("LOCK_LEASE_MS"))
	if err != nil || ms < 1000 || ms%1000 != 0 {
		log.Fatal("LOCK_LEASE_MS: etcd takes whole seconds")
	}
	client, err := clientv3.New(clientv3.Config{Endpoints: []string{os.Getenv("LOCK_ADDRESS")}})
	if err != nil {
		log.Fatal(err)
	}
	session, err := concurrency.NewSession(client, concurrency.WithTTL(ms/1000)) // it renews the lease
	if err != nil {
		log.Fatal(err)
	}
	ctx, mutex := context.Background(), concurrency.NewMutex(session, os.Getenv("LOCK_NAME"))
	if err := mutex.Lock(ctx); err != nil {
		log.Fatal(err)
	}
	fmt.Println("acquired", mutex.Header().Revision)

	for ; !exists(os.Getenv("LOCK_STOP")); time.Sleep(50 * time.Millisecond) {
		select {
		case <-session.Done():
			fmt.Println("lost")
			return
		default:
			fmt.Println("write")
		}
	}
	fmt.Println("released") // first, since the rival may begin before Unlock returns
	if err := mutex.Unlock(ctx); err != nil {
		log.Fatal(err)
	}
}

func exists(file string) bool {
	_, err := os.Stat(file)
	return err == nil
}
