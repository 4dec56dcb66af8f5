// @module-tag slow
import { beforeAll, describe, expect, it } from 'vitest';
import { describeCarriedEntries } from '../../src/app/features/controls/faults/describe-carried-entries.js';
import { termAt, type Log } from '../../src/core/raft/node.js';
import { isInFlight, type Exchange } from '../../src/core/simulation/exchange.js';
import {
  beginnerLabelPhrase,
  consistencyCheckPhrase,
  messageLabelPhrase,
  type MessageLabelPhrase,
} from '../../src/i18n/describe/message-labels.js';
import { enFaultControls } from '../../src/i18n/en/fault-controls.js';
import { enMessageLabels } from '../../src/i18n/en/message-labels.js';
import { formatPhrase } from '../../src/i18n/phrases.js';
import { commandInSentence } from '../../src/i18n/short-command-formats.js';
import { runsOfEveryKind } from './runs.js';
import { scenesOf, type Scene } from './scene.js';

const RUNS = Number(process.env['RUNS'] ?? 10);

type Key = MessageLabelPhrase['text'];
type Holds<K extends Key> = (
  exchange: Exchange,
  scene: Scene,
  values: Extract<MessageLabelPhrase, { text: K }>['values'],
) => boolean;

const appendOf = (exchange: Exchange) =>
  exchange.path === '/append_entries' ? exchange.request : null;

const heartbeatOf = (exchange: Exchange) =>
  exchange.phase === 'request' && appendOf(exchange)?.entries.length === 0
    ? appendOf(exchange)
    : null;

const is = ({ path, phase }: Exchange, wanted: Exchange['path'], leg: Exchange['phase']) =>
  path === wanted && phase === leg;

const says = ({ reply }: Exchange, field: string, value: unknown) =>
  Object.entries(reply?.body ?? {}).some(([name, said]) => name === field && said === value);

/** An entry in a snapshot counts as present. */
const hasEntry = (log: Log, index: number, term: number) =>
  index <= log.start || (log.has(index) && log.at(index).term === term);

const isOutdated = ({ to, request }: Exchange, scene: Scene) =>
  'term' in request && scene.is(to).currentTerm > request.term;

const carries = (exchange: Exchange, first: number, last: number) =>
  appendOf(exchange)?.prevLogIndex === first - 1 &&
  appendOf(exchange)?.entries.length === last - first + 1;

function isStored(exchange: Exchange, scene: Scene): boolean {
  const { entries = [], prevLogIndex = 0 } = appendOf(exchange) ?? {};
  const { log } = scene.is(exchange.to);
  const areStoredAfter = (index: number) =>
    entries.every(({ term }, i) => hasEntry(log, index + 1 + i, term));
  // This bug stores them at the end of the log.
  const appendsBlindly = scene.after.oddities.mistakes[exchange.to] === 'appends-blindly';
  return (
    areStoredAfter(prevLogIndex) || (appendsBlindly && areStoredAfter(log.length - entries.length))
  );
}

const carriesWrite = (exchange: Exchange, write: string) =>
  appendOf(exchange)?.entries.some(({ command }) => commandInSentence(command) === write) === true;

/** Each label is checked in the event that sends its message. */
const CLAIMS: { readonly [K in Key]: Holds<K> } = {
  'asks-vote': (exchange, scene) =>
    is(exchange, '/request_vote', 'request') && scene.is(exchange.from).votedFor === exchange.from,
  vote: (exchange) => is(exchange, '/request_vote', 'reply') && says(exchange, 'voteGranted', true),
  'no-vote': (exchange) =>
    is(exchange, '/request_vote', 'reply') && says(exchange, 'voteGranted', false),
  'asks-pre-vote': (exchange) => is(exchange, '/pre_vote', 'request'),
  'pre-vote': (exchange) =>
    is(exchange, '/pre_vote', 'reply') && says(exchange, 'voteGranted', true),
  'no-pre-vote': (exchange) =>
    is(exchange, '/pre_vote', 'reply') && says(exchange, 'voteGranted', false),
  store: (exchange, _, { last }) => exchange.phase === 'request' && carries(exchange, last, last),
  'store-several': (exchange, _, { first, last }) =>
    exchange.phase === 'request' && carries(exchange, first, last),
  stored: (exchange, scene, { last }) => carries(exchange, last, last) && isStored(exchange, scene),
  'stored-several': (exchange, scene, { first, last }) =>
    carries(exchange, first, last) && isStored(exchange, scene),
  'reports-match': (exchange, _, { index }) => says(exchange, 'matchIndex', index),
  matches: (exchange, _, { index }) =>
    says(exchange, 'success', true) && appendOf(exchange)?.prevLogIndex === index,
  'no-match'(exchange, scene) {
    const request = appendOf(exchange);
    const { log } = scene.is(exchange.to);
    if (request === null) return false;
    const { prevLogIndex: index, prevLogTerm: term } = request;
    // A snapshot keeps the term of its last entry for this comparison.
    return index === log.start ? termAt(log, index) !== term : !hasEntry(log, index, term);
  },
  'old-term': (exchange, scene) => exchange.phase === 'reply' && isOutdated(exchange, scene),
  leads: (exchange, scene, { term }) =>
    heartbeatOf(exchange) !== null &&
    [scene.was(exchange.from), scene.is(exchange.from)].some(
      ({ leadership, currentTerm }) => leadership !== null && currentTerm === term,
    ),
  checks: (exchange, _, { index }) => index > 0 && heartbeatOf(exchange)?.prevLogIndex === index,
  'checks-entry': (exchange, _, { index, term }) =>
    appendOf(exchange)?.prevLogIndex === index && appendOf(exchange)?.prevLogTerm === term,
  committed: (exchange, scene, { index }) =>
    index > 0 && heartbeatOf(exchange) !== null && scene.is(exchange.from).commitIndex >= index,
  heartbeat: (exchange, scene) =>
    heartbeatOf(exchange) !== null && scene.is(exchange.to).leaderId === exchange.from,
  received: (exchange) =>
    appendOf(exchange)?.entries.length === 0 && says(exchange, 'success', true),
  'snapshot-received': (exchange) => is(exchange, '/install_snapshot', 'reply'),
  'take-over-received': (exchange) => is(exchange, '/timeout_now', 'reply'),
  snapshot: (exchange) => is(exchange, '/install_snapshot', 'request'),
  'take-over': (exchange) => is(exchange, '/timeout_now', 'request'),
  forwarded: (exchange) => is(exchange, '/request', 'request') && exchange.onBehalfOf !== null,
  done: ({ reply }) => reply?.body != null && 'result' in reply.body,
  failed: ({ reply }) => reply?.body != null && 'error' in reply.body,
  lost: ({ lost }) => lost !== null,
  unreadable: ({ reply }) => reply?.failure === 'bad-answer',
  'store-write': (exchange, _, { write }) =>
    exchange.phase === 'request' && carriesWrite(exchange, write),
  'stored-write': (exchange, scene, { write }) =>
    carriesWrite(exchange, write) && isStored(exchange, scene),
  'asks-presence': (exchange) =>
    is(exchange, '/append_entries', 'request') &&
    !appendOf(exchange)!.entries.some(({ command }) => command.startsWith('SET ')),
  present: (exchange) => says(exchange, 'success', true),
  'missed-earlier': (...args) => CLAIMS['no-match'](...args),
  'is-leader': (exchange, scene) =>
    CLAIMS.leads(exchange, scene, { term: appendOf(exchange)!.term }),
  outdated: (...args) => CLAIMS['old-term'](...args),
};

