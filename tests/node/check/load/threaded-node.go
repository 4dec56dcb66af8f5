// A correct Raft server with a goroutine for each request. It starts within milliseconds, sends bursts of heartbeats,
// builds each RequestVote in its own goroutine, and has hints for fast backup and commands as bytes.
package main

import (
	"bytes"
	"encoding/json"
	"math/rand"
	"net/http"
	"os"
	"strconv"
	"strings"
	"sync"
	"time"
)

const firstHeartbeatCopies = 10

type Entry struct {
	Term int
	Data []byte
}

type VoteRequest struct{ Term, CandidateID, LastLogIndex, LastLogTerm int }

type VoteReply struct {
	Term        int
	VoteGranted bool
}

type AppendRequest struct {
	Term, LeaderID, PrevLogIndex, PrevLogTerm, LeaderCommitIndex int
	Entries                                                      []Entry
}

type AppendReply struct {
	Term, ConflictIndex, ConflictTerm int
	Success                           bool
}

var (
	id, _  = strconv.Atoi(os.Getenv("RAFT_ID"))
	peers  = strings.Split(os.Getenv("RAFT_OTHERS"), ",")
	file   = os.Getenv("RAFT_DATA") + "/state.json"
	client = http.Client{Timeout: 3 * time.Second}

	// The lock guards everything below it.
	lock  sync.Mutex
	state = struct {
		Term, VotedFor int
		Log            []Entry
	}{0, -1, []Entry{{}}}
	role                  = "follower"
	commitIndex           int
	nextIndex, matchIndex = map[string]int{}, map[string]int{}
	deadline              time.Time
)

func locked(action func()) {
	lock.Lock()
	defer lock.Unlock()
	action()
}

func lastIndex() int { return len(state.Log) - 1 }

func isMajority(count int) bool { return 2*count > len(peers)+1 }

func resetElectionTimer() {
	deadline = time.Now().Add(time.Duration(300+rand.Intn(300)) * time.Millisecond)
}

func save() {
	text, _ := json.Marshal(state)
	if os.WriteFile(file+".new", text, 0o600) != nil || os.Rename(file+".new", file) != nil {
		panic("cannot save")
	}
}

func adoptTerm(term int) {
	if term <= state.Term {
		return
	}
	if role == "leader" {
		resetElectionTimer()
	}
	role, state.Term, state.VotedFor = "follower", term, -1
	save()
}

func handleVote(r VoteRequest) VoteReply {
	adoptTerm(r.Term)
	lastTerm := state.Log[lastIndex()].Term
	isBehind := r.LastLogTerm < lastTerm || r.LastLogTerm == lastTerm && r.LastLogIndex < lastIndex()
	if r.Term < state.Term || isBehind || state.VotedFor != -1 && state.VotedFor != r.CandidateID {
		return VoteReply{state.Term, false}
	}
	state.VotedFor = r.CandidateID
	save()
	resetElectionTimer()
	return VoteReply{state.Term, true}
}

func handleAppend(r AppendRequest) AppendReply {
	adoptTerm(r.Term)
	if r.Term < state.Term {
		return AppendReply{Term: state.Term}
	}
	role = "follower"
	resetElectionTimer()
	if r.PrevLogIndex > lastIndex() {
		return AppendReply{Term: state.Term, ConflictIndex: len(state.Log)}
	}
	if term := state.Log[r.PrevLogIndex].Term; term != r.PrevLogTerm {
		first := r.PrevLogIndex
		for state.Log[first-1].Term == term {
			first--
		}
		return AppendReply{Term: state.Term, ConflictIndex: first, ConflictTerm: term}
	}
	for i, entry := range r.Entries {
		if index := r.PrevLogIndex + 1 + i; index > lastIndex() || state.Log[index].Term != entry.Term {
			state.Log = append(state.Log[:index], r.Entries[i:]...)
			save()
			break
		}
	}
	commitIndex = max(commitIndex, min(r.LeaderCommitIndex, r.PrevLogIndex+len(r.Entries)))
	return AppendReply{Term: state.Term, Success: true}
}

