import { parseJsonLine, stringifyValue } from '../parse-json-fields.js';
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
  ['gets-vote', /vote granted(?: from (?<from>\S+) in term (?<term>\d+))?/i],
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

/** Finds a known message in a line of JSON or text, behind any prefix. */
export function parseHashicorpLine(line: string): LogMessage | null {
  const fields = parseJsonLine(line.slice(Math.max(0, line.indexOf('{"')))) ?? {};
  const { '@module': module, '@message': message, '@timestamp': time } = fields;
  const whole = (typeof message === 'string' ? message : line).replaceAll(/\s+/g, ' ');
  for (const [kind, pattern] of MESSAGES) {
    const found = pattern.exec(whole);
    if (found === null) continue;
    const [prefix, rest] = [whole.slice(0, found.index), whole.slice(found.index)];
    const name = typeof module === 'string' ? module : (LOGGER.exec(prefix)?.[1] ?? '');
    const value = (key: string) =>
      fields[key] === undefined
        ? (found.groups?.[key] ??
          new RegExp(` ${key}=(?:"([^"]*)"|(\\S*))`).exec(rest)?.slice(1).find(Boolean))
        : stringifyValue(fields[key]);
    // `node-1.raft` becomes `node-1`.
    const logger = name.replace(/\.raft$/, '') || 'raft';
    const at = parseDateTime(typeof time === 'string' ? time : prefix);
    return { logger, at, kind, prefix, text: found[0], value };
  }
  return null;
}

/** The other server that a message names, as `{Voter id address}`, as JSON or by one name. */
export function peerOf({ value }: LogMessage): { readonly id: unknown; readonly address: unknown } {
  const text = ['target', 'peer', 'server-id', 'candidate', 'from'].map(value).find(Boolean) ?? '';
  const fields = parseJsonLine(text);
  if (fields !== null) return { id: fields['ID'], address: fields['Address'] };
  const [, id = text, address = value('address')] = /^\{\w+ (\S+) (\S+)\}$/.exec(text) ?? [];
  return { id, address };
}
