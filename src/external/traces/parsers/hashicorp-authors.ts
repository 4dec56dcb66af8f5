/*
 * Finds the server that wrote each line. Vault, Consul and Nomad use the same logger name on all servers, so a server is
 * identified by its ID or address, which only some of its lines contain.
 */
import type { NodeId } from '../../../core/raft/node.js';
import { MAX_REORDERING_MS } from '../log-line-times.js';
import { parseServerName } from '../parse-json-fields.js';
import type { IdentifiedMessage } from './hashicorp-identities.js';
import { namesOtherServer } from './hashicorp-lines.js';

/** What one logger's lines show in one section of the file. */
interface Section {
  /** The servers that name themselves. */
  readonly authors: Set<NodeId>;
  /** The servers that a line names as another server. */
  readonly peers: Set<NodeId>;
  from: number;
  to: number;
}

/** Returns the author of each message, or undefined if it is unknown. */
export function findAuthors(
  messages: readonly IdentifiedMessage[],
  builderId: number,
): readonly (NodeId | undefined)[] {
  const byLogger = new Map<string, Map<number, Section>>();
  const unit = hasParagraphPerServer(messages) ? 'paragraph' : 'section';
  const sections = messages.map((message) => {
    const { logger, self, peer, at = 0 } = message;
    const known = byLogger.get(logger) ?? new Map<number, Section>();
    const section = known.get(message[unit]) ?? {
      authors: new Set(),
      peers: new Set(),
      from: at,
      to: at,
    };
    byLogger.set(logger, known.set(message[unit], section));
    if (self !== undefined) section.authors.add(self);
    if (peer !== undefined && namesOtherServer(message)) section.peers.add(peer);
    section.to = at;
    return section;
  });
  const owners = new Map(
    [...byLogger].flatMap(([logger, known]) => {
      // Use the logger's name if no server names itself. If it has no number, it may be shared, so add the builder's id
      // in all files but the first.
      const isFirst = builderId === 1 || /\d/.test(logger);
      const name = isFirst ? (parseServerName(logger) ?? logger) : `${logger} ${builderId}`;
      return findOwners([...known.values()], name);
    }),
  );
  return messages.map(({ self }, i) => self ?? owners.get(sections[i]!));
}

/** True if blank lines can separate servers, because no server names itself on both sides of one. */
function hasParagraphPerServer(messages: readonly IdentifiedMessage[]): boolean {
  const paragraphs = new Map<string, number>();
  return messages.every((message) => {
    const { self } = message;
    const key = `${message.section} ${self}`;
    const before = paragraphs.get(key) ?? message.paragraph;
    paragraphs.set(key, message.paragraph);
    return self === undefined || before === message.paragraph;
  });
}

/** Pairs each section of one logger with the server that wrote all its lines, if there is such a server. */
function findOwners(
  sections: readonly Section[],
  loggerName: NodeId,
): readonly (readonly [Section, NodeId | undefined])[] {
  const named = sections.filter(({ authors }) => authors.size > 0);
  const [first = loggerName, second] = new Set(named.flatMap(({ authors }) => [...authors]));
  const interleaved = new Set(
    named.flatMap(({ authors }) => (authors.size > 1 ? [...authors] : [])),
  );
  const overlapsNamed = ({ from, to }: Section) =>
    named.some((one) => from + MAX_REORDERING_MS < one.to && one.from + MAX_REORDERING_MS < to);
  return sections.map((section) => {
    const [own] = section.authors;
    const owner = own ?? (second === undefined && !overlapsNamed(section) ? first : undefined);
    const isShared = owner === undefined || interleaved.has(owner) || section.peers.has(owner);
    return [section, isShared ? undefined : owner];
  });
}
