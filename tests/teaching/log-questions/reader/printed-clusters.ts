/*
 * Prints known clusters as tables, `key=value` pairs and lists, and judges what a reader makes of them. It uses none of
 * the reader's code.
 */
import { createRandom } from '../../../truth/runs.js';

type Random = ReturnType<typeof createRandom>;

interface Server {
  readonly name: string;
  readonly log: readonly number[];
  readonly role: 'leader' | 'follower' | 'crashed';
  /** Undefined if the text leaves it open. */
  readonly term: number | undefined;
}

/** A text, and the cluster as far as the text states it. */
export interface PrintedCluster {
  readonly text: string;
  readonly servers: readonly Server[];
  readonly hasRoles: boolean;
  readonly hasTerms: boolean;
  /** The titles of the columns that say nothing about names, logs, roles or current terms. */
  readonly extraTitles: readonly string[];
  /** False if the text has only names, logs, roles and current terms. */
  readonly hasOtherText: boolean;
  /** True if nothing separates a log from another number, so that the text may be refused. */
  readonly isUncertain: boolean;
}

interface Column {
  readonly titles: readonly string[];
  readonly cells: (server: Server, row: number) => readonly string[];
  readonly isExtra?: boolean;
}

const choices = (text: string): readonly string[] => text.split('¦');

const WORDS = {
  en: {
    name: choices('Server¦Servers¦Node¦Nodes¦Name¦Server ID¦Peer¦Node (name)'),
    log: choices('Log¦Log¦Logs¦Log (terms)¦Log entries¦Raft log¦Log [terms]'),
    role: choices('Role¦Roles¦State¦Status¦Type¦Mode¦Role (now)'),
    term: choices('Term¦Terms¦currentTerm¦Current term¦current_term¦Term (current)'),
    roles: ['leader¦follower¦crashed', 'Leader¦Follower¦Down', 'L¦F¦down'].map(choices),
    numberTitles: choices(
      'Last index¦Latest term¦commitIndex¦Length¦Votes¦Priority¦Term (last entry)',
    ),
    remarks: [
      'Progress¦up to date¦behind¦far behind',
      'Can be leader?¦yes¦no',
      'Up to date?¦yes¦no',
      'Notes¦was leader¦slow¦¦restarted twice',
      'Voted for¦S1¦S2¦-',
      'Zone¦east¦west',
      'Wins¦✓¦✗',
    ].map(choices),
    colon: ': ',
    and: [', ', ' and ', ','],
  },
  zh: {
    name: choices('服务器¦节点¦节点名称'),
    log: choices('日志¦日志（任期）¦日志条目'),
    role: choices('角色¦状态¦类型'),
    term: choices('任期¦当前任期¦任期号¦任期（当前）'),
    roles: ['领导者¦跟随者¦宕机', '领导人¦追随者¦已崩溃'].map(choices),
    numberTitles: choices('最后索引¦最新任期¦长度¦优先级'),
    remarks: ['进度¦最新¦落后', '能否当选？¦能¦不能', '备注¦曾是领导者¦较慢¦'].map(choices),
    colon: '：',
    and: ['、', '，', '和'],
  },
} as const;

type Words = (typeof WORDS)[keyof typeof WORDS];

const roleWord = (roles: readonly string[], { role }: Server): string =>
  roles[['leader', 'follower', 'crashed'].indexOf(role)]!;

function shuffle<T>(items: readonly T[], { integerBelow }: Random): T[] {
  const keyed = items.map((item) => ({ item, key: integerBelow(1000) }));
  return keyed.toSorted((a, b) => a.key - b.key).map(({ item }) => item);
}

function drawServers({ integerBelow, pick, chance }: Random): readonly Server[] {
  const count = pick([3, 3, 5]);
  const leader = integerBelow(count + 1);
  const servers: Server[] = [];
  for (let i = 0; i < count; i++) {
    let term = 1;
    const length = i === 0 ? 2 + integerBelow(4) : integerBelow(6);
    const own = Array.from({ length }, () => (term += pick([0, 0, 1])));
    const log = i > 0 && integerBelow(3) === 0 ? servers[i - 1]!.log : own;
    const role = i === leader ? 'leader' : pick(['follower', 'follower', 'crashed'] as const);
    const isKnown = i === 0 || chance(0.9);
    const currentTerm = (log.at(-1) ?? 1) + integerBelow(2);
    servers.push({ name: `S${i + 1}`, log, role, term: isKnown ? currentTerm : undefined });
  }
  return servers;
}

