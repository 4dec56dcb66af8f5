// Package raft is a Raft as a student writes it, to try the recorder on. It can have one mistake, by its name.
package raft

import (
	"math/rand"
	"sync"
	"time"
)

type LogEntry struct {
	Term    int
	Command interface{}
}

type RequestVoteArgs struct{ Term, CandidateId, LastLogIndex, LastLogTerm int }

type RequestVoteReply struct {
	Term        int
	VoteGranted bool
}

type AppendEntriesArgs struct {
	Term, LeaderId, PrevLogIndex, PrevLogTerm int
	Entries                                   []LogEntry
	LeaderCommit                              int
}

type AppendEntriesReply struct {
	Term    int
	Success bool
}

// Disk is what survives a crash.
type Disk struct {
	CurrentTerm, VotedFor int
	Log                   []LogEntry
}

// World is all that a server needs of what is around it.
type World struct {
	Begun   time.Time
	Now     func() time.Time
	Rand    *rand.Rand
	Send    func(from, to int, args interface{})
	Mistake string
}

type Raft struct {
	mu    sync.Mutex
	world *World
	me, n int
	disk  *Disk

	role                     string
	currentTerm, votedFor    int
	log                      []LogEntry
	commitIndex, lastApplied int
	nextIndex, matchIndex    []int
	votes                    int
	deadline, heartbeat      time.Time
}

// Make starts a server with what is on its disk.
func Make(world *World, me, n int, disk *Disk) *Raft {
	rf := &Raft{world: world, me: me, n: n, disk: disk, role: "follower"}
	rf.mu.Lock()
	defer rf.mu.Unlock()
	recording.now, recording.begun = world.Now, world.Begun
	rf.currentTerm, rf.votedFor = disk.CurrentTerm, disk.VotedFor
	rf.log = append([]LogEntry{}, disk.Log...)
	if rf.wrong("vote-forgotten") {
		rf.votedFor = -1
	}
	if rf.wrong("log-forgotten") && len(rf.log) > 1 {
		rf.log = rf.log[:len(rf.log)-1]
	}
	rf.restartTimer()
	rf.record("start", -1, nil, nil)
	return rf
}

func (rf *Raft) wrong(mistake string) bool { return rf.world.Mistake == mistake }

func (rf *Raft) persist() {
	*rf.disk = Disk{rf.currentTerm, rf.votedFor, append([]LogEntry{}, rf.log...)}
}

func (rf *Raft) restartTimer() {
	rf.deadline = rf.world.Now().Add(time.Duration(150_000+rf.world.Rand.Intn(150_000)) * time.Microsecond)
}

func (rf *Raft) last() (index, term int) {
	index = len(rf.log) - 1
	return index, rf.log[index].Term
}

// Tick is called every few ms.
func (rf *Raft) Tick() {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	now := rf.world.Now()
	if rf.role == "leader" && !now.Before(rf.heartbeat) {
		rf.heartbeat = now.Add(50 * time.Millisecond)
		if rf.wrong("few-heartbeats") {
			rf.heartbeat = now.Add(400 * time.Millisecond)
		}
		rf.broadcast(false)
	}
	if rf.role != "leader" && !now.Before(rf.deadline) {
		rf.stand()
	}
}

func (rf *Raft) stand() {
	rf.role = "candidate"
	if !rf.wrong("term-reused") || rf.currentTerm == 0 {
		rf.currentTerm++
	}
	rf.votedFor, rf.votes = rf.me, 1
	rf.persist()
	rf.restartTimer()
	rf.record("timeout", -1, nil, nil)
	index, term := rf.last()
	if rf.wrong("last-term") {
		term = rf.currentTerm
	}
	for peer := 0; peer < rf.n; peer++ {
		if peer != rf.me {
			rf.send(peer, &RequestVoteArgs{rf.currentTerm, rf.me, index, term})
		}
	}
}

func (rf *Raft) send(peer int, args interface{}) {
	rf.record("send", peer, args, nil)
	rf.world.Send(rf.me, peer, args)
}

func (rf *Raft) broadcast(withEntries bool) {
	for peer := 0; peer < rf.n; peer++ {
		if peer != rf.me {
			rf.replicate(peer, withEntries)
		}
	}
}

// replicate sends what a follower lacks, or a heartbeat.
func (rf *Raft) replicate(peer int, withEntries bool) {
	prev := rf.nextIndex[peer] - 1
	entries := []LogEntry{}
	if withEntries {
		entries = append(entries, rf.log[prev+1:]...)
	}
	rf.send(peer, &AppendEntriesArgs{rf.currentTerm, rf.me, prev, rf.log[prev].Term, entries, rf.commitIndex})
}

// hear takes over a higher term.
func (rf *Raft) hear(term int) {
	if term <= rf.currentTerm {
		return
	}
	rf.currentTerm = term
	if !rf.wrong("vote-kept") {
		rf.votedFor = -1
	}
	if rf.role == "leader" && !rf.wrong("old-timer") {
		rf.restartTimer()
	}
	if !rf.wrong("role-kept") {
		rf.role = "follower"
	}
}

func (rf *Raft) RequestVote(args *RequestVoteArgs, reply *RequestVoteReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	defer func() { rf.record("request", args.CandidateId, args, reply) }()
	defer rf.persist()
	rf.hear(args.Term)
	reply.Term = rf.currentTerm
	if args.Term < rf.currentTerm {
		return
	}
	index, term := rf.last()
	upToDate := args.LastLogTerm > term || args.LastLogTerm == term && args.LastLogIndex >= index
	if rf.wrong("any-log") {
		upToDate = true
	}
	free := rf.votedFor == -1 || rf.votedFor == args.CandidateId || rf.wrong("any-vote")
	if free && upToDate {
		reply.VoteGranted = true
		if !rf.wrong("vote-unnoted") {
			rf.votedFor = args.CandidateId
		}
		if !rf.wrong("vote-no-timer") {
			rf.restartTimer()
		}
	}
}

