package raft

// Records each step of your Raft as a line of JSON, so that Raftarium can find the first wrong step
// (docs/your-own-run.md).
//
//  1. Put this file beside your raft.go and adapt its first part to the names in your code.
//  2. Call rf.record wherever your code has handled a message or changed the state, as the last thing before
//     the lock is released:
//
//	rf.record("start", -1, nil, nil)                  // in Make, after readPersist and before `go rf.ticker()`
//	rf.record("timeout", -1, nil, nil)                // the election timer expired, and the server is now a candidate
//	rf.record("send", server, args, nil)              // these args are about to be sent
//	rf.record("request", args.CandidateId, args, reply) // each RPC handler: see below
//	rf.record("reply", server, args, reply)           // a reply has arrived, even if it is too late
//	rf.record("command", -1, command, nil)            // in Start, if this server is the leader
//	rf.record("snapshot", -1, index, nil)             // in Snapshot, if it has shortened the log
//	rf.record("other", -1, nil, nil)                  // anything else that changes the state
//	rf.record("stop", -1, nil, nil)                   // in Kill, which must hold the lock for this call
//
//     A handler can return early. To record every return, put this after `rf.mu.Lock(); defer rf.mu.Unlock()`:
//
//	defer func() { rf.record("request", args.CandidateId, args, reply) }()
//
//     The servers that a test function starts count as a new cluster, also if tests run in parallel. If a test creates
//     several clusters, or starts its servers in a subtest or another goroutine, call RecordNewCluster before it creates
//     each cluster.
//
//  3. rm -rf run; RAFT_TRACE=run go test -run TestInitialElection3A
//  4. Drop the folder `run` on Raftarium's page. It has one file for each process. If the name has an extension, as
//     in run.ndjson, all processes append to that one file instead.

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"runtime"
	"runtime/debug"
	"sync"
	"time"
	"unsafe"
)

// Your types for a server and for an entry of its log.
type (
	recordedServer = Raft
	recordedEntry  = LogEntry
)

// recordedID returns the server's number or name.
func (rf *recordedServer) recordedID() interface{} { return rf.me }

// recordedState returns the server's state with the names of Figure 2. Leave out values that you don't have.
func (rf *recordedServer) recordedState() map[string]interface{} {
	// "follower", "candidate" or "leader". If your role is a number: []string{"follower", ...}[rf.role], in your order.
	var role string = rf.role
	state := map[string]interface{}{
		"role":        role,
		"currentTerm": rf.currentTerm,
		"votedFor":    rf.votedFor, // -1: nobody
		"commitIndex": rf.commitIndex,
		"lastApplied": rf.lastApplied,
		"deadline":    recordedTime(rf.deadline), // when the election timer runs out
	}
	// With snapshots:
	// state["lastIncludedIndex"], state["lastIncludedTerm"] = rf.lastIncludedIndex, rf.lastIncludedTerm
	if role == "leader" {
		state["nextIndex"], state["matchIndex"] = rf.nextIndex, rf.matchIndex
	}
	return state
}

// recordedLog returns the log and the index of its first entry. A dummy entry at the beginning is left out.
// With snapshots, first is rf.lastIncludedIndex + 1. If your first real entry has index 0, return 0, rf.log.
func (rf *recordedServer) recordedLog() (first int, entries []recordedEntry) { return 1, rf.log[1:] }

// Nothing below needs to be changed.

type recordedLine struct {
	T       float64                `json:"t"` // ms since 1970
	Node    interface{}            `json:"node"`
	Boot    int64                  `json:"boot"` // different after a restart, because the killed server may keep running for a while
	Ev      string                 `json:"ev"`
	Cluster string                 `json:"cluster,omitempty"`
	Peer    interface{}            `json:"peer,omitempty"`
	Req     interface{}            `json:"req,omitempty"`
	Res     interface{}            `json:"res,omitempty"`
	Panic   bool                   `json:"panic,omitempty"`
	State   map[string]interface{} `json:"state,omitempty"` // only what has changed since this server's last line
}

// recordedLife contains the values written since a server was started.
type recordedLife struct {
	boot    int64
	cluster string
	state   map[string]interface{}
	first   int
	entries []recordedEntry
}

var recording = struct {
	sync.Mutex
	file  *os.File
	now   func() time.Time
	begun time.Time
	lives map[*recordedServer]*recordedLife
	boots int64
	// The cluster of each goroutine that runs a test. Any other goroutine uses that of its creator, or else the newest.
	clusters map[string]string
	newest   string
}{now: time.Now, begun: time.Now(), lives: map[*recordedServer]*recordedLife{}, clusters: map[string]string{}}

func init() {
	name := os.Getenv("RAFT_TRACE")
	if name == "" {
		return
	}
	var err error
	if recording.file, err = openRecording(name); err != nil {
		fmt.Fprintf(os.Stderr, "RAFT_TRACE: nothing is recorded: %v\n", err)
	}
}