function drawExtraColumns(words: Words, random: Random): readonly Column[] {
  const [title = '', ...remarks] = random.pick(words.remarks);
  const columns: readonly Column[] = [
    { titles: [random.pick(words.numberTitles)], cells: ({ log }) => [`${log.length}`] },
    { titles: [title], cells: (_, row) => [remarks[row % remarks.length]!] },
    { titles: ['#'], cells: (_, row) => [`${row + 1}`] },
  ];
  return columns
    .filter((_, i) => random.chance([0.3, 0.5, 0.1][i]!))
    .map((column) => ({ ...column, isExtra: true }));
}

const ALIGNED = 'aligned';

function drawLogColumn(width: number, separator: string, words: Words, random: Random): Column {
  const style = random.pick(['numbered', 'spread', 'spaces', 'spaces', 'commas', 'brackets']);
  const isSpaced = separator.trim() === '' && separator !== '\t';
  const indexes = Array.from({ length: width }, (_, i) => i);
  const title = random.pick(words.log);
  const spread = ({ log }: Server) =>
    indexes.map((i) => `${log[i] ?? (isSpaced && i === 0 ? '-' : '')}`);
  if (style === 'numbered') return { titles: indexes.map((i) => `${i + 1}`), cells: spread };
  if (style === 'spread' && !isSpaced && separator !== ALIGNED)
    return { titles: indexes.map((i) => (i === 0 ? title : '')), cells: spread };
  const comma = separator === '，' ? '、' : random.pick(isSpaced ? [','] : [',', ', ']);
  const quote = separator === ',' ? '"' : '';
  const empty = isSpaced ? '-' : random.pick(['', '-']);
  function cell({ log }: Server): string {
    if (style === 'brackets') return `[${log.join(comma)}]`;
    if (log.length === 0) return empty;
    return style === 'commas' ? quote + log.join(comma) + quote : log.join(' ');
  }
  return { titles: [title], cells: (server) => [cell(server)] };
}

function layOut(rows: readonly (readonly string[])[], separator: string, random: Random): string[] {
  if (separator === ALIGNED) {
    const widthOf = (column: number) => Math.max(...rows.map((row) => row[column]!.length)) + 2;
    return rows.map((row) =>
      row
        .map((cell, i) => cell.padEnd(widthOf(i)))
        .join('')
        .trimEnd(),
    );
  }
  const isSpaced = separator.startsWith(' ') && separator !== ' | ';
  const lines = rows.map((row) => (isSpaced ? row.filter(Boolean) : row).join(separator));
  if (separator !== ' | ' || random.chance(0.3)) return lines;
  const rule = `|${'---|'.repeat(rows[0]!.length)}`;
  return lines.map((line) => `| ${line} |`).toSpliced(1, 0, rule);
}

