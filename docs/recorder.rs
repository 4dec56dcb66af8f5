use crate::Raft;
use std::cell::RefCell;
use std::fmt::Debug;
use std::io::Write;
use std::sync::Mutex;

/// One run of a server. Its lines keep these values, even if it handles a late reply during another test.
struct Life {
    node: String,
    boot: String,
    cluster: Option<String>,
    address: usize,
}

static LIVES: Mutex<Vec<Life>> = Mutex::new(Vec::new());
/// Tests that run at the same time each have their own cluster. Any other thread uses the newest.
static NEWEST_CLUSTER: Mutex<Option<String>> = Mutex::new(None);
thread_local!(static CLUSTER_OF_TEST: RefCell<Option<String>> = const { RefCell::new(None) });

/// Call this in a test before it creates its servers, but not before it restarts them.
#[allow(dead_code)]
pub fn record_new_cluster() {
    let name = Some(unique_name());
    *NEWEST_CLUSTER.lock().unwrap() = name.clone();
    CLUSTER_OF_TEST.with(|cluster| cluster.replace(name));
}

fn unique_name() -> String {
    use std::hash::{BuildHasher, Hasher};
    format!("{:016x}", std::collections::hash_map::RandomState::new().build_hasher().finish())
}

/// Returns a server's boot and cluster. A server is known by its address, so record its start once it is in its `Arc` or
/// `Box`. A server that has moved since then, or has no recorded start, gets no boot.
fn stamp(raft: &Raft, node: &str, ev: &str) -> (Option<String>, Option<String>) {
    let of_test = CLUSTER_OF_TEST.with(|cluster| cluster.borrow().clone());
    let address = raft as *const Raft as usize;
    let mut lives = LIVES.lock().unwrap_or_else(|poisoned| poisoned.into_inner());
    if ev == "start" {
        let cluster = of_test.clone().or_else(|| NEWEST_CLUSTER.lock().unwrap().clone());
        lives.push(Life { node: node.into(), boot: unique_name(), cluster, address });
    }
    // The latest match wins, because a new server can get the memory of one that was dropped.
    match lives.iter().rfind(|life| life.node == node && life.address == address) {
        Some(life) => (Some(life.boot.clone()), life.cluster.clone()),
        None => (None, of_test),
    }
}

/// Roles, entries and messages only need `#[derive(Debug)]`. Pass `&()` if there is no message.
pub fn record(raft: &Raft, ev: &str, peer: Option<u64>, req: &dyn Debug, res: &dyn Debug) {
    let t = std::time::UNIX_EPOCH.elapsed().unwrap().as_secs_f64() * 1000.0;
    let state: [(&str, &dyn Debug); 5] = [
        ("role", &raft.role),
        ("currentTerm", &raft.current_term),
        ("votedFor", &raft.voted_for),
        ("log", &raft.log),
        ("commitIndex", &raft.commit_index),
    ];
    let state = state.map(|(name, value)| format!(r#""{name}":{}"#, json(value))).join(",");
    let [node, peer, req, res] = [&raft.id as &dyn Debug, &peer, req, res].map(json);
    let (boot, cluster) = stamp(raft, &node, ev);
    let [boot, cluster] = [&boot as &dyn Debug, &cluster].map(json);
    let line = format!(r#"{{"t":{t},"node":{node},"boot":{boot},"cluster":{cluster},"ev":"{ev}","peer":{peer},"req":{req},"res":{res},"state":{{{state}}}}}"#);
    let mut file = std::fs::File::options().create(true).append(true).open("run.ndjson").unwrap();
    file.write_all(format!("{line}\n").as_bytes()).unwrap();
}

/// Converts a value's `{:?}` output to JSON. `Put("x")` and `Put { key: "x" }` keep their name: `{"Put":…}`.
fn json(value: &dyn Debug) -> String {
    read(&format!("{value:?}").chars().collect::<Vec<_>>(), &mut 0)
}

fn read(text: &[char], at: &mut usize) -> String {
    let begun = *at;
    while *at < text.len() && !"\"'([{,)]}".contains(text[*at]) && !text[*at..].starts_with(&[':', ' ']) {
        *at += 1;
    }
    let name: String = text[begun..*at].iter().collect::<String>().trim().into();
    let inner = match text.get(*at) {
        Some(&end @ ('"' | '\'')) => return quoted(text, at, end),
        Some('(' | '[' | '{') => group(text, at),
        _ if name == "None" => return "null".into(),
        _ if name == "true" || name == "false" => return name,
        // A number, but not `inf` or another name that can be parsed as one.
        _ if name.ends_with(|c: char| c.is_ascii_digit()) && name.parse::<f64>().is_ok() => return name,
        _ => return format!("\"{name}\""),
    };
    if name.is_empty() || name == "Some" { inner } else { format!("{{\"{name}\":{inner}}}") }
}

/// Converts a group in brackets: to an object if its items have names, otherwise to a list. A type with a single value becomes that value.
fn group(text: &[char], at: &mut usize) -> String {
    let is_named = text[*at] == '(' && *at > 0 && text[*at - 1].is_alphanumeric();
    let (mut items, mut is_object) = (vec![], text[*at..].starts_with(&['{', '}']));
    *at += 1;
    loop {
        // Some types end with `..` if they omit fields.
        while " ,.".contains(text[*at]) {
            *at += 1;
        }
        if ")]}".contains(text[*at]) {
            break;
        }
        let mut item = read(text, at);
        if text[*at] == ':' {
            *at += 2;
            let key = if item.starts_with('"') { item } else { format!("{item:?}") };
            item = format!("{key}:{}", read(text, at));
            is_object = true;
        }
        items.push(item);
    }
    *at += 1;
    match items.join(",") {
        all if is_object => format!("{{{all}}}"),
        all if is_named && items.len() == 1 => all,
        all => format!("[{all}]"),
    }
}

fn quoted(text: &[char], at: &mut usize, end: char) -> String {
    let mut json = String::from('"');
    *at += 1;
    while text[*at] != end {
        let mut c = text[*at];
        if c == '\\' {
            *at += 1;
            c = match text[*at] {
                'n' => '\n',
                'r' => '\r',
                't' => '\t',
                '0' => '\0',
                'u' | 'x' => {
                    let digits: String = text[*at + 1..].iter().skip_while(|c| **c == '{').take_while(|c| c.is_ascii_hexdigit()).collect();
                    let length = if text[*at] == 'x' { 2 } else { digits.len() };
                    *at += if text[*at] == 'x' { 2 } else { length + 2 };
                    char::from_u32(u32::from_str_radix(&digits[..length], 16).unwrap()).unwrap()
                }
                other => other,
            };
        }
        match c {
            '"' | '\\' => json.extend(['\\', c]),
            c if c < ' ' => json += &format!("\\u{:04x}", c as u32),
            c => json.push(c),
        }
        *at += 1;
    }
    *at += 1;
    json + "\""
}
