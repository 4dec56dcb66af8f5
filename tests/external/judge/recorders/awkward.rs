#![allow(dead_code)]

mod recorder;
use recorder::record;
use std::collections::{BTreeMap, BTreeSet, HashMap};

#[derive(Debug, Clone)]
pub enum Command {
    Put { key: String, value: i64 },
    Append(String, Vec<u8>),
    Get(String),
    Wait(f64),
    Stop,
}

#[derive(Debug, Clone, Copy)]
pub struct NodeId(u64);

#[derive(Debug)]
pub enum Role {
    Follower,
    Leader { next_index: HashMap<u64, u64> },
}

#[derive(Debug, Clone)]
pub struct Entry {
    term: u64,
    command: Command,
}

pub struct Raft {
    id: NodeId,
    role: Role,
    current_term: u64,
    voted_for: Option<NodeId>,
    log: Vec<Entry>,
    commit_index: usize,
}

fn main() {
    let text = "\"\\ \n\t\0\u{1b}[31m é 服 \u{2028} ' {a: 1}, (b)";
    let commands = vec![
        Command::Put { key: text.into(), value: -1 },
        Command::Append(text.into(), vec![1, 2]),
        Command::Get(text.into()),
        Command::Wait(f64::INFINITY),
        Command::Stop,
    ];
    let mut raft = Raft {
        id: NodeId(1),
        role: Role::Follower,
        current_term: 1,
        voted_for: None,
        log: vec![],
        commit_index: 0,
    };
    record(&raft, "start", None, &(), &());
    raft.role = Role::Leader { next_index: HashMap::from([(2, 1)]) };
    raft.voted_for = Some(NodeId(1));
    for command in commands {
        raft.log.push(Entry { term: 1, command: command.clone() });
        record(&raft, "command", None, &command, &());
    }
    record(&raft, "other", None, &(BTreeMap::from([("a", 'x')]), BTreeSet::from([1, 2]), std::sync::Mutex::new(1)), &b'a');
}
