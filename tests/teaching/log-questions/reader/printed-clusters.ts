/* Prints known clusters as tables, CSV and lists, and judges what a reader makes of them. It uses none of its code. */
import { createRandom } from '../../../truth/runs.js';

type Random = ReturnType<typeof createRandom>;

interface Server {
  readonly name: string;
  readonly log: readonly number[];
  readonly role: 'leader' | 'follower' | 'crashed';
  readonly term: number;
}

/** A text, and the cluster as far as the text states it. */
export interface PrintedCluster {
  readonly text: string;
  readonly servers: readonly Server[];
  readonly hasRoles: boolean;
  readonly hasTerms: boolean;
}

const WORDS = {
  en: {
    name: ['Server', 'Node', 'Name'],
    log: ['Log'],
    role: ['Role', 'State', 'Status'],
    term: ['Term', 'currentTerm'],
    leader: 'leader',
    follower: 'follower',
    crashed: 'crashed',
    colon: ': ',
    and: [', ', ' and ', ','],
  },
  zh: {
    name: ['服务器', '节点'],
    log: ['日志'],
    role: ['角色', '状态'],
    term: ['任期', '当前任期'],
    leader: '领导者',
    follower: '跟随者',
    crashed: '宕机',
    colon: '：',
    and: ['、', '，', '和'],
  },
} as const;

type Words = (typeof WORDS)[keyof typeof WORDS];

function shuffle<T>(items: readonly T[], { integerBelow }: Random): T[] {
  const keyed = items.map((item) => ({ item, key: integerBelow(1000) }));
  return keyed.toSorted((a, b) => a.key - b.key).map(({ item }) => item);
}

function drawServers({ integerBelow, pick }: Random): readonly Server[] {
  const count = pick([3, 3, 5]);
  const leader = integerBelow(count + 1);
  const servers: Server[] = [];
  for (let i = 0; i < count; i++) {
    let term = 1;
    const own = Array.from({ length: integerBelow(6) }, () => (term += pick([0, 0, 1])));
    const log = i > 0 && integerBelow(3) === 0 ? servers[i - 1]!.log : own;
    const role = i === leader ? 'leader' : pick(['follower', 'follower', 'crashed'] as const);
    servers.push({ name: `S${i + 1}`, log, role, term: (log.at(-1) ?? 1) + integerBelow(2) });
  }
  return servers;
}

function printTable(servers: readonly Server[], words: Words, random: Random): PrintedCluster {
  const { pick, integerBelow } = random;
  const separator = pick([',', '\t', ';', ' | ']);
  const style = pick(['spread', 'spaces', 'commas'] as const);
  const width = Math.max(1, ...servers.map(({ log }) => log.length));
  const logCells = ({ log }: Server): string[] => {
    if (style === 'spread') return Array.from({ length: width }, (_, i) => `${log[i] ?? ''}`);
    return [
      style === 'spaces' ? log.join(' ') : separator === ',' ? `"${log.join()}"` : log.join(', '),
    ];
  };
  const [hasRoles, hasTerms, hasLengths, hasNumbers] = [2, 2, 4, 4].map(
    (n) => integerBelow(n) === 0,
  );
  const padding = Array<string>(style === 'spread' ? width - 1 : 0).fill('');
  const column = (
    titles: readonly string[],
    cells: (server: Server, row: number) => readonly unknown[],
  ) => ({ titles, cells });
  const columns = shuffle(
    [
      column([pick(words.name)], ({ name }) => [name]),
      column([pick(words.log), ...padding], logCells),
      ...(hasRoles ? [column([pick(words.role)], ({ role }) => [words[role]])] : []),
      ...(hasTerms ? [column([pick(words.term)], ({ term }) => [term])] : []),
      ...(hasLengths ? [column(['Last index'], ({ log }) => [log.length])] : []),
      ...(hasNumbers ? [column(['#'], (_, row) => [row + 1])] : []),
    ],
    random,
  );
  const rows = [
    columns.flatMap(({ titles }) => titles),
    ...(integerBelow(3) === 0 ? shuffle(servers, random) : servers).map((server, row) =>
      columns.flatMap(({ cells }) => cells(server, row)),
    ),
  ].map((cells) => cells.join(separator));
  const hasBorders = separator === ' | ' && integerBelow(3) > 0;
  const text = rows.map((row) => (hasBorders ? `| ${row} |` : row)).join('\n');
  return { text, servers, hasRoles: hasRoles!, hasTerms: hasTerms! };
}

function printList(servers: readonly Server[], words: Words, random: Random): PrintedCluster {
  const { pick } = random;
  const style = pick(['shared', 'shared', 'roles', 'numbered', 'term first', 'remark'] as const);
  const [open, comma, close] = pick([
    ['', ' ', ''],
    ['[', ', ', ']'],
  ] as const);
  const logOf = ({ log }: Server) =>
    log.length === 0 && open === '' ? '-' : open + log.join(comma) + close;
  const and = pick(words.and);
  const rows = servers.flatMap((server, i) => {
    const { name, role, term, log } = server;
    if (style === 'roles') return `${name} (${words[role]})${words.colon}${logOf(server)}`;
    if (style === 'numbered') return `${i + 1} ${logOf(server)}`;
    if (style === 'term first') return `${name}${words.colon}${term} [${log.join(', ')}]`;
    if (style === 'remark')
      return `${name}${words.colon}${logOf(server)}${i === 1 ? '(very slow)' : ''}`;
    const names = servers.filter((other) => other.log === log).map((other) => other.name);
    return names[0] === name ? names.join(and) + words.colon + logOf(server) : [];
  });
  return { text: rows.join('\n'), servers, hasRoles: style === 'roles', hasTerms: false };
}

export function printCluster(seed: number): PrintedCluster {
  const random = createRandom(seed);
  const words = WORDS[random.pick(['en', 'en', 'zh'] as const)];
  return random.pick([printTable, printTable, printList])(drawServers(random), words, random);
}

interface Reading {
  readonly question: {
    readonly logs: readonly (readonly number[])[];
    readonly names?: readonly string[];
    readonly leader?: number;
    readonly crashed?: readonly number[];
    readonly currentTerms?: number | readonly number[];
  };
  readonly notes: readonly { readonly kind: string }[];
}

/** The notes which say that a number may not be a term. No other note warns of a wrong reading. */
const WARNINGS = new Set(['first-column-as-terms', 'number-beside-list', 'pairs-as-logs']);

export function judgeReading(
  { servers, hasRoles, hasTerms }: PrintedCluster,
  reading: Reading | { readonly problem: unknown },
): 'read' | 'refused' | 'misread with a note' | 'misread' {
  if ('problem' in reading) return 'refused';
  const { logs, names, leader, crashed = [], currentTerms } = reading.question;
  const isRight = servers.every(({ name, log, role, term }, i) => {
    const at = names?.indexOf(name) ?? i;
    const readRole = at === leader ? 'leader' : crashed.includes(at) ? 'crashed' : 'follower';
    const readTerm = typeof currentTerms === 'object' ? currentTerms[at] : currentTerms;
    return (
      logs[at]?.join() === log.join() &&
      readRole === (hasRoles ? role : 'follower') &&
      readTerm === (hasTerms ? term : undefined)
    );
  });
  if (isRight && logs.length === servers.length) return 'read';
  return reading.notes.some(({ kind }) => WARNINGS.has(kind)) ? 'misread with a note' : 'misread';
}
