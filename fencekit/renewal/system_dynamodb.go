package renewal

// dynamoDB follows AmazonDynamoDBLockClient.java.
func dynamoDB() *system {
	return &system{
		preset: Preset{
			Name: "dynamodb", Title: "DynamoDB lock client",
			Lease: Lease{Lasts: 20 * second, Retry: 5 * second, Section: 10 * second, Look: every("1s"), Seen: true},
			Source: github + "awslabs/amazon-dynamodb-lock-client/blob/02ae4bd8c79b9b66a29eb4a3d2a5bcc14c35d392/src/" +
				"main/java/com/amazonaws/" +
				"services/dynamodbv2/AmazonDynamoDBLockClientOptions.java",
			Note: "Unless the program calls isExpired or sets a session monitor, it keeps working after a loss. " +
				"Use --section to say how long the lock is held. The preset's 10 s is only an example.",
			Token: "The lock provides no fencing token: its record version number is random." + ownToken,
		},
		behavior: Behavior{
			version: "the DynamoDB lock client 1.4.0", client: "DynamoDB's client",
			Loss:    Loss{Patience: wholeLease, dropsExpired: true}, // sendHeartbeat tests isExpired
			Assumes: "holdLockOnServiceUnavailable is assumed to be off, and the SDK's own retries are not counted.",
			// By default acquireLock gives up after the lease plus 1 s, and its next call times the record anew.
			TakeoverIf: "the waiters set a long additionalTimeToWaitForLock; otherwise, add up to one lease",
		},
		destination: "Call these on the builder of AmazonDynamoDBLockClientOptions.",
		describes:   isRenewed,
		refuse: func(l *Lease, f *faults) {
			f.add(2*l.Retry > l.Lasts, "retry = %v: must be at most half of lease = %v, or the lock client throws "+
				"an exception",
				l.Retry, l.Lasts)
		},
		paste: func(l *Lease) []string {
			return []string{".withLeaseDuration(" + inMillis(l.Lasts) + "L)",
				".withHeartbeatPeriod(" + inMillis(l.Retry) + "L)",
				".withTimeUnit(TimeUnit.MILLISECONDS)"}
		},
	}
}
