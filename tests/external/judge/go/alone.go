package main

import (
	"math/rand"
	"time"

	"ownraft/raft"
)

// runAlone is one life of a server that has a process to itself and no disk. It handles one request.
func runAlone(me, candidate int) {
	world := raft.World{Begun: time.Now(), Now: time.Now, Rand: rand.New(rand.NewSource(1))}
	server := raft.Make(&world, me, 3, &raft.Disk{VotedFor: -1, Log: []raft.LogEntry{{}}})
	if candidate >= 0 {
		server.RequestVote(&raft.RequestVoteArgs{Term: 1, CandidateId: candidate}, &raft.RequestVoteReply{})
		return
	}
	// As net/http does.
	defer func() { _ = recover() }()
	server.AppendEntries(&raft.AppendEntriesArgs{Term: 1, LeaderId: 2, PrevLogIndex: -2}, &raft.AppendEntriesReply{})
}
