package renewal

func openShift() *system {
	s := clientGo("config.LeaseDuration.Duration = %s\nconfig.RenewDeadline.Duration = %s\n"+
		"config.RetryPeriod.Duration = %s", goDuration,
		"Set these in the operator's ControllerCommandConfig or configv1.LeaderElection. "+
			"library-go ignores the same keys in the file given by --config.")
	s.preset = Preset{
		Name: "openshift", Title: "OpenShift, library-go",
		Lease: Lease{Lasts: 137 * second, Deadline: 107 * second, Retry: 26 * second, Seen: true},
		Source: github + "openshift/library-go/blob/93ac9206ae34e602d6acf346826e3e99c22b1787/pkg/config/" +
			"leaderelection/leaderelection.go",
		Note: "library-go uses client-go with ReleaseOnCancel. " +
			"For an operator built with controller-runtime, use --preset kubernetes with your settings.",
		Token: noLeaseToken,
	}
	s.behavior.version = "library-go of August 2026"
	s.behavior.TimeoutDivisor = 1 // pkg/controller/controllercmd/builder.go
	releaseOnCancel(&s.behavior)  // ToLeaderElectionWithLease always sets it
	s.behavior.client = "library-go"
	s.behavior.applyWith = "Set them in the code, not in the --config file."
	return s
}
