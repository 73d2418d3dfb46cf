// Package envelopetest writes log lines in the formats of log collectors, for tests of the code that reads them.
package envelopetest

import (
	"encoding/csv"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"fence/internal/sliceutil"
)

// An Entry is one line of a program, with the host that wrote it and the time at which it was collected.
type Entry struct {
	Host string
	Time time.Time
	Text string // without a line end
}

// A Format is one envelope or export.
type Format struct {
	Name      string
	Extension string // of its files, with the dot
	NamesHost bool   // whether one file can hold the lines of several hosts
	// Write returns the file for some entries, which are given oldest first. Some exports reverse them.
	Write func([]Entry) string
}

const (
	milli = "2006-01-02T15:04:05.000Z"
	micro = "2006-01-02T15:04:05.000000Z"
	nano  = "2006-01-02T15:04:05.000000000Z"
)

type object = map[string]any

func (e Entry) at(layout string) string { return e.Time.UTC().Format(layout) }
func (e Entry) nanos() string           { return strconv.FormatInt(e.Time.UnixNano(), 10) }

// Formats returns every format, starting with the bare lines.
func Formats() []Format {
	return slices.Concat(prefixed(), jsonLines(), documents(), tables())
}

func prefixed() []Format {
	format := func(name string, namesHost bool, prefix func(Entry) string) Format {
		return Format{name, ".log", namesHost, eachLine(func(e Entry) string { return prefix(e) + e.Text })}
	}
	tagged := func(layout string) func(Entry) string {
		return func(e Entry) string { return e.at(layout) + " " + e.Host + " app[71]: " }
	}
	return []Format{
		format("bare", false, func(Entry) string { return "" }),
		format("timestamps", false, func(e Entry) string { return e.at(nano) + " " }),
		format("cri", false, func(e Entry) string { return e.at(nano) + " stderr F " }),
		format("grafana-text", false, func(e Entry) string {
			return fmt.Sprintf("%d\t%s\t", e.Time.UnixMilli(), e.at(milli))
		}),
		format("kubectl", true, func(e Entry) string { return "[pod/" + e.Host + "/app] " }),
		format("stern", true, func(e Entry) string { return e.Host + " app " }),
		format("compose", true, func(e Entry) string { return e.Host + "  | " }),
		format("syslog", true, tagged(time.Stamp)),
		format("rsyslog", true, tagged("2006-01-02T15:04:05.000000+00:00")),
		format("journal-short-full", true, tagged("Mon 2006-01-02 15:04:05 UTC")),
		format("rfc5424", true, func(e Entry) string { return "<30>1 " + e.at(micro) + " " + e.Host + " app 71 - - " }),
		format("logcli", true, func(e Entry) string { return e.at(time.RFC3339) + ` {pod="` + e.Host + `"} ` }),
		format("aws-tail", true, func(e Entry) string {
			return e.at("2006-01-02T15:04:05.000") + "000+00:00 " + e.Host + " "
		}),
	}
}

func jsonLines() []Format {
	format := func(name string, namesHost bool, record func(Entry) object) Format {
		return Format{name, ".jsonl", namesHost, eachLine(func(e Entry) string { return marshal(record(e), "") })}
	}
	return []Format{
		format("docker", false, func(e Entry) object {
			return object{"log": e.Text + "\n", "stream": "stderr", "time": e.at(nano)}
		}),
		format("journal-json", true, func(e Entry) object {
			return object{"__REALTIME_TIMESTAMP": strconv.FormatInt(e.Time.UnixMicro(), 10), "_HOSTNAME": e.Host,
				"SYSLOG_IDENTIFIER": "app", "MESSAGE": e.Text}
		}),
		format("fluent-bit", true, func(e Entry) object {
			return object{"log": e.Text, "stream": "stderr", "time": e.at(nano),
				"kubernetes": object{"pod_name": e.Host, "host": "node-1"}}
		}),
		format("vector", true, func(e Entry) object {
			return object{"message": e.Text, "source_type": "kubernetes_logs", "timestamp": e.at(micro),
				"kubernetes": object{"pod_name": e.Host, "container_name": "app"}}
		}),
		format("filebeat", true, filebeat),
		format("logcli-jsonl", true, func(e Entry) object {
			return object{"labels": object{"pod": e.Host}, "line": e.Text, "timestamp": e.at(nano)}
		}),
		format("splunk-json", true, func(e Entry) object {
			return object{"preview": false,
				"result": object{"_raw": e.Text, "_time": e.at("2006-01-02 15:04:05.000 UTC"), "host": e.Host}}
		}),
	}
}

func filebeat(e Entry) object {
	return object{"@timestamp": e.at(milli), "message": e.Text, "log": object{"offset": 1},
		"kubernetes": object{"pod": object{"name": e.Host}}, "host": object{"name": "node-1"}}
}