function printTable(servers: readonly Server[], words: Words, random: Random): PrintedCluster {
  const { pick, chance } = random;
  const separator = pick([',', '\t', ';', ' | ', ' | ', '，', ' ', '   ', ALIGNED]);
  const isSpaced = separator === ' ' || separator === '   ';
  const width = Math.max(...servers.map(({ log }) => log.length));
  // Between single spaces, the heading `Server 1 2 3` needs another title, or it would be the log of Server 1.
  const [hasRoles, hasTerms] = [separator === ' ' || chance(0.5), chance(0.5)];
  const roles = pick(words.roles);
  const unknown = pick(isSpaced ? ['-'] : ['', '-', '?']);
  const log = drawLogColumn(width, separator, words, random);
  const extras = drawExtraColumns(words, random);
  // Between single spaces, `Log Terms` would be one title.
  const termTitles = words.term.filter((title) => separator !== ' ' || title !== 'Terms');
  const name: Column = { titles: [pick(words.name)], cells: (server) => [server.name] };
  const role: Column = { titles: [pick(words.role)], cells: (server) => [roleWord(roles, server)] };
  const term: Column = { titles: [pick(termTitles)], cells: (one) => [`${one.term ?? unknown}`] };
  const others = [log, ...(hasRoles ? [role] : []), ...(hasTerms ? [term] : []), ...extras];
  // Between spaces, the name comes first, because a dash at the start of a line is a bullet.
  const columns =
    isSpaced || separator === ALIGNED || chance(0.7)
      ? [name, ...shuffle(others, random)]
      : shuffle([name, ...others], random);
  const rows = [
    columns.flatMap(({ titles }) => titles),
    ...(chance(0.3) ? shuffle(servers, random) : servers).map((server, row) =>
      columns.flatMap(({ cells }) => cells(server, row)),
    ),
  ];
  const isBare = /^[\d ]*$/.test(log.cells(servers[0]!, 0).join(' '));
  const hasNumbers = hasTerms || extras.some(({ cells }) => /^\d/.test(cells(servers[0]!, 0)[0]!));
  const text = layOut(rows, separator, random).join('\n');
  const hasEqualGaps = new Set(text.match(/ {2,}/g)).size === 1 && !text.includes('|');
  const lacksBorders = separator === ' ' || (hasEqualGaps && log.titles.length > 1);
  const lacksCell = rows.some((row) =>
    row.some((cell, i) => cell === '' && !/^\d$/.test(rows[0]![i]!)),
  );
  return {
    text,
    servers,
    hasRoles,
    hasTerms,
    // A heading with single spaces does not show where one title ends.
    extraTitles: separator === ' ' ? [] : extras.flatMap(({ titles }) => titles),
    hasOtherText: extras.length > 0,
    isUncertain: (lacksBorders && isBare && hasNumbers) || (isSpaced && lacksCell),
  };
}

/** How programs print a record. The parts are its start, a key's end, the gap between pairs, its end, and a list's gap. */
const RECORD_STYLES = [
  '@ ~=~ ~~,',
  '@: ~=~, ~~, ',
  '[@] ~=~ ~~ ',
  '{~:~ ~}~ ',
  '&{~:~ ~}~ ',
  'Node(~=~, ~)~, ',
  'RaftNode { ~: ~, ~ }~, ',
  'Server[~=~, ~]~, ',
  "{'~': ~, '~}~, ",
  '@：~＝~，~~，',
];

function printRecords(servers: readonly Server[], _: Words, random: Random): PrintedCluster {
  const { pick, chance } = random;
  const [start = '', equals, gap, end, listGap] = pick(RECORD_STYLES).split('~');
  const [hasRoles, hasTerms] = [chance(0.5), chance(0.8)];
  const roles = choices(pick(['Leader¦Follower¦Down', 'State.LEADER¦State.FOLLOWER¦State.DOWN']));
  const extraTitles = choices('commitIndex¦votedFor¦lastLogTerm').filter(() => chance(0.4));
  const pair = (keys: string, value: (server: Server) => unknown) => ({
    key: pick(choices(keys)),
    value,
  });
  const pairs = shuffle(
    [
      pair('log¦Log¦logs¦日志', ({ log }) => `[${log.join(listGap)}]`),
      ...(start.includes('@') ? [] : [pair('id¦me¦nodeId', ({ name }) => name.slice(1))]),
      ...(hasRoles ? [pair('role¦state', (server) => roleWord(roles, server))] : []),
      ...(hasTerms ? [pair('term¦currentTerm¦current_term', ({ term }) => term ?? 'None')] : []),
      ...extraTitles.map((key) => pair(key, ({ log }) => log.length)),
    ],
    random,
  );
  const rows = shuffle(servers, random).map((server) => {
    const written = pairs.map(({ key, value }) => `${key}${equals}${String(value(server))}`);
    return start.replace('@', server.name) + written.join(gap) + end;
  });
  const text = rows.join(pick(['\n', '\n', ' | ']));
  return {
    text,
    servers,
    hasRoles,
    hasTerms,
    extraTitles,
    hasOtherText: extraTitles.length > 0,
    isUncertain: false,
  };
}

