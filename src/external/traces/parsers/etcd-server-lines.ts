import { parseJsonLine, type ParsedJsonObject } from '../parse-json-fields.js';
import { TIME_UNITS_PER_MS, parseDateTime, parseTimestamp } from '../parse-timestamps.js';

/** The content of a line in an etcd server's log. */
export interface EtcdLogLine {
  readonly at: number | undefined;
  /** The message, which may still have a prefix. */
  readonly text: string;
  readonly fields: ParsedJsonObject;
  /** The whole line, with its collector's prefix. */
  readonly original: string;
}

/** Parses a line of an etcd server's JSON or text log, behind any prefix. */
export function parseEtcdLogLine(line: string, original: string = line): EtcdLogLine {
  const fields = parseJsonLine(line.slice(Math.max(0, line.indexOf('{"')))) ?? {};
  const { msg, ts } = fields;
  return {
    at: parseTimestamp(ts, TIME_UNITS_PER_MS.seconds) ?? parseDateTime(line),
    text: (typeof msg === 'string' ? msg : line).replaceAll(/\s+/g, ' '),
    fields,
    original,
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
  /** The text before the message, and the message itself. */
  readonly prefix: string;
  readonly text: string;
}

/** Finds a known message anywhere in a text. */
export function findEtcdRaftMessage(text: string): EtcdRaftMessage | null {
  if (!/ term|quorum|voters=/.test(text)) return null;
  for (const { kind, pattern } of MESSAGES) {
    const found = pattern.exec(text);
    if (found?.groups !== undefined)
      return { kind, values: found.groups, prefix: text.slice(0, found.index), text: found[0] };
  }
  return null;
}

/** The prefixes of etcd's text formats, of etcd-raft's default logger, and of the library's messages about leaders. */
const LOGGER =
  /(?:raft\d{4}\/\S+ \S+ [A-Z]+:| [A-Z] \| [\w/]+:|\dT\S+ \w+ (?:[\w.-]+ )?\S+\.go:\d+|raft\.node:) $/;

/** etcd's member IDs are hashes of 16 hexadecimal digits, which people sometimes shorten. */
export const isLongMemberId = (id: string): boolean => id.length >= (/[a-f]/.test(id) ? 6 : 13);

/** Words that only the library uses, unlike "became leader at term 1". */
const LIBRARY_WORDS = /newRaft|Msg[A-Z]|\[logterm: |voters=|quorum is not active/;

/** Matches the library's name, as in `go.etcd.io/raft`, or its source file after a glog header. */
const LIBRARY_NAME = /\betcd|\b[IWE]\d{4,6} .{0,300}\braft\.go:\d/;

/** True if the ID is the end of a name, as in `Server 1` or `node-1`. The library's messages begin with the ID. */
export const hasNameForId = ({ prefix }: EtcdRaftMessage): boolean =>
  /(?:\w-|\b(?:server|node|peer|replica|member|follower|candidate|leader) #?)$/i.test(prefix);

/** True if a line's format, source, member ID or wording shows that etcd's library wrote its message. */
export function isWrittenByEtcd(
  { fields, original }: EtcdLogLine,
  message: EtcdRaftMessage,
): boolean {
  const { prefix, text, values } = message;
  if (LOGGER.test(prefix) || (prefix === '' && typeof fields['caller'] === 'string')) return true;
  if (hasNameForId(message)) return false;
  return (
    isLongMemberId(values['id'] ?? '') || LIBRARY_WORDS.test(text) || LIBRARY_NAME.test(original)
  );
}
