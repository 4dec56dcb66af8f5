/** True if a line stands for omitted lines. */
export const isOmission = (line: string): boolean => /^\W{0,9}(?:\.{3}|…|snip)/i.test(line);

/** True if a file marks omitted lines between two line numbers, which can be in either order. */
export const hasOmissionBetween = (lines: readonly string[], a: number, b: number): boolean =>
  lines.slice(Math.min(a, b), Math.max(a, b)).some(isOmission);

const RAFT_LOGGER = /\braft(?:\.node)?: |^raft\d{4}\/|"(?:logger|@module)": ?"[\w.-]*raft"/;
const RAFT_WORDS = /\b(?:leader|candidate|follower|election|vot(?:e[ds]?|ing))\b|\bterm\W{0,3}\d/i;

/** The title of a test, or a heading such as `Old leader:`. */
const TITLE = /^(?:Test\b|[-=#]|[\w ]+:$)/;

/** True if a line of a log file comes from a Raft library's logger, or mentions roles, votes or terms. */
export const isAboutRaft = (line: string): boolean =>
  RAFT_LOGGER.test(line) || (RAFT_WORDS.test(line) && !TITLE.test(line));

/** The words of etcd, hashicorp/raft and a course's log for a new leader, also in a line that is cut off. */
const NEW_LEADER =
  /(?:\b[\da-f]{13,16}|INFO: \w+|raft: \w+) became(?: l|\s*$)|entering(?: l|\s*$)|election w|\b[A-Z]{4} S\d+ .*\bleader\b/i;

export const mayShowLeader = (line: string): boolean => NEW_LEADER.test(line);
