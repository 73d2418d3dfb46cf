# The commonest lines about locks and leaders. Their keys are guesses: check each, and delete what does not belong.
# A pattern is a part of a line. * stands for any text, {lock} for the name of the lock and {host} for the host's own.
program: my program
acquires: # it leads from now on
  - 'became leader of jobs' # 1 line
leads: # it still leads
loses: # it stops leading, against its will
releases: # it stops leading, of its own will
asks: # it begins to want the lock, and does not have it
follows: # it does not lead
fails: # a request to the lock service got no answer
other: # none of these