func (rf *Raft) AppendEntries(args *AppendEntriesArgs, reply *AppendEntriesReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	defer func() { rf.record("request", args.LeaderId, args, reply) }()
	defer rf.persist()
	rf.hear(args.Term)
	reply.Term = rf.currentTerm
	if args.Term < rf.currentTerm && !rf.wrong("old-leader") {
		if rf.wrong("any-timer") {
			rf.restartTimer()
		}
		return
	}
	if !rf.wrong("no-timer") {
		rf.restartTimer()
	}
	if !rf.wrong("candidate-goes-on") {
		rf.role = "follower"
	}
	prev := args.PrevLogIndex
	matches := prev < len(rf.log) && rf.log[prev].Term == args.PrevLogTerm
	if rf.wrong("heartbeat-unchecked") && len(args.Entries) == 0 {
		matches = true
	}
	if !matches {
		return
	}
	reply.Success = true
	rf.store(prev, args.Entries)
	lastNew := prev + len(args.Entries)
	if rf.wrong("own-last-commit") {
		lastNew = len(rf.log) - 1
	}
	if rf.wrong("blind-commit") || args.LeaderCommit < lastNew {
		lastNew = args.LeaderCommit
	}
	if lastNew > rf.commitIndex {
		rf.commitIndex = lastNew
		if !rf.wrong("blind-commit") {
			rf.lastApplied = lastNew
		}
	}
}

func (rf *Raft) store(prev int, entries []LogEntry) {
	if rf.wrong("always-truncates") {
		rf.log = append(rf.log[:prev+1:prev+1], entries...)
		return
	}
	if rf.wrong("appends") {
		rf.log = append(rf.log, entries...)
		return
	}
	for i, entry := range entries {
		index := prev + 1 + i
		if index < len(rf.log) && rf.log[index].Term == entry.Term {
			continue
		}
		if rf.wrong("tail-kept") && index < len(rf.log) {
			rf.log[index] = entry
			continue
		}
		rf.log = append(rf.log[:index:index], entries[i:]...)
		return
	}
}

// VoteReply takes in the answer to a RequestVote.
func (rf *Raft) VoteReply(voter int, args *RequestVoteArgs, reply *RequestVoteReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	defer func() { rf.record("reply", voter, args, reply) }()
	defer rf.persist()
	if !rf.wrong("reply-term") {
		rf.hear(reply.Term)
	}
	isLate := args.Term != rf.currentTerm && !rf.wrong("late-vote")
	if !reply.VoteGranted || rf.role != "candidate" || isLate {
		return
	}
	rf.votes++
	needed := rf.n/2 + 1
	if rf.wrong("half") {
		needed = rf.n / 2
	}
	if rf.votes < needed {
		return
	}
	rf.role = "leader"
	index, _ := rf.last()
	if rf.matchIndex == nil || !rf.wrong("match-kept") {
		rf.matchIndex = make([]int, rf.n)
	}
	rf.nextIndex = make([]int, rf.n)
	for peer := range rf.nextIndex {
		rf.nextIndex[peer] = index + 1
	}
	rf.heartbeat = rf.world.Now()
}

// AppendReply takes in the answer to an AppendEntries.
func (rf *Raft) AppendReply(peer int, args *AppendEntriesArgs, reply *AppendEntriesReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	defer func() { rf.record("reply", peer, args, reply) }()
	defer rf.persist()
	if !rf.wrong("reply-term") {
		rf.hear(reply.Term)
	}
	if rf.role != "leader" || args.Term != rf.currentTerm {
		return
	}
	if !reply.Success && !rf.wrong("any-answer") {
		if next := args.PrevLogIndex; next < rf.nextIndex[peer] && next > rf.matchIndex[peer] && !rf.wrong("never-back") {
			rf.nextIndex[peer] = next
			rf.replicate(peer, true)
		}
		return
	}
	match := args.PrevLogIndex + len(args.Entries)
	if rf.wrong("match-last") {
		match = len(rf.log) - 1
	}
	if match > rf.matchIndex[peer] {
		rf.matchIndex[peer] = match
	}
	if match >= rf.nextIndex[peer] {
		rf.nextIndex[peer] = match + 1
	}
	rf.commit()
	if rf.nextIndex[peer] < len(rf.log) {
		rf.replicate(peer, true)
	}
}

func (rf *Raft) commit() {
	for index := len(rf.log) - 1; index > rf.commitIndex; index-- {
		copies := 1
		for peer, match := range rf.matchIndex {
			if peer != rf.me && match >= index {
				copies++
			}
		}
		isOwn := rf.log[index].Term == rf.currentTerm || rf.wrong("old-commit")
		if isOwn && (copies > rf.n/2 || rf.wrong("few-copies") && copies == rf.n/2) {
			rf.commitIndex, rf.lastApplied = index, index
			return
		}
	}
}

// Start takes a client's command, if this server leads.
func (rf *Raft) Start(command interface{}) bool {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.role != "leader" {
		return false
	}
	rf.log = append(rf.log, LogEntry{rf.currentTerm, command})
	rf.persist()
	rf.record("command", -1, command, nil)
	rf.broadcast(true)
	return true
}

// Kill ends it.
func (rf *Raft) Kill() {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.record("stop", -1, nil, nil)
}
