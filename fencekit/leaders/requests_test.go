package leaders_test

import (
	"strings"
	"testing"

	"fence/fencekit/leaders"
)

func TestPatroniNamesTheRequestThatWasRefused(t *testing.T) {
	const traceback = "Traceback (most recent call last):\npatroni.dcs.kubernetes.K8sClient.rest.ApiException: "
	const leads = "2026-05-06 14:20:10,412 INFO: no action. I am (a), the leader with the lock\n"
	const fails = "2026-05-06 14:20:20,409 ERROR: failed to update leader lock\n"
	for lines, want := range map[string]string{
		"Unexpected error from Kubernetes API\n" + traceback + "(401)\n": "401 Unauthorized",
		"Unexpected error from Kubernetes API\n" + traceback + "(403)\n": "403 Forbidden",
		"Unexpected error from Kubernetes API\n" + traceback + "(422)\n": "Unexpected error",
		"Permission denied\n": "Permission denied",
	} {
		c := files{"a": leads + "2026-05-06 14:20:20,407 ERROR: " + lines + fails}.tell(t, leaders.Reader{}).Worst(1)[0]
		if !strings.Contains(c.Because, want) || c.Advise != "" {
			t.Errorf("%q: got %q and the command %q, want %q and none", lines, c.Because, c.Advise, want)
		}
	}
}

func TestAFailedRequestConcernsLeasesThatOnlyTheirLossNames(t *testing.T) {
	log := logOf("0 successfully acquired lease edge/routes",
		`900 Failed to update lock: Put "https://api/leases": context deadline exceeded`,
		"900.1 failed to renew lease edge/address: timed out waiting for the condition",
		"900.2 failed to renew lease edge/names: timed out waiting for the condition")
	losses := 0
	for _, c := range (files{"a": log}).tell(t, leaders.Reader{}).Changes {
		if c.From != nil && c.From.Ending == leaders.Lost {
			losses++
			if c.Cause != leaders.Unreachable {
				t.Errorf("%s: got the cause %q: %s", c.From.Lock, c.Cause, c.Because)
			}
		}
	}
	if losses != 2 {
		t.Errorf("got %d losses, want 2", losses)
	}
}
