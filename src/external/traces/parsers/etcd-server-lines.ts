import { parseJsonLine, type ParsedJsonObject } from '../parse-json-fields.js';
import { TIME_UNITS_PER_MS, parseDateTime, parseTimestamp } from '../parse-timestamps.js';

/** The content of a line in an etcd server's log. */
export interface EtcdLogLine {
  readonly at: number | undefined;
  /** The message, which may still have a prefix. */
  readonly text: string;
  readonly fields: ParsedJsonObject;
}

/** Parses a line of an etcd server's JSON or text log, behind any prefix. */
export function parseEtcdLogLine(line: string): EtcdLogLine {
  const fields = parseJsonLine(line.slice(Math.max(0, line.indexOf('{"')))) ?? {};
  const { msg, ts } = fields;
  return {
    at: parseTimestamp(ts, TIME_UNITS_PER_MS.seconds) ?? parseDateTime(line),
    text: (typeof msg === 'string' ? msg : line).replaceAll(/\s+/g, ' '),
    fields,
  };
}

const ID = String.raw`\b(?<id>[\da-f]{1,16})`;
const PEER = String.raw`(?<peer>[\da-f]{1,16})`;
const TERM = String.raw`(?<term>\d+)`;
const VOTE = '(?:Msg(?<pre>Pre)?Vote(?:Resp)?|vote)';
const END = String.raw`\[logterm: (?<logTerm>\d+), index: (?<index>\d+)\]`;

/** The messages of etcd-raft, up to etcd 3.7. */
const MESSAGES = (
  [
    [
      'start',
      String.raw`newRaft ${ID} \[peers: [^\]]{0,999}\], term: ${TERM}, commit: \d+, applied: \d+, lastindex: (?<index>\d+), lastterm: (?<logTerm>\d+)`,
    ],
    ['role', `${ID} became (?<role>follower|pre-candidate|candidate|leader) at term ${TERM}`],
    [
      'higher-term',
      String.raw`${ID} \[term: \d+\] received a \w+ message with higher term from ${PEER} \[term: ${TERM}\]`,
    ],
    [
      'lower-term',
      String.raw`${ID} \[term: ${TERM}\] ignored a \w+ message with lower term from ${PEER} `,
    ],
    [
      'decision',
      String.raw`${ID} \[logterm: (?<ownTerm>\d+), index: (?<ownIndex>\d+), vote: (?<vote>\w+)\] (?:(?<verdict>cast|rejected|ignored) ${VOTE}|voted) (?:for|from) ${PEER} ${END} at term ${TERM}`,
    ],
    ['request', `${ID} ${END} sent ${VOTE} request to ${PEER} at term ${TERM}`],
    ['reply', `${ID} received ${VOTE} (?<refused>rejection )?from ${PEER} at term ${TERM}`],
    [
      'leader',
      String.raw`${ID} (?:elected leader|changed leader from \w+ to) ${PEER} at term ${TERM}`,
    ],
    ['lost-leader', `${ID} lost leader ${PEER} at term ${TERM}`],
    ['lost-quorum', `${ID} stepped down to follower since quorum is not active`],
    [
      'members',
      String.raw`${ID} switched to configuration voters=(?<voters>\([\d ]+\)(?:&&\([\d ]+\))?)`,
    ],
  ] as const
).map(([kind, pattern]) => ({ kind, pattern: new RegExp(pattern) }));

/** A known message, with its values by the names of the pattern's groups. */
export interface EtcdRaftMessage {
  readonly kind: (typeof MESSAGES)[number]['kind'];
  readonly values: Readonly<Record<string, string | undefined>>;
}

/** Finds a known message anywhere in a text. */
export function findEtcdRaftMessage(text: string): EtcdRaftMessage | null {
  if (!/ term|quorum|voters=/.test(text)) return null;
  for (const { kind, pattern } of MESSAGES) {
    const values = pattern.exec(text)?.groups;
    if (values !== undefined) return { kind, values };
  }
  return null;
}