/** The messages between servers that an event sends. A connection error is not drawn, and a duplicate was sent earlier. */
function sentIn({ before, after }: Scene): readonly Exchange[] {
  if (after.event.kind === 'command' && after.event.command.do === 'duplicate') return [];
  return after.exchanges.filter(
    (exchange) =>
      isInFlight(exchange) &&
      exchange.from !== 'client' &&
      (exchange.reply?.failure ?? 'bad-answer') === 'bad-answer' &&
      !before.exchanges.some(({ id, phase }) => id === exchange.id && phase === exchange.phase),
  );
}

/** Checks a row of By hand, such as "confirms entries 2–3", from its English text. */
function isTrueRow(text: string, exchange: Exchange, scene: Scene): boolean {
  const [verb] = text.split(' ');
  const [first, last = first] = (text.match(/\d+/g) ?? []).map(Number);
  const namesContent =
    first === undefined
      ? appendOf(exchange)?.entries.length === 0
      : carries(exchange, first, last!);
  const hasRightVerb =
    verb === 'sends'
      ? exchange.phase === 'request'
      : says(exchange, 'success', verb === 'confirms');
  return namesContent && hasRightVerb && (verb !== 'confirms' || isStored(exchange, scene));
}

const rowVerbs = new Set<string>();
const falseRows: string[] = [];
const beginnerTexts = new Set<string>();
const used = new Set<string>();
/** The first false case of each label. */
const failures = new Map<Key, string>();

// The duration depends on `RUNS`, so there is no time limit.
beforeAll(() => {
  for (const { name, worlds } of runsOfEveryKind(RUNS)) {
    for (const scene of scenesOf(worlds)) {
      for (const exchange of sentIn(scene)) {
        const row = describeCarriedEntries(exchange, enFaultControls.hand);
        if (row !== null) rowVerbs.add(row.split(' ')[0]!);
        if (row !== null && !isTrueRow(row, exchange, scene)) falseRows.push(`“${row}” in ${name}`);
        const forBeginners = beginnerLabelPhrase(exchange, scene.after, false);
        if (appendOf(exchange)) beginnerTexts.add(formatPhrase(enMessageLabels, forBeginners));
        const quoted =
          exchange.path === '/append_entries' ? [consistencyCheckPhrase(exchange)] : [];
        for (const label of [messageLabelPhrase(exchange, scene.after), forBeginners, ...quoted]) {
          used.add(label.text);
          const holds = CLAIMS[label.text] as Holds<Key>;
          if (holds(exchange, scene, label.values) || failures.has(label.text)) continue;
          const text = formatPhrase(enMessageLabels, label);
          failures.set(label.text, `“${text}” in ${name}, event ${scene.after.events}`);
        }
      }
    }
  }
}, 0);

describe('The label of a message', () => {
  it('is true when the message is sent, also with bugs', () => {
    expect([...failures.values()]).toEqual([]);
  });

  it('mentions no entry, log, term or commit before a lesson has introduced them', () => {
    expect([...beginnerTexts].filter((text) => /entr|log|term|commit/.test(text))).toEqual([]);
    expect(beginnerTexts).toContain('I have x = 1');
  });

  it('appears in at least one run, unless it requires a real server', () => {
    expect(Object.keys(CLAIMS).filter((key) => !used.has(key))).toEqual(['unreadable']);
  });
});

describe('A row of By hand', () => {
  it('names the entries that its message carries, confirms or rejects', () => {
    expect(falseRows.slice(0, 5)).toEqual([]);
    expect([...rowVerbs].toSorted()).toEqual(['confirms', 'rejects', 'sends']);
  });
});