// openRecording never overwrites a file, because another server or an earlier process may have written it.
func openRecording(name string) (*os.File, error) {
	if info, err := os.Stat(name); filepath.Ext(name) == "" || err == nil && info.IsDir() {
		name = filepath.Join(name, fmt.Sprintf("%s-%d.ndjson", time.Now().Format("150405.000"), os.Getpid()))
	}
	if err := os.MkdirAll(filepath.Dir(name), 0777); err != nil {
		return nil, err
	}
	return os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0666)
}

// recordedMicroseconds counts from 1970, so that the lines of all processes can be put in order.
func recordedMicroseconds(at time.Time) int64 {
	return recording.begun.UnixNano()/1000 + at.Sub(recording.begun).Microseconds()
}

func recordedTime(at time.Time) float64 {
	return float64(recordedMicroseconds(at)) / 1000
}

// RecordNewCluster marks the servers that the calling test starts from now on as a new cluster. Do not call it for a
// restart.
func RecordNewCluster() {
	recording.Lock()
	defer recording.Unlock()
	beginRecordedCluster(recordedMatch(recordedGoroutine, debug.Stack()), "cluster")
}

var (
	recordedGoroutine = regexp.MustCompile(`^goroutine (\d+) `)
	recordedCreator   = regexp.MustCompile(`\ncreated by .* in goroutine (\d+)\n`)
	recordedTest      = regexp.MustCompile(`\.(Test\w*)\(.*\n.*\ntesting\.tRunner\(`)
)

func recordedMatch(pattern *regexp.Regexp, stack []byte) string {
	if match := pattern.FindSubmatch(stack); match != nil {
		return string(match[1])
	}
	return ""
}

// beginRecordedCluster chooses a name that no other process uses.
func beginRecordedCluster(goroutine, test string) {
	recording.newest = fmt.Sprint(test, " ", os.Getpid(), " ", goroutine, " ", time.Now().UnixNano(), " ", recording.boots)
	recording.clusters[goroutine] = recording.newest
}

// recordedCluster names the cluster of a starting server. Each run of a test function begins a new one.
func recordedCluster() string {
	stack := debug.Stack()
	goroutine := recordedMatch(recordedGoroutine, stack)
	if test := recordedMatch(recordedTest, stack); test != "" && recording.clusters[goroutine] == "" {
		beginRecordedCluster(goroutine, test)
	}
	for _, one := range []string{goroutine, recordedMatch(recordedCreator, stack)} {
		if cluster := recording.clusters[one]; cluster != "" {
			return cluster
		}
	}
	return recording.newest
}

// record writes one line. The peer is a number or name, or -1 if there is none.
func (rf *recordedServer) record(event string, peer, request, reply interface{}) {
	recording.Lock()
	defer recording.Unlock()
	if recording.file == nil {
		return
	}
	life := recording.lives[rf]
	if life == nil || event == "start" {
		recording.boots++
		boot := recordedMicroseconds(recording.begun) + recording.boots
		life = &recordedLife{boot: boot, cluster: recordedCluster(), state: map[string]interface{}{}, first: -1}
		recording.lives[rf] = life
	}
	line := recordedLine{
		T: recordedTime(recording.now()), Node: rf.recordedID(), Boot: life.boot, Cluster: life.cluster, Ev: event,
		Req: request, Res: reply, Panic: isRecordingPanic(), State: map[string]interface{}{},
	}
	if peer != -1 {
		line.Peer = peer
	}
	for field, value := range rf.recordedState() {
		text, _ := json.Marshal(value) // also makes a copy, because the server keeps changing its slices
		if life.state[field] != string(text) {
			life.state[field] = string(text)
			line.State[field] = json.RawMessage(text)
		}
	}
	first, entries := rf.recordedLog()
	same := 0
	for first == life.first && same < len(entries) && same < len(life.entries) &&
		isSameRecordedEntry(&entries[same], &life.entries[same]) {
		same++
	}
	if first != life.first || same < len(entries) || same < len(life.entries) {
		line.State["from"], line.State["log"] = first+same, entries[same:]
		life.first, life.entries = first, append([]recordedEntry{}, entries...)
	}
	if err := json.NewEncoder(recording.file).Encode(line); err != nil {
		fmt.Fprintf(os.Stderr, "%s of server %v is not recorded: %v\n", event, line.Node, err)
	}
}

// isRecordingPanic reports whether a deferred call runs because of a panic. Calling recover would end that panic.
func isRecordingPanic() bool {
	var callers [8]uintptr
	for _, caller := range callers[:runtime.Callers(2, callers[:])] {
		if function := runtime.FuncForPC(caller - 1); function != nil && function.Name() == "runtime.gopanic" {
			return true
		}
	}
	return false
}

// isSameRecordedEntry compares two entries. Nearly all have identical bytes, so these are compared first to keep tests fast.
func isSameRecordedEntry(a, b *recordedEntry) bool {
	type bits = [unsafe.Sizeof(*a)]byte
	return *(*bits)(unsafe.Pointer(a)) == *(*bits)(unsafe.Pointer(b)) || reflect.DeepEqual(*a, *b)
}
