#![allow(dead_code)]

mod recorder;
use recorder::{record, record_new_cluster};

#[derive(Debug, Clone, Copy)]
pub enum Role {
    Follower,
    Candidate,
    Leader,
}

#[derive(Debug, Clone)]
pub struct Entry {
    term: u64,
    command: String,
}

pub struct Raft {
    id: u64,
    role: Role,
    current_term: u64,
    voted_for: Option<u64>,
    log: Vec<Entry>,
    commit_index: usize,
}

#[derive(Debug)]
struct RequestVote {
    term: u64,
    candidate_id: u64,
    last_log_index: usize,
    last_log_term: u64,
}

#[derive(Debug)]
struct VoteReply {
    term: u64,
    vote_granted: bool,
}

#[derive(Debug)]
struct AppendEntries {
    term: u64,
    leader_id: u64,
    prev_log_index: usize,
    prev_log_term: u64,
    entries: Vec<Entry>,
    leader_commit: usize,
}

#[derive(Debug)]
struct AppendReply {
    term: u64,
    success: bool,
}

fn stand(raft: &mut Raft) {
    (raft.role, raft.current_term, raft.voted_for) = (Role::Candidate, 1, Some(raft.id));
    record(raft, "timeout", None, &(), &());
}

fn asked(candidate_id: u64) -> RequestVote {
    RequestVote { term: 1, candidate_id, last_log_index: 0, last_log_term: 0 }
}

/// Whoever asks gets a vote: that is the mistake.
fn vote(raft: &mut Raft, candidate: u64) {
    (raft.current_term, raft.voted_for) = (1, Some(candidate));
    let reply = VoteReply { term: 1, vote_granted: true };
    record(raft, "request", Some(candidate), &asked(candidate), &reply);
}

fn main() {
    let [mut one, mut two, mut three] = [1, 2, 3].map(|id| Raft {
        id,
        role: Role::Follower,
        current_term: 0,
        voted_for: None,
        log: vec![],
        commit_index: 0,
    });
    record_new_cluster();
    for raft in [&one, &two, &three] {
        record(raft, "start", None, &(), &());
    }
    stand(&mut two);
    vote(&mut three, 2);
    stand(&mut one);
    vote(&mut three, 1);
    two.role = Role::Leader;
    record(&two, "reply", Some(3), &asked(2), &VoteReply { term: 1, vote_granted: true });
    let entry = Entry { term: 1, command: "say \"x\"".into() };
    two.log.push(entry.clone());
    record(&two, "command", None, &entry.command, &());
    three.log.push(entry.clone());
    let entries = vec![entry];
    let request =
        AppendEntries { term: 1, leader_id: 2, prev_log_index: 0, prev_log_term: 0, entries, leader_commit: 0 };
    record(&three, "request", Some(2), &request, &AppendReply { term: 1, success: true });
}
