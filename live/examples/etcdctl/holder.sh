#!/bin/sh
# What "etcdctl lock" runs once it has the lock:
#   fence-live drill --service etcd --lease 3s -- etcdctl --endpoints {address} lock --ttl 3 {name} sh holder.sh
echo "acquired $ETCD_LOCK_REV"
until [ -e "$LOCK_STOP" ]; do
  echo write
  sleep 0.05
done
echo released