func documents() []Format {
	format := func(name string, document func([]Entry) any) Format {
		return Format{name, ".json", true, func(all []Entry) string { return marshal(document(all), "  ") + "\n" }}
	}
	return []Format{
		format("cloudwatch-json", func(all []Entry) any {
			return object{"events": sliceutil.Map(all, func(e Entry) any {
				return object{"logStreamName": e.Host, "timestamp": e.Time.UnixMilli(), "message": e.Text}
			})}
		}),
		format("insights-json", func(all []Entry) any {
			return object{"results": sliceutil.Map(newestFirst(all), func(e Entry) any {
				return []object{{"field": "@timestamp", "value": e.at("2006-01-02 15:04:05.000")},
					{"field": "@message", "value": e.Text}, {"field": "@logStream", "value": e.Host}}
			})}
		}),
		format("gcp-json", func(all []Entry) any {
			return sliceutil.Map(newestFirst(all), func(e Entry) any {
				return object{"insertId": e.nanos(), "textPayload": e.Text, "timestamp": e.at(micro),
					"resource": object{"type": "k8s_container", "labels": object{"pod_name": e.Host}}}
			})
		}),
		format("elasticsearch", func(all []Entry) any {
			hit := func(e Entry) any { return object{"_index": "a", "_source": filebeat(e)} }
			hits := sliceutil.Map(newestFirst(all), hit)
			return object{"took": 3, "_shards": object{"total": 1}, "hits": object{"hits": hits}}
		}),
		format("loki", func(all []Entry) any {
			return object{"status": "success", "data": object{"resultType": "streams", "result": byHost(all, loki)}}
		}),
		format("otlp", func(all []Entry) any { return object{"resourceLogs": byHost(all, otlp)} }),
	}
}

func loki(all []Entry) any {
	return object{"stream": object{"k8s_pod_name": all[0].Host, "k8s_container_name": "app"},
		"values": sliceutil.Map(newestFirst(all), func(e Entry) any { return []string{e.nanos(), e.Text} })}
}

func otlp(all []Entry) any {
	pod := object{"key": "k8s.pod.name", "value": object{"stringValue": all[0].Host}}
	records := sliceutil.Map(all, func(e Entry) any {
		return object{"timeUnixNano": e.nanos(), "body": object{"stringValue": e.Text}}
	})
	return object{"resource": object{"attributes": []any{pod}}, "scopeLogs": []any{object{"logRecords": records}}}
}

func tables() []Format {
	format := func(name, header string, row func(Entry) []string) Format {
		return Format{name, ".csv", true, func(all []Entry) string {
			var b strings.Builder
			rows := append([][]string{strings.Split(header, ",")}, sliceutil.Map(newestFirst(all), row)...)
			_ = csv.NewWriter(&b).WriteAll(rows) // a Builder does not fail
			return b.String()
		}}
	}
	return []Format{
		format("cloudwatch-csv", "timestamp,message,logStreamName", func(e Entry) []string {
			return []string{strconv.FormatInt(e.Time.UnixMilli(), 10), e.Text, e.Host}
		}),
		format("insights-csv", "@timestamp,@message,@logStream", func(e Entry) []string {
			return []string{e.at("2006-01-02 15:04:05.000"), e.Text, e.Host}
		}),
		format("grafana-csv", "labels,Time,Line,tsNs", func(e Entry) []string {
			return []string{marshal(object{"pod": e.Host}, ""), e.at(time.DateTime), e.Text, e.nanos()}
		}),
		format("splunk-csv", "_raw,_time,host,source", func(e Entry) []string {
			return []string{e.Text, e.at("2006-01-02T15:04:05.000-0700"), e.Host, "/var/log/app.log"}
		}),
		format("gcp-csv", "insertId,resource.labels.pod_name,textPayload,timestamp", func(e Entry) []string {
			return []string{e.nanos(), e.Host, e.Text, e.at(micro)}
		}),
		format("datadog-csv", "Date,Host,Service,Content", func(e Entry) []string {
			return []string{e.at(milli), e.Host, "app", e.Text}
		}),
		format("kibana-csv", "@timestamp,kubernetes.pod.name,message", func(e Entry) []string {
			return []string{e.at("Jan 2, 2006 @ 15:04:05.000"), e.Host, e.Text}
		}),
		format("azure-csv", "TimeGenerated [UTC],Computer,PodName,LogMessage", func(e Entry) []string {
			return []string{e.at("1/2/2006, 3:04:05.000 PM"), "node-1", e.Host, e.Text}
		}),
	}
}

func eachLine(write func(Entry) string) func([]Entry) string {
	return func(all []Entry) string {
		return strings.Join(sliceutil.Map(all, func(e Entry) string { return write(e) + "\n" }), "")
	}
}

func newestFirst(all []Entry) []Entry {
	reversed := slices.Clone(all)
	slices.Reverse(reversed)
	return reversed
}

// byHost converts the entries of each host, in the order in which the hosts first appear.
func byHost(all []Entry, convert func([]Entry) any) (converted []any) {
	var hosts []string
	entries := map[string][]Entry{}
	for _, e := range all {
		if entries[e.Host] == nil {
			hosts = append(hosts, e.Host)
		}
		entries[e.Host] = append(entries[e.Host], e)
	}
	for _, host := range hosts {
		converted = append(converted, convert(entries[host]))
	}
	return converted
}

func marshal(value any, indent string) string {
	var b strings.Builder
	encoder := json.NewEncoder(&b)
	encoder.SetIndent("", indent)
	_ = encoder.Encode(value) // the values are maps, slices, strings and numbers
	return strings.TrimSuffix(b.String(), "\n")
}
