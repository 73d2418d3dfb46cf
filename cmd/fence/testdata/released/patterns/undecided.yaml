program: my program
undecided: became leader of jobs
retries: trying to get jobs back