func handleSubmit(r struct{ Command string }) bool {
	if role == "leader" {
		state.Log = append(state.Log, Entry{state.Term, []byte(r.Command)})
		save()
	}
	return role == "leader"
}

func startElection() {
	role, state.Term, state.VotedFor = "candidate", state.Term+1, id
	save()
	resetElectionTimer()
	votes := 1
	for i, peer := range peers {
		go askForVote(peer, state.Term, &votes, time.Duration(10*i)*time.Millisecond)
	}
}

func askForVote(peer string, term int, votes *int, delay time.Duration) {
	time.Sleep(delay)
	var r VoteRequest
	locked(func() { r = VoteRequest{term, id, lastIndex(), state.Log[lastIndex()].Term} })
	call(peer+"/request_vote", r, func(reply VoteReply) {
		adoptTerm(reply.Term)
		if role == "candidate" && state.Term == term && reply.VoteGranted {
			if *votes++; isMajority(*votes) {
				becomeLeader()
			}
		}
	})
}

func becomeLeader() {
	role = "leader"
	for _, peer := range peers {
		nextIndex[peer], matchIndex[peer] = len(state.Log), 0
	}
	for i := 0; i < firstHeartbeatCopies; i++ {
		sendHeartbeats()
	}
}

func sendHeartbeats() {
	deadline = time.Now().Add(80 * time.Millisecond)
	for _, peer := range peers {
		replicateTo(peer)
	}
}

func replicateTo(peer string) {
	previous := nextIndex[peer] - 1
	entries := append([]Entry{}, state.Log[previous+1:]...)
	r := AppendRequest{state.Term, id, previous, state.Log[previous].Term, commitIndex, entries}
	go call(peer+"/append_entries", r, func(reply AppendReply) {
		if adoptTerm(reply.Term); state.Term != r.Term {
			return
		}
		if reply.Success {
			matchIndex[peer] = max(matchIndex[peer], previous+len(entries))
			nextIndex[peer] = matchIndex[peer] + 1
			advanceCommitIndex()
		} else {
			nextIndex[peer] = max(matchIndex[peer]+1, nextIndexAfter(reply))
		}
	})
}

func nextIndexAfter(rejection AppendReply) int {
	for index := lastIndex(); index > 0; index-- {
		if state.Log[index].Term == rejection.ConflictTerm {
			return index + 1
		}
	}
	return rejection.ConflictIndex
}

func advanceCommitIndex() {
	for index := commitIndex + 1; index <= lastIndex(); index++ {
		copies := 1
		for _, match := range matchIndex {
			if match >= index {
				copies++
			}
		}
		if isMajority(copies) && state.Log[index].Term == state.Term {
			commitIndex = index
		}
	}
}

func call[Reply any](target string, request any, onReply func(Reply)) {
	text, _ := json.Marshal(request)
	response, err := client.Post("http://"+target, "application/json", bytes.NewReader(text))
	if err != nil {
		return
	}
	defer response.Body.Close()
	var reply Reply
	if json.NewDecoder(response.Body).Decode(&reply) == nil {
		locked(func() { onReply(reply) })
	}
}

func serve[Request, Reply any](route string, handle func(Request) Reply) {
	http.HandleFunc(route, func(w http.ResponseWriter, r *http.Request) {
		var request Request
		if err := json.NewDecoder(r.Body).Decode(&request); err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		var reply Reply
		locked(func() { reply = handle(request) })
		json.NewEncoder(w).Encode(reply)
	})
}

func runTimer() {
	if time.Now().Before(deadline) {
		return
	}
	if role == "leader" {
		sendHeartbeats()
	} else {
		startElection()
	}
}

func main() {
	if text, err := os.ReadFile(file); err == nil {
		json.Unmarshal(text, &state)
	}
	resetElectionTimer()
	serve("/request_vote", handleVote)
	serve("/append_entries", handleAppend)
	serve("/submit", handleSubmit)
	go func() { panic(http.ListenAndServe(os.Getenv("RAFT_LISTEN"), nil)) }()
	for range time.Tick(5 * time.Millisecond) {
		locked(runTimer)
	}
}
