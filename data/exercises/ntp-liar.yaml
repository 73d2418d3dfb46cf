# NTP with three servers. Two agree, and outvote the one that lies.
algorithm: clocksync/ntp
processes: {client: {clock: 100ms}}
servers: {S1: {clock: 300ms}, S2: {clock: 300ms}, liar: {clock: 900ms}}
set: {handling: 2ms}
steps:
  - client asks
expect: {correction: +200ms, error: 0}
stress: client outvoted