function printList(servers: readonly Server[], words: Words, random: Random): PrintedCluster {
  const { pick } = random;
  const style = pick(['shared', 'shared', 'roles', 'numbered', 'with term', 'remark'] as const);
  const [open, comma, close] = pick([
    ['', ' ', ''],
    ['[', ', ', ']'],
  ] as const);
  const logOf = ({ log }: Server) =>
    log.length === 0 && open === '' ? '-' : open + log.join(comma) + close;
  const and = pick(words.and);
  const withTerm = pick(['@: # [%]', '@: [%] #', '@,"%",#', '@ # "%"', '{@ # [%]}']);
  const rows = servers.flatMap((server, i) => {
    const { name, term = 9, log } = server;
    if (style === 'roles')
      return `${name} (${roleWord(words.roles[0]!, server)})${words.colon}${logOf(server)}`;
    if (style === 'numbered') return `${i + 1} [${log.join(', ')}]`;
    if (style === 'with term')
      return withTerm.replace('@', name).replace('#', `${term}`).replace('%', log.join());
    if (style === 'remark')
      return `${name}${words.colon}${logOf(server)}${i === 1 ? '(very slow)' : ''}`;
    const names = servers.filter((other) => other.log === log).map((other) => other.name);
    return names[0] === name ? names.join(and) + words.colon + logOf(server) : [];
  });
  return {
    text: rows.join('\n'),
    servers,
    hasRoles: style === 'roles',
    hasTerms: false,
    extraTitles: [],
    hasOtherText: style === 'remark',
    isUncertain: style === 'with term' || style === 'numbered',
  };
}

export function printCluster(seed: number): PrintedCluster {
  const random = createRandom(seed);
  const words = WORDS[random.pick(['en', 'en', 'zh'] as const)];
  const print = random.pick([
    printTable,
    printTable,
    printTable,
    printTable,
    printRecords,
    printList,
  ]);
  return print(drawServers(random), words, random);
}

interface Reading {
  readonly question: {
    readonly logs: readonly (readonly number[])[];
    readonly names?: readonly string[];
    readonly leader?: number;
    readonly crashed?: readonly number[];
    readonly currentTerms?: number | readonly (number | null)[];
    readonly unread?: readonly { readonly column?: string }[];
  };
  readonly notes: readonly { readonly kind: string; readonly columns?: readonly string[] }[];
}

interface Refusal {
  readonly problem: { readonly kind: string; readonly line?: number };
}

/** The problems which say that it is uncertain which numbers are entries. */
const UNCERTAIN_ENTRIES = new Set(['unclear-entries', 'number-beside-list', 'hole']);

export function judgeReading(
  { servers, hasRoles, hasTerms, extraTitles, hasOtherText, isUncertain }: PrintedCluster,
  reading: Reading | Refusal,
):
  | 'read'
  | 'refused rightly'
  | 'refused needlessly'
  | 'read without a note'
  | 'asked needlessly'
  | 'misread' {
  if ('problem' in reading) {
    const { kind, line } = reading.problem;
    const isRight = isUncertain && UNCERTAIN_ENTRIES.has(kind) && line !== undefined;
    return isRight ? 'refused rightly' : 'refused needlessly';
  }
  const { logs, names, leader, crashed = [], currentTerms, unread = [] } = reading.question;
  const placeOf = (name: string, i: number): number => names?.indexOf(name) ?? i;
  const isRight = servers.every(({ name, log, role, term }, i) => {
    const at = placeOf(name, i);
    const readRole = at === leader ? 'leader' : crashed.includes(at) ? 'crashed' : 'follower';
    const readTerm = typeof currentTerms === 'object' ? currentTerms[at] : currentTerms;
    return (
      logs[at]?.join() === log.join() &&
      readRole === (hasRoles ? role : 'follower') &&
      (readTerm ?? undefined) === (hasTerms ? term : undefined)
    );
  });
  if (!isRight || logs.length !== servers.length) return 'misread';
  const isExtra = (title = ''): boolean =>
    extraTitles.some((one) => one.normalize('NFKC') === title.normalize('NFKC'));
  if (unread.length > 0 && !hasOtherText) return 'asked needlessly';
  const noted = [
    ...reading.notes.flatMap(({ columns = [] }) => columns),
    ...unread.map(({ column }) => column),
  ];
  return new Set(noted.filter(isExtra)).size === extraTitles.length
    ? 'read'
    : 'read without a note';
}
