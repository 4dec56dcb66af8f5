use crate::Raft;
use std::fmt::Debug;
use std::io::Write;
use std::sync::Mutex;

static CLUSTER: Mutex<Option<String>> = Mutex::new(None);

/// Call this before a test creates its servers, but not before it restarts them.
#[allow(dead_code)]
pub fn record_new_cluster() {
    *CLUSTER.lock().unwrap() = Some(std::time::UNIX_EPOCH.elapsed().unwrap().as_nanos().to_string());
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
    let cluster = json(&*CLUSTER.lock().unwrap());
    let line = format!(r#"{{"t":{t},"cluster":{cluster},"node":{node},"ev":"{ev}","peer":{peer},"req":{req},"res":{res},"state":{{{state}}}}}"#);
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
