// Plays a run of a small Raft in a world of its own, whose time and chance come from a seed:
//
//	RAFT_TRACE=run.ndjson go run . -seed 3 -nodes 5 -mistake half
package main

import (
	"container/heap"
	"flag"
	"math/rand"
	"time"

	"ownraft/raft"
)

type event struct {
	at   time.Duration
	turn int
	do   func()
}

type events []event

func (e events) Len() int { return len(e) }
func (e events) Less(i, j int) bool {
	return e[i].at < e[j].at || e[i].at == e[j].at && e[i].turn < e[j].turn
}
func (e events) Swap(i, j int)       { e[i], e[j] = e[j], e[i] }
func (e *events) Push(x interface{}) { *e = append(*e, x.(event)) }
func (e *events) Pop() interface{} {
	last := len(*e) - 1
	one := (*e)[last]
	*e = (*e)[:last]
	return one
}

type cluster struct {
	now     time.Duration
	turns   int
	queue   events
	rand    *rand.Rand
	loss    float64
	world   raft.World
	servers []*raft.Raft
	disks   []raft.Disk
	apart   []bool // who hears nobody
}

func (c *cluster) after(wait time.Duration, do func()) {
	c.turns++
	heap.Push(&c.queue, event{c.now + wait, c.turns, do})
}

// carry brings something from one server to another, unless it gets lost.
func (c *cluster) carry(from, to int, do func()) {
	latency := time.Duration(1000+c.rand.Intn(9000)) * time.Microsecond
	if c.rand.Float64() < 0.1 {
		latency *= 20 // late, and overtaken by others
	}
	if c.rand.Float64() < c.loss {
		return
	}
	c.after(latency, func() {
		if c.apart[from] == c.apart[to] {
			do()
		}
	})
}

func (c *cluster) send(from, to int, args interface{}) {
	asked := c.servers[from]
	c.carry(from, to, func() {
		server := c.servers[to]
		if server == nil {
			return
		}
		switch args := args.(type) {
		case *raft.RequestVoteArgs:
			reply := &raft.RequestVoteReply{}
			server.RequestVote(args, reply)
			c.carry(to, from, func() {
				if c.servers[from] == asked {
					asked.VoteReply(to, args, reply)
				}
			})
		case *raft.AppendEntriesArgs:
			reply := &raft.AppendEntriesReply{}
			server.AppendEntries(args, reply)
			c.carry(to, from, func() {
				if c.servers[from] == asked {
					asked.AppendReply(to, args, reply)
				}
			})
		}
	})
}

func (c *cluster) start(i int) {
	c.servers[i] = raft.Make(&c.world, i, len(c.servers), &c.disks[i])
}

func main() {
	seed := flag.Int64("seed", 1, "where chance comes from")
	nodes := flag.Int("nodes", 3, "how many servers")
	mistake := flag.String("mistake", "", "what is wrong with them")
	length := flag.Duration("for", 3*time.Second, "how long, in simulated time")
	loss := flag.Float64("loss", 0.05, "the share of messages that get lost")
	calm := flag.Bool("calm", false, "no commands, crashes or partitions")
	alone := flag.Int("alone", -1, "run only this server, on the real clock")
	candidate := flag.Int("candidate", -1, "with -alone: who asks for its vote; without one, its handler panics")
	flag.Parse()
	if *alone >= 0 {
		runAlone(*alone, *candidate)
		return
	}

	c := &cluster{
		rand: rand.New(rand.NewSource(*seed)), loss: *loss,
		servers: make([]*raft.Raft, *nodes), disks: make([]raft.Disk, *nodes), apart: make([]bool, *nodes),
	}
	begun := time.Unix(0, 0)
	c.world = raft.World{
		Begun: begun,
		Now:   func() time.Time { return begun.Add(c.now) },
		Rand:  c.rand, Send: c.send, Mistake: *mistake,
	}
	for i := range c.servers {
		c.disks[i] = raft.Disk{VotedFor: -1, Log: []raft.LogEntry{{}}}
		c.start(i)
	}
	var tick, ask, trouble func()
	tick = func() {
		for _, server := range c.servers {
			if server != nil {
				server.Tick()
			}
		}
		c.after(3*time.Millisecond, tick)
	}
	command := 100
	ask = func() {
		command++
		for _, server := range c.servers {
			if server != nil {
				server.Start(command)
			}
		}
		c.after(time.Duration(20+c.rand.Intn(200))*time.Millisecond, ask)
	}
	trouble = func() {
		i := c.rand.Intn(*nodes)
		switch {
		case c.servers[i] == nil:
			c.start(i)
		case c.rand.Intn(2) == 0:
			c.servers[i].Kill()
			c.servers[i] = nil
		default:
			c.apart[i] = !c.apart[i]
		}
		c.after(time.Duration(50+c.rand.Intn(300))*time.Millisecond, trouble)
	}
	c.after(0, tick)
	if !*calm {
		c.after(300*time.Millisecond, ask)
		c.after(500*time.Millisecond, trouble)
	}
	for c.now < *length {
		next := heap.Pop(&c.queue).(event)
		c.now = next.at
		next.do()
	}
}
