//! The tests of suite.ts. The servers work in other threads than their test. With `moved`, a server records its start
//! before it is moved into its `Arc`.
#![allow(dead_code)]

mod recorder;
use recorder::{record, record_new_cluster};
use std::sync::{Arc, Barrier, Mutex};
use std::thread;

pub struct Raft {
    id: u64,
    peers: Vec<u64>,
    role: &'static str,
    current_term: u64,
    voted_for: Option<u64>,
    log: Vec<(u64, String)>,
    commit_index: usize,
}

#[derive(Debug)]
struct RequestVote { term: u64, candidate_id: u64, last_log_index: usize, last_log_term: usize }

#[derive(Debug)]
struct VoteReply { term: u64, vote_granted: bool }

#[derive(Debug)]
struct AppendEntries { term: u64, leader_id: u64, prev_log_index: usize, prev_log_term: u64, entries: Vec<(u64, String)>, leader_commit: usize }

#[derive(Debug)]
struct AppendReply { term: u64, success: bool }

type Server = Arc<Mutex<Raft>>;
type Reply = Box<dyn FnOnce() + Send>;

fn has_argument(name: &str) -> bool {
    std::env::args().any(|one| one == name)
}

fn start(id: u64, disk: Option<&Server>) -> Server {
    let peers = (0..3).filter(|&peer| peer != id).collect();
    let mut raft = Raft { id, peers, role: "follower", current_term: 0, voted_for: None, log: vec![], commit_index: 0 };
    if let Some(disk) = disk.map(|disk| disk.lock().unwrap()) {
        (raft.current_term, raft.log) = (disk.current_term, disk.log.clone());
        raft.voted_for = disk.voted_for.filter(|_| !has_argument("forgetful"));
    }
    if has_argument("moved") {
        record(&raft, "start", None, &(), &());
    }
    let server = Arc::new(Mutex::new(raft));
    if !has_argument("moved") {
        record(&server.lock().unwrap(), "start", None, &(), &());
    }
    server
}

fn time_out(server: &Server) {
    let raft = &mut *server.lock().unwrap();
    (raft.role, raft.current_term, raft.voted_for) = ("candidate", raft.current_term + 1, Some(raft.id));
    record(raft, "timeout", None, &(), &());
}

fn ask_for_vote(server: &Server, voter: &Server) -> Reply {
    let (raft, voter) = (server.lock().unwrap(), &mut *voter.lock().unwrap());
    let (term, length) = (raft.current_term, raft.log.len());
    let req = RequestVote { term, candidate_id: raft.id, last_log_index: length, last_log_term: length };
    let res = VoteReply { term, vote_granted: true };
    (voter.current_term, voter.voted_for) = (term, Some(raft.id));
    record(voter, "request", Some(raft.id), &req, &res);
    let (server, peer) = (server.clone(), voter.id);
    Box::new(move || {
        let mut raft = server.lock().unwrap();
        raft.role = "leader";
        record(&raft, "reply", Some(peer), &req, &res);
    })
}

fn replicate(server: &Server, follower: &Server) -> Reply {
    let (raft, follower) = (server.lock().unwrap(), &mut *follower.lock().unwrap());
    let (entries, leader_commit) = (raft.log.clone(), raft.commit_index);
    let req = AppendEntries { term: 1, leader_id: raft.id, prev_log_index: 0, prev_log_term: 0, entries, leader_commit };
    let res = AppendReply { term: 1, success: true };
    (follower.log, follower.commit_index) = (raft.log.clone(), leader_commit);
    record(follower, "request", Some(raft.id), &req, &res);
    let (server, peer) = (server.clone(), follower.id);
    Box::new(move || {
        let mut raft = server.lock().unwrap();
        raft.commit_index = 1;
        record(&raft, "reply", Some(peer), &req, &res);
    })
}

fn test(n: u64, earlier_replies: Vec<Reply>, all_tests: &Barrier) -> Vec<Reply> {
    record_new_cluster();
    all_tests.wait();
    let [a, b, c] = [0, 1, 2].map(|i| start((n + i) % 3, None));
    all_tests.wait();
    let elect_and_commit = || {
        earlier_replies.into_iter().for_each(|deliver| deliver());
        time_out(&a);
        ask_for_vote(&a, &b)();
        let late_vote = ask_for_vote(&a, &c);
        a.lock().unwrap().log.push((1, format!("x={n}")));
        record(&a.lock().unwrap(), "command", None, &format!("x={n}"), &());
        replicate(&a, &b)();
        (late_vote, replicate(&a, &c))
    };
    let (late_vote, late_acknowledgement) = thread::scope(|scope| scope.spawn(elect_and_commit).join().unwrap());
    all_tests.wait();
    let (new_a, new_b) = (start(n % 3, Some(&a)), start((n + 1) % 3, Some(&b)));
    late_acknowledgement();
    time_out(&new_b);
    let late_win = ask_for_vote(&new_b, &new_a);
    for server in [new_a, new_b, c] {
        record(&server.lock().unwrap(), "stop", None, &(), &());
    }
    vec![late_vote, late_win]
}

fn main() {
    if has_argument("parallel") {
        let all_tests = &Barrier::new(4);
        let replies = thread::scope(|scope| {
            [0, 1, 2, 3].map(|n| scope.spawn(move || test(n, vec![], all_tests))).map(|one| one.join().unwrap())
        });
        replies.into_iter().flatten().for_each(|deliver| deliver());
    } else {
        (0..4).fold(vec![], |replies, n| test(n, replies, &Barrier::new(1)));
    }
}
