import type { Role } from '../../../core/raft/node.js';
import type { Changes } from '../trace-builder.js';
import type { Patterns, Source } from '../source.js';
import type { State } from '../trace.js';

/** `000411 VOTE S1 <- S2 Got vote`: a time, a topic of four letters, a server, and free text. */
const LINE = /^(?<time>\d{5,}) (?<topic>[A-Z][A-Z0-9]{3}) (?<node>S\d+) (?<text>.*)$/;

/** The most common wording. */
const usualPatterns: Patterns = {
  leader: /(?:convert|becom|became|entering|achieved|won|elected)\w*.*\bleader\b|election won/i,
  follower: /(?:convert|becom|became|entering|step)\w*.*\b(?:follower|down)\b/i,
  candidate: /^(?!.*\bvote).*(?:\bcandidate\b|starting election|election timeout)/i,
  term: /\bT:? ?(\d+)\b|\bterm[ =:]+(\d+)/i,
};

/** The text logs that students write in courses. They contain roles and terms, each in the author's own words. */
export const course: Source = {
  name: 'course',
  isIts: (line) => LINE.test(line),
  *read(lines, notebook, { patterns }) {
    const by: Patterns = { ...usualPatterns, ...patterns };
    const perMs = unitsPerMs(lines);
    for (const [i, line] of lines.entries()) {
      yield;
      const groups = LINE.exec(line)?.groups;
      if (groups === undefined) continue;
      const { time = '', node = '', text = '' } = groups;
      const known = notebook.stateOf(node);
      notebook.note(i + 1, {
        node,
        at: Number(time) / perMs,
        event: 'other',
        changes: changesIn(text, by, known),
      });
    }
  },
};

/**
 * The number of digits gives the unit: 0.1 ms with six, 0.01 ms with seven. Only numbers with leading zeros show how
 * many digits there are, because long runs need more.
 */
function unitsPerMs(lines: readonly string[]): number {
  const padded = lines.flatMap((line) => LINE.exec(line)?.groups?.['time'] ?? []);
  const digits = padded.find((time) => time.startsWith('0'))?.length ?? 6;
  return 10 ** (digits - 5);
}

/** Something that only a leader does: `Leader, sends heartbeats at T2`. */
const LEADS = /^leader\b[,:]? *(?:send|check|broadcast|replicat|append|commit)/i;

/** `S2 has become leader` or `the new leader is S2`, written by another server. */
const OF_ANOTHER = /\bS\d+\b[^,;:.]*\bleader\b|\bleader\b[^,;.]*\bS\d+\b/i;

function changesIn(
  text: string,
  by: Patterns,
  { role: was, currentTerm: known = 0 }: State,
): Changes {
  const said = by.term.exec(text)?.slice(1).find(Boolean);
  const found = said === undefined ? undefined : Number(said);
  const role = roleIn(text, by);
  if (role === 'leader') {
    // Only a term mentioned together with its role is certainly the one it leads.
    if (found !== undefined && found >= known) return { role, currentTerm: found };
    return was === 'leader' ? {} : { role, currentTerm: undefined };
  }
  const changes = role === undefined ? {} : { role };
  // A message can be from an earlier term.
  if (found === undefined || found <= known) return changes;
  // No leader keeps its role in the next term.
  return { ...(was === 'leader' && { role: 'follower' as const }), ...changes, currentTerm: found };
}

function roleIn(text: string, by: Patterns): Role | undefined {
  const own = text.replace(/^(?:<-|->) S\d+ /, '');
  const role = ROLES.find((one) => by[one].test(own)) ?? (LEADS.test(own) ? 'leader' : undefined);
  return role === 'leader' && OF_ANOTHER.test(own) ? undefined : role;
}

const ROLES: readonly Role[] = ['leader', 'follower', 'candidate'];
