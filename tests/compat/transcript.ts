import type { Message, ServerState, World, WorldOptions } from '../../src/api/simulation.js';

/** A short program for `raftarium/simulation`, and the state in which a release left the cluster. */
export interface Transcript {
  /** The command or editable line that the program exercises. */
  readonly subject: string;
  readonly program: readonly string[];
  readonly output: string;
}

/** Reads transcripts that are separated by empty lines. Each has `# SUBJECT`, a program, `----` and the output. */
export const parseTranscripts = (text: string): readonly Transcript[] =>
  text
    .trim()
    .split('\n\n')
    .map((block) => {
      const [input = '', output = ''] = block.split('\n----\n');
      const [heading = '', ...program] = input.split('\n');
      return { subject: heading.replace('# ', ''), program, output };
    });

/** Reads a line such as `kill node=S1 loses=1`. A value is a plain word or JSON. */
export function parseCall(line: string): { name: string; fields: Record<string, unknown> } {
  const [name = '', ...pairs] = line.split(/ (?=\w+=)/);
  const fields = pairs.map((pair): [string, unknown] => {
    const [key = '', value = ''] = pair.split(/=(.*)/);
    return [key, /^(?!true$|false$|null$)[a-z]/i.test(value) ? value : JSON.parse(value)];
  });
  return { name, fields: Object.fromEntries(fields) };
}

/** Runs a program with a release's `createWorld`, and describes the final state. The first line has the options. */
export function runProgram(
  createWorld: (options: WorldOptions) => World,
  [start = '', ...lines]: readonly string[],
): string {
  let world = createWorld(parseCall(start).fields as unknown as WorldOptions);
  for (const { name, fields } of lines.map(parseCall))
    world =
      name === 'advance'
        ? world.advance(Number(fields['ms']))
        : world.dispatch({ do: name, ...fields });
  return [...world.servers.map(formatServer), ...world.messages.map(formatMessage)].join('\n');
}

/** Prints chosen fields, so that a later release can add others. Empty values and zeros are left out. */
function formatServer(server: ServerState): string {
  const fields = {
    term: server.currentTerm,
    vote: server.votedFor,
    snapshot: server.lastIncludedIndex,
    log: formatList(server.log.map(({ term, command }) => `${term}:${command}`)),
    commit: server.commitIndex,
    applied: server.lastApplied,
    data: formatRecord(server.data),
    next: formatRecord(server.nextIndex),
    match: formatRecord(server.matchIndex),
    timer: server.status !== 'down' && server.deadline,
  };
  const values = Object.entries(fields).flatMap(([key, value]) => (value ? `${key}=${value}` : []));
  return [server.id, server.status, server.role, ...values].join(' ');
}

const formatList = (items: readonly string[]): string =>
  items.length === 0 ? '' : `[${items.join(', ')}]`;

const formatRecord = (record: Readonly<Record<string, string | number>> | null): string =>
  formatList(Object.entries(record ?? {}).map(([key, value]) => `${key}:${value}`));

function formatMessage({ id, from, to, path, kind, body, arrivesAt }: Message): string {
  const answer = path === '/request' && kind === 'reply' ? ` ${JSON.stringify(body)}` : '';
  return `${from}->${to} ${path} ${kind} exchange=${id} arrives=${arrivesAt}${answer}`;
}
