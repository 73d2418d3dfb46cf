package servers

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"fence/live/internal/etcd"
)

// Etcd starts an etcd of one member. Its shortest lease is one second.
func Etcd(ctx context.Context) (*Server, error) {
	members, err := EtcdCluster(ctx, 1)
	if err != nil {
		return nil, err
	}
	return members[0], nil
}

// EtcdCluster starts n members, named m1, m2 and so on, and waits until each can read. The caller closes each.
func EtcdCluster(ctx context.Context, n int) (members []*Server, err error) {
	err = onFreePorts(2*n, func(ports []string) error {
		started, err := startMembers(ctx, ports[:n], ports[n:])
		if err != nil {
			for _, m := range started {
				err = errors.Join(err, m.Close())
			}
			return err
		}
		members = started
		return nil
	})
	return members, err
}

// startMembers starts the members of a cluster. It returns those that it created, even with an error.
func startMembers(ctx context.Context, clientPorts, peerPorts []string) (members []*Server, err error) {
	var cluster []string
	for i, port := range peerPorts {
		cluster = append(cluster, fmt.Sprintf("m%d=http://127.0.0.1:%s", i+1, port))
	}
	for i, port := range clientPorts {
		s, err := newServer("etcd", "etcd-server")
		if err != nil {
			return members, err
		}
		members = append(members, s)
		name, peer, _ := strings.Cut(cluster[i], "=")
		s.URL = "http://127.0.0.1:" + port
		s.args = []string{"--name", name, "--data-dir", s.file("data"), "--initial-cluster", strings.Join(cluster, ","),
			"--listen-client-urls", s.URL, "--advertise-client-urls", s.URL, "--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer,
			"--heartbeat-interval", "50", "--election-timeout", "500"} // no lease is shorter than 1.5 election timeouts, rounded up
		s.ping = func(ctx context.Context) error {
			_, _, err := etcd.New(s.URL).Get(ctx, "ready")
			return err
		}
		if err := s.launch(); err != nil {
			return members, err
		}
	}
	for _, s := range members {
		if err := s.await(ctx); err != nil {
			return members, err
		}
	}
	return members, nil
}
