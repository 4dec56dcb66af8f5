package raft

// The tests of ../../recorders/suite.ts. The servers work in other goroutines than their test.

import (
	"flag"
	"math/rand"
	"sync"
	"testing"
	"time"
)

var (
	isParallel  = flag.Bool("together", false, "run the tests in parallel; this needs -test.parallel 4")
	isForgetful = flag.Bool("forgetful", false, "forget the vote in a restart")
	// Held while a server is made, because Make sets the recorder's clock.
	making         sync.Mutex
	phases         [4]sync.WaitGroup
	earlierReplies []func()
)

func init() {
	for i := range phases {
		phases[i].Add(4)
	}
}

// inStep runs a phase of one test at a time. In parallel tests, it then waits until all have run that phase.
func inStep(phase int, do func()) {
	making.Lock()
	do()
	making.Unlock()
	if *isParallel {
		phases[phase].Done()
		phases[phase].Wait()
	}
}

func runSuiteTest(t *testing.T, n int) {
	if *isParallel {
		t.Parallel()
	}
	var servers [3]*Raft
	var disks [3]Disk
	var sent [3]interface{}
	world := &World{Begun: testWorld.Begun, Now: time.Now, Rand: rand.New(rand.NewSource(1))}
	world.Send = func(from, to int, args interface{}) { sent[to] = args }
	// deliver lets a server handle the latest request to it, and returns a function that delivers the reply.
	deliver := func(from, to int) func() {
		caller := servers[from]
		if args, isVote := sent[to].(*RequestVoteArgs); isVote {
			reply := &RequestVoteReply{}
			servers[to].RequestVote(args, reply)
			return func() { caller.VoteReply(to, args, reply) }
		}
		args, reply := sent[to].(*AppendEntriesArgs), &AppendEntriesReply{}
		servers[to].AppendEntries(args, reply)
		return func() { caller.AppendReply(to, args, reply) }
	}
	a, b, c := n%3, (n+1)%3, (n+2)%3
	var lateVote, lateAcknowledgement func()

	inStep(0, func() {
		for i := range servers {
			disks[i] = Disk{VotedFor: -1, Log: []LogEntry{{}}}
			servers[i] = Make(world, i, 3, &disks[i])
		}
	})
	inStep(1, func() {
		done := make(chan bool)
		go func() {
			for _, reply := range earlierReplies {
				reply()
			}
			servers[a].stand()
			lateVote = deliver(a, c)
			deliver(a, b)()
			servers[a].Start(n)
			servers[a].broadcast(true)
			lateAcknowledgement = deliver(a, c)
			deliver(a, b)()
			close(done)
		}()
		<-done
	})
	inStep(2, func() {
		if *isForgetful {
			world.Mistake = "vote-forgotten"
		}
		servers[a], servers[b] = Make(world, a, 3, &disks[a]), Make(world, b, 3, &disks[b])
		lateAcknowledgement()
		servers[b].stand()
		lateWin := deliver(b, a)
		for _, server := range servers {
			server.Kill()
		}
		earlierReplies = []func(){lateVote, lateWin}
	})
	if *isParallel {
		inStep(3, lateVote)
	}
}

func TestSuite0(t *testing.T) { runSuiteTest(t, 0) }
func TestSuite1(t *testing.T) { runSuiteTest(t, 1) }
func TestSuite2(t *testing.T) { runSuiteTest(t, 2) }
func TestSuite3(t *testing.T) { runSuiteTest(t, 3) }
