import type { Role } from '../../../core/raft/node.js';
import { isAboutRaft } from '../log-line-topics.js';
import type { TraceNodeStateChanges } from '../trace-builder.js';
import type { RoleChangeRegexes, TraceFormat } from '../trace-format.js';
import type { TraceNodeState } from '../trace.js';

/** `000411 VOTE S1 <- S2 Got vote`: a time, a topic of four letters, a server, and free text. */
const LINE = /^(?<time>\d{5,}) (?<topic>[A-Z][A-Z0-9]{3}) (?<node>S\d+) (?<text>.*)$/;

/** Patterns for the most common ways in which students log role changes. */
const DEFAULT_PATTERNS: RoleChangeRegexes = {
  leader: /(?:convert|becom|became|entering|achieved|won|elected)\w*.*\bleader\b|election won/i,
  follower: /(?:convert|becom|became|entering|step)\w*.*\b(?:follower|down)\b/i,
  candidate: /^(?!.*\bvote).*(?:\bcandidate\b|starting election|election timeout)/i,
  term: /\bT:? ?(\d+)\b|\bterm[ =:]+(\d+)/i,
};

/** The text logs that students write in courses. They contain roles and terms, each in the author's own words. */
export const studentLogFormat: TraceFormat = {
  name: 'course',
  matchesLine: (line) => LINE.test(line),
  *read(lines, builder, { patterns }) {
    const wording: RoleChangeRegexes = { ...DEFAULT_PATTERNS, ...patterns };
    const perMs = unitsPerMs(lines);
    for (const [i, line] of lines.entries()) {
      yield;
      const groups = LINE.exec(line)?.groups;
      if (groups === undefined) {
        if (isAboutRaft(line)) builder.addUnusedLine(i + 1, line);
        continue;
      }
      const { time = '', node = '', text = '' } = groups;
      const known = builder.stateOf(node);
      builder.addLine(i + 1, {
        node,
        at: Number(time) / perMs,
        event: 'other',
        changes: parseChanges(text, wording, known),
      });
    }
  },
};

/**
 * Infers the time units per ms from the timestamps' width: six digits mean 0.1 ms, and seven mean 0.01 ms. Only
 * zero-padded timestamps show the width, because long runs overflow it.
 */
function unitsPerMs(lines: readonly string[]): number {
  const padded = lines.flatMap((line) => LINE.exec(line)?.groups?.['time'] ?? []);
  const digits = padded.find((time) => time.startsWith('0'))?.length ?? 6;
  return 10 ** (digits - 5);
}

/** Matches an action that only a leader takes: `Leader, sends heartbeats at T2`. */
const LEADER_ACTION = /^leader\b[,:]? *(?:send|check|broadcast|replicat|append|commit)/i;

/** Matches a line about another server's leadership: `S2 has become leader` or `the new leader is S2`. */
const ABOUT_ANOTHER_SERVER = /\bS\d+\b[^,;:.]*\bleader\b|\bleader\b[^,;.]*\bS\d+\b/i;

function parseChanges(
  text: string,
  wording: RoleChangeRegexes,
  { role: previousRole, currentTerm: known = 0 }: TraceNodeState,
): TraceNodeStateChanges {
  const termText = wording.term.exec(text)?.slice(1).find(Boolean);
  const term = termText === undefined ? undefined : Number(termText);
  const role = matchRole(text, wording);
  if (role === 'leader') {
    // A leader's term is certain only if it appears on the same line as the role.
    if (term !== undefined && term >= known) return { role, currentTerm: term };
    return previousRole === 'leader' ? {} : { role, currentTerm: undefined };
  }
  const changes = role === undefined ? {} : { role };
  // Ignore a term that is not higher than the known term, because the line may be about an old message.
  if (term === undefined || term <= known) return changes;
  // The term has risen, so a leader must have stepped down.
  return {
    ...(previousRole === 'leader' && { role: 'follower' as const }),
    ...changes,
    currentTerm: term,
  };
}

function matchRole(text: string, wording: RoleChangeRegexes): Role | undefined {
  const message = text.replace(/^(?:<-|->) S\d+ /, '');
  const role =
    ROLES.find((one) => wording[one].test(message)) ??
    (LEADER_ACTION.test(message) ? 'leader' : undefined);
  return role === 'leader' && ABOUT_ANOTHER_SERVER.test(message) ? undefined : role;
}

const ROLES: readonly Role[] = ['leader', 'follower', 'candidate'];
