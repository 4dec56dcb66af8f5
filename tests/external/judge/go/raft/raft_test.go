package raft

import (
	"math/rand"
	"testing"
	"time"
)

var testWorld = World{Begun: time.Now(), Now: time.Now, Rand: rand.New(rand.NewSource(1))}

// startBlank starts three servers with empty disks, which then vote for one of them.
func startBlank(candidate int) {
	var servers []*Raft
	for me := 0; me < 3; me++ {
		servers = append(servers, Make(&testWorld, me, 3, &Disk{VotedFor: -1, Log: []LogEntry{{}}}))
	}
	for me, server := range servers {
		if me != candidate {
			server.RequestVote(&RequestVoteArgs{Term: 1, CandidateId: candidate}, &RequestVoteReply{})
		}
	}
}

func TestFirst(t *testing.T) { startBlank(0) }

func TestTwoClusters(t *testing.T) {
	startBlank(1)
	RecordNewCluster()
	startBlank(2)
}

func TestLostState(t *testing.T) {
	startBlank(1)
	startBlank(2)
}
