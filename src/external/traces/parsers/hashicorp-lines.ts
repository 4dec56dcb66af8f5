import type { NodeId } from '../../../core/raft/node.js';
import {
  parseJsonLine,
  parseNonNegativeInteger,
  parseServerName,
  stringifyValue,
  type ParsedJsonObject,
} from '../parse-json-fields.js';
import { parseDateTime } from '../parse-timestamps.js';

/** A known message of hashicorp/raft, with its values. */
export interface LogMessage {
  /** The name of its logger, which several servers can share. */
  readonly logger: string;
  readonly at: number | undefined;
  readonly kind: (typeof MESSAGES)[number][0];
  /** The text before the message, and the message itself. */
  readonly prefix: string;
  readonly text: string;
  readonly value: (key: string) => string | undefined;
}

/**
 * A candidate waits for up to two election timeouts, of one second each by default. A later win may belong to another
 * election, whose lines are missing.
 */
export const MAX_ELECTION_MS = 2000;

/** Older versions put the values into the sentence. The groups give them the keys that newer versions use. */
const MESSAGES = [
  ['start', /initial configuration(?: \(index=\d+\): (?<servers>.*)|(?=: |$))/i],
  ['follower', /(?<node>Node at \S+ \[\w+\] )?entering follower state/i],
  [
    'candidate',
    /(?<node>Node at \S+ \[\w+\] )?entering candidate state(?: in term (?<term>\d+))?/i,
  ],
  ['leader', /(?<node>Node at \S+ \[\w+\] )?entering leader state/i],
  ['campaign', /pre-vote successful, starting election/],
  ['pre-vote', /pre-vot(?:ing for self|e (?:received|granted|denied|campaign))/],
  ['campaign', /voting for self/],
  ['asks', /asking for (?:pre-)?vote/],
  ['won', /election won/i],
  [
    'gets-vote',
    /vote granted(?: from (?<from>\S+) in term (?<term>\d+)(?:\. Tally: (?<tally>\d+))?)?/i,
  ],
  ['rejects', /rejecting (?:pre-)?vote (?:request )?(?:from (?<from>\S+) )?since [a-z -]+/i],
  ['times-out', /(?:heartbeat|election) timeout (?:from \S+ )?reached, (?:re)?starting election/i],
  ['loses-quorum', /failed to contact quorum of nodes, stepping down/i],
  [
    'cannot-reach',
    /failed to (?:make request(?:Pre)?Vote RPC|appendEntries(?= to)|heartbeat(?= to))(?: to (?<peer>\{[^}]{1,300}\}|\S+(?=: )))?/i,
  ],
  ['cannot-reach', /failed to contact(?: (?<peer>\S+) in \d|(?=: server-id=)|$)/i],
  [
    'finds-newer-term',
    /peer (?:(?<peer>\{[^}]{1,300}\}|\S+) )?has newer term, stopping replication/,
  ],
] as const;

/** Loggers can have any name or none. If the source location is enabled, it comes before the name. */
const LOGGER = /\[[A-Z]+\] (?:\S+\.go:\d+: )?(?:(\S+): )?$/;

const fieldsOf = (line: string): ParsedJsonObject =>
  parseJsonLine(line.slice(Math.max(0, line.indexOf('{"')))) ?? {};

const findValue = (key: string, fields: ParsedJsonObject, text: string): string | undefined =>
  fields[key] === undefined
    ? new RegExp(` ${key}=(?:"([^"]*)"|(\\S*))`).exec(text)?.slice(1).find(Boolean)
    : stringifyValue(fields[key]);

/** Finds a known message in a line of JSON or text, behind any prefix. */
export function parseHashicorpLine(line: string): LogMessage | null {
  const fields = fieldsOf(line);
  const { '@module': module, '@message': message, '@timestamp': time } = fields;
  const whole = (typeof message === 'string' ? message : line).replaceAll(/\s+/g, ' ');
  for (const [kind, pattern] of MESSAGES) {
    const found = pattern.exec(whole);
    if (found === null) continue;
    const [prefix, rest] = [whole.slice(0, found.index), whole.slice(found.index)];
    const name = typeof module === 'string' ? module : (LOGGER.exec(prefix)?.[1] ?? '');
    const value = (key: string) => found.groups?.[key] ?? findValue(key, fields, rest);
    // `node-1.raft` becomes `node-1`.
    const logger = name.replace(/\.raft$/, '') || 'raft';
    const at = parseDateTime(typeof time === 'string' ? time : prefix);
    return { logger, at, kind, prefix, text: found[0], value };
  }
  return null;
}

export const termOf = ({ value }: LogMessage): number | undefined =>
  parseNonNegativeInteger(value('term'));

/** The other server that a message names, as `{Voter id address}`, as JSON or by one name. */
export function peerOf({ value }: LogMessage): unknown {
  const text = ['target', 'peer', 'server-id', 'candidate', 'from'].map(value).find(Boolean) ?? '';
  const fields = parseJsonLine(text);
  return fields === null ? (/^\{\w+ (\S+) \S+\}$/.exec(text)?.[1] ?? text) : fields['ID'];
}

/** True if a message's peer cannot be its author. A candidate also logs its own vote as granted. */
export const namesOtherServer = ({ kind }: LogMessage): boolean =>
  ['asks', 'rejects', 'cannot-reach', 'finds-newer-term'].includes(kind);

export const isVoteForSelf = ({ text }: LogMessage): boolean => text.endsWith('voting for self');

/** The server that a line names as its author. In older versions, a follower's line also has the key `leader`. */
export function namedAuthorOf(message: LogMessage): NodeId | undefined {
  const { value } = message;
  if (isVoteForSelf(message)) return parseServerName(value('id'));
  const self = value('node') ?? value('follower') ?? value('leader') ?? '';
  return parseServerName(/^Node at (?<address>\S+) \[/.exec(self)?.groups?.['address']);
}

/** The ways in which the library prints a member of a configuration. */
const MEMBER_FORMS: readonly RegExp[] = [
  /ID:(?<id>\S{1,300}) Address:(?<address>[^\s}]+)/g,
  /\{(?:Voter|Nonvoter|Staging) (?<id>\S+) (?<address>[^\s}]+)\}/g,
  /"ID": ?"(?<id>[^"]+)", ?"Address": ?"(?<address>[^"]+)"/g,
  /"Address": ?"(?<address>[^"]+)", ?"ID": ?"(?<id>[^"]+)"/g,
];

/** The keys under which one line gives a server's address and its ID. */
const MEMBER_KEYS = [
  ['server-addr', 'server-id'],
  ['leader-address', 'leader-id'],
  ['address', 'from'],
  ['fallback', 'id'],
] as const;

/** Returns each address that a line gives together with its ID, even if the line's message is unknown. */
export function findMembers(line: string): readonly (readonly [address: NodeId, id: NodeId])[] {
  if (!/addr|voter|staging/i.test(line)) return [];
  const text = line.replaceAll(/\s+/g, ' ');
  const printed = MEMBER_FORMS.flatMap((form) =>
    [...text.matchAll(form)].map(({ groups }) => [groups?.['address'], groups?.['id']]),
  );
  const keyed = MEMBER_KEYS.filter(([key]) => text.includes(key)).map((keys) =>
    keys.map((key) => findValue(key, fieldsOf(line), text)),
  );
  return [...printed, ...keyed].flatMap((pair) => {
    const [address, id] = pair.map(parseServerName);
    return address === undefined || id === undefined ? [] : [[address, id] as const];
  });
}
