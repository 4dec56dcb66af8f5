/*
 * The headline, the highlighted cells, the emphasised message and the strip must be about the same message. These tests
 * read the strip from its HTML, and identify its message among those that the run has sent.
 */
import { beforeAll, expect, it } from 'vitest';
import { currentHeadline } from '../../src/app/diagrams/headline/current-headline.js';
import { headlineKindOf } from '../../src/app/diagrams/headline/headline-source.js';
import { layOutStage } from '../../src/app/diagrams/stage/stage-layout.js';
import { listDrawnMessages } from '../../src/app/diagrams/stage/messages/drawn-messages.js';
import { findWorldsAroundStep } from '../../src/app/diagrams/stage/messages/step-messages.js';
import { subjectMessagesOf } from '../../src/app/diagrams/subject/message-subject.js';
import { deliverMessages } from '../../src/app/features/controls/faults/deliver-messages.js';
import { startManualMode } from '../../src/app/features/controls/faults/fault-tools.js';
import {
  activeLessonStep,
  answerLessonQuestion,
  openLessonStep,
  performLessonAction,
} from '../../src/app/features/course/lesson/lesson-runner.js';
import { openLessonByName } from '../../src/app/features/course/lesson/resume-lesson.js';
import { countLessonSteps } from '../../src/app/features/course/progress/step-lookup.js';
import { visibleHighlight } from '../../src/app/store/playback/visible-highlight.js';
import { createRaftarium, type Raftarium } from '../../src/app/store/store.js';
import type { Exchange } from '../../src/core/simulation/exchange.js';
import { en } from '../../src/i18n/en/words.js';
import { loadLanguage } from '../../src/i18n/languages.js';
import { LESSON_NAMES } from '../../src/teaching/scenarios/lesson-names.js';
import { SCENARIO_NAMES, type ScenarioName } from '../../src/teaching/scenarios/scenario-names.js';
import { scenarioAt } from '../support/opened-scenario.js';
import { returningVisitorPreferences } from '../support/preferences.js';
import { renderReplication, textOfClass } from '../support/rendered-replication.js';
import { createRandom } from './runs.js';
import { sampleSize } from '../support/sample-size.js';

const RUNS = Number(process.env['RUNS'] ?? 12);

beforeAll(() => loadLanguage('en'));

const worldOf = (page: Raftarium) => page.store.getState().moment.world;
const isBetweenServers = ({ from }: Exchange) => from !== 'client';
const serversIn = (text = '') => text.match(/S\d/g) ?? ([] as string[]);

/** Reads a printed field. A field that is missing or has no number fails the test. */
function numberAfter(name: string, text: string): number {
  const [, digits] = new RegExp(`${name} (\\d+)`).exec(text) ?? [];
  if (digits === undefined) throw new Error(`Cannot read ${name} in "${text}".`);
  return Number(digits);
}

/** The patterns that have matched, so that a reworded sentence cannot silently disable its check. */
const matchedPatterns = new Set<RegExp>();

function valuesIn(pattern: RegExp, text: string): string[] | undefined {
  const match = pattern.exec(text);
  if (match !== null) matchedPatterns.add(pattern);
  return match?.slice(1);
}

const TERM_IN_TITLE = /· term (\d+)/;
const STORED_RANGE = /entr\w+ (\d+)(?:–(\d+))? to store/;

function readStrip(page: Raftarium) {
  const html = renderReplication(page);
  const [title, fields, result] = ['strip-title', 'strip-fields', 'strip-result'].map((name) =>
    textOfClass(html, name),
  ) as [string, string, string];
  const [from, to] = serversIn(title);
  if (from === undefined || to === undefined) return null;
  const [first, last = first] = valuesIn(STORED_RANGE, fields) ?? [];
  const isAppend = html.includes('strip-entries');
  const previous = isAppend ? numberAfter('(?:prevLogIndex|check index)', fields) : null;
  return {
    from,
    to,
    title,
    result,
    previous,
    term: valuesIn(TERM_IN_TITLE, title)?.[0],
    end: first === undefined ? previous : Number(last),
    // A lesson that has not taught the paper's names leaves this field out.
    leaderCommit: title.startsWith('AppendEntries') ? numberAfter('leaderCommit', fields) : null,
  };
}

type Strip = NonNullable<ReturnType<typeof readStrip>>;

/** True if an exchange has every field that the strip prints. */
function fits({ from, to, request }: Exchange, strip: Strip): boolean {
  if (from !== strip.from || to !== strip.to) return false;
  if (strip.term !== undefined && !('term' in request && request.term === +strip.term))
    return false;
  if (!('entries' in request)) return strip.previous === null;
  return (
    request.prevLogIndex === strip.previous &&
    request.prevLogIndex + request.entries.length === strip.end &&
    request.leaderCommit === (strip.leaderCommit ?? request.leaderCommit)
  );
}

const RESULT_CLAIMS: [RegExp, (strip: Strip, ...values: string[]) => boolean][] = [
  [/^\W*(S\d)/, ({ to }, server) => server === to],
  [
    /(S\d) (?:commits|notes|resends|counts|ignores|got the reply|has not got)/,
    ({ from }, server) => server === from,
  ],
  [
    /(\d+) (?:is|are) committed/,
    ({ leaderCommit, end }, index) => +index <= Math.min(leaderCommit ?? Infinity, end!),
  ],
  [
    /stores entr\w+ (\d+)(?:–(\d+))?/,
    ({ previous, end }, first, last = first) => +first > previous! && +last <= end!,
  ],
  [/(?:lacks|its|no matching) entry (\d+)/, ({ previous }, index) => +index === previous],
  [
    /(?:deletes entries|replaces entry) (\d+)/,
    ({ previous, end }, index) => +index > previous! && +index <= end!,
  ],
  [
    /notes that (S\d) has entry (\d+)/,
    ({ to, end }, server, index) => server === to && +index === (end ?? +index),
  ],
];

/** Checks that the strip's result could follow from the strip's own request. */
function faultsOfResult(strip: Strip): string[] {
  if (strip.result.includes('not known')) return ['the result is unknown'];
  return RESULT_CLAIMS.flatMap(([pattern, holds]) => {
    const values = valuesIn(pattern, strip.result);
    return values && !holds(strip, ...values) ? `the result breaks ${pattern}` : [];
  });
}

/** Titles that name the receivers of a request, and titles that name its sender. */
const RECEIVER_TITLES = [
  /^((?:S\d\W+(?:and )?)+)(?:stores? (?:entr|nothing)|accepts? S|rejects? S|learns? that|votes? for|refuses? to vote|deletes? |installs? )/,
  /sends heartbeats(?:, with .* for| to tell) (.*)/,
  /(?:counts|nextIndex for|snapshot to|nothing new from) (S\d)/,
  /^You (?:dropped|delayed|duplicated) .*(?:AppendEntries|RequestVote|heartbeat) to (S\d)/,
  /^You (?:dropped|delayed|duplicated) (S\d)’s reply/,
];
const SENDER_TITLES = [/^(S\d) (?:commits|counts|sends|becomes the leader|starts an election)/];

/** If a title lists several things that one server did, the strip has the most important. */
const LATER_CLAUSE = /^(S\d) .* and (?:becomes the leader|commits|steps down)/;

/** Titles that are about no message. */
const OTHER_TITLES = [/^You crashed/, /^You restarted/, /^You froze/, /^You cut/];

function faultsOfHeadline(page: Raftarium, strip: Strip | null): string[] {
  const state = page.store.getState();
  const { span, recap, playing, moment } = state;
  if (playing || headlineKindOf(state) !== 'run') return [];
  const title = currentHeadline(state, en).title.replaceAll(/\s/g, ' ');
  const fault = `the headline is "${title}"`;
  if (recap?.kind === 'fold' || OTHER_TITLES.some((pattern) => valuesIn(pattern, title)))
    return strip === null ? [] : [fault];
  if (span === null || moment.world.servers.length === 1) return [];
  const names = (patterns: RegExp[], server = '') =>
    patterns.every((pattern) => {
      const [servers] = valuesIn(pattern, title) ?? [];
      return servers === undefined || serversIn(servers).includes(server);
    });
  if (LATER_CLAUSE.test(title))
    return [strip?.from, strip?.to].some((end) => names([LATER_CLAUSE], end)) ? [] : [fault];
  return names(RECEIVER_TITLES, strip?.to) && names(SENDER_TITLES, strip?.from) ? [] : [fault];
}

/** The cells that a request has checked, filled or deleted must include those of the strip's receiver. */
function faultsOfCells(page: Raftarium, { to, previous }: Strip): string[] {
  const events = visibleHighlight(page.store.getState())?.events ?? [];
  const cells = events
    .filter(({ exchange }) => exchange?.path === '/append_entries' && exchange.phase === 'request')
    .flatMap(({ annotations }) => annotations);
  const own = cells.filter(({ node }) => node === to);
  const checked = own.flatMap((one) =>
    one.kind === 'compare' && typeof one.column === 'number' ? one.column : [],
  );
  const isLatest = events.at(-1)?.annotations.some((one) => cells.includes(one));
  const isViolation = cells.some(({ kind }) => kind === 'contradiction');
  const agrees = own.length > 0 && (checked.length === 0 || checked.includes(previous!));
  return agrees || !isLatest || isViolation ? [] : ['other cells are highlighted'];
}

function faultsOfEmphasis(page: Raftarium, strip: Strip): string[] {
  const state = page.store.getState();
  const { world } = state.moment;
  const stage = layOutStage(
    world.servers.map(({ id }) => id),
    { width: 700, height: 400 },
    16,
  );
  const emphasised = listDrawnMessages(stage, world, {
    step: findWorldsAroundStep(state, page.playhead()),
    ofSubject: subjectMessagesOf(state),
    selected: null,
    minFlightMs: 0,
    isStopped: true,
  }).filter(({ part }) => part === 'cause' || part === 'answer' || part === 'effect');
  const isInFlight = world.exchanges.some(
    (one) =>
      fits(one, strip) && ['request', 'reply'].includes(one.phase) && one.reply?.failure == null,
  );
  const isOfStrip = emphasised.some(({ exchange, count }) => count > 1 || fits(exchange, strip));
  // A message that has ended cannot be drawn, even if a duplicate of it is still in flight.
  const hasEnded = state.span?.events.some(({ before, after }) =>
    before.exchanges.some(
      (one) => fits(one, strip) && after.exchanges.every(({ id }) => id !== one.id),
    ),
  );
  const agrees = isOfStrip || emphasised.length === 0 || !isInFlight || hasEnded;
  return agrees ? [] : ['Cluster emphasises another message'];
}

/** Remembers the messages that a page has had, and lists what is wrong with its screen. */
function createChecker(page: Raftarium) {
  const sent: Exchange[] = [];
  let moment = page.run().at(page.branch().id, 0);
  return (isAuthors = false, mayHideResult = false): string[] => {
    const { events } = worldOf(page);
    if (moment.world.events >= events)
      moment = page.run().at(page.branch().id, Math.max(0, events - 1));
    for (; moment.world.events < events; moment = page.run().peek(page.branch().id, moment))
      sent.push(...moment.world.exchanges.filter(isBetweenServers));
    sent.push(...worldOf(page).exchanges.filter(isBetweenServers));
    const strip = readStrip(page);
    if (strip === null)
      return (isAuthors ? [] : faultsOfHeadline(page, null)).map(
        (fault) => `event ${events}: ${fault}; the strip is empty`,
      );
    const isCorrect = page.store.getState().moment.deviations.lines.length === 0;
    const { selection } = page.store.getState();
    const isSelected = selection?.kind === 'message' && fits(selection.exchange, strip);
    return [
      ...(sent.some((one) => fits(one, strip)) ? [] : ['no such message was sent']),
      ...(strip.result === '' && !mayHideResult ? ['there is no result'] : []),
      ...(isCorrect ? faultsOfResult(strip) : []),
      ...(isAuthors || isSelected
        ? []
        : [
            ...faultsOfHeadline(page, strip),
            ...faultsOfCells(page, strip),
            ...faultsOfEmphasis(page, strip),
          ]),
    ].map((fault) => `event ${events}: ${fault}; the strip says "${strip.title}: ${strip.result}"`);
  };
}

/** Acts as a user would, and returns the faults on the screens in between. */
function playAtRandom(seed: number, actions: number): string[] {
  const { integerBelow, pick } = createRandom(seed);
  const page = createRaftarium(
    { seed, nodes: seed % 2 === 0 ? 3 : 5 },
    returningVisitorPreferences,
  );
  page.showView('replication');
  page.pause();
  page.seekBy(350);
  const check = createChecker(page);
  const faults: string[] = [];
  let realMs = 0;
  const inFlight = () =>
    worldOf(page).exchanges.filter(
      (one) =>
        isBetweenServers(one) &&
        !one.held &&
        ['request', 'reply'].includes(one.phase) &&
        one.reply?.failure == null,
    );

  function select(): Exchange | undefined {
    const exchange = pick(inFlight()) as Exchange | undefined;
    if (exchange === undefined) return undefined;
    page.select({ kind: 'message', exchange, hasEnded: false });
    const strip = readStrip(page);
    if (strip === null || !fits(exchange, strip)) faults.push('the strip ignores the selection');
    return exchange;
  }
  const onSelected = (act: (exchange: Exchange) => void) => () => {
    const exchange = select();
    if (exchange !== undefined) act(exchange);
  };
  const step = () => page.stepOver(1);
  const moves = [
    ...Array.from({ length: 12 }, () => step),
    () => page.stepOver(-1),
    () => page.sendClientRequest(`SET x = ${integerBelow(100)}`, pick(worldOf(page).servers).id),
    () => page.dispatch({ do: 'request', to: 'leader', command: `SET y = ${integerBelow(100)}` }),
    () => {
      const { servers } = worldOf(page);
      const { id: node, status } = servers.find((one) => one.status === 'down') ?? pick(servers);
      page.dispatch({ do: status === 'down' ? 'restart' : 'kill', node });
    },
    () => {
      const { servers } = worldOf(page);
      const { id: node, status } = servers.find((one) => one.status === 'paused') ?? pick(servers);
      page.dispatch({ do: status === 'paused' ? 'thaw' : 'freeze', node });
    },
    () => {
      const { servers, cuts } = worldOf(page);
      page.dispatch(
        cuts.length > 0 ? { do: 'heal-all' } : { do: 'isolate', node: pick(servers).id },
      );
    },
    () => page.dispatch({ do: 'time-out', node: pick(worldOf(page).servers).id }),
    onSelected(({ id }) => page.dispatch({ do: 'duplicate', exchange: id })),
    select,
    onSelected(({ id }) => page.dispatch({ do: 'drop', exchange: id })),
    onSelected(({ id }) => page.dispatch({ do: 'delay', exchange: id, by: 150 })),
    () => {
      startManualMode(page);
      for (const messages of [() => inFlight().slice(-1), inFlight]) {
        if (messages().length > 0) deliverMessages(page, messages());
        faults.push(...check());
      }
      page.exit();
    },
    () => {
      page.play();
      for (let frames = 1 + integerBelow(4); frames > 0; frames--) {
        for (let i = 0; i < 10; i++) page.tick(47.3, (realMs += 47.3));
        faults.push(...check());
      }
      page.pause();
    },
  ];
  for (let count = 0; count < actions; count++) {
    const [before, move] = [worldOf(page).events, pick(moves)];
    move();
    // A selection must not outlast a move of the run, so the checks must not know of it any longer.
    if (worldOf(page).events !== before && page.store.getState().selection !== null) {
      const strip = readStrip(page);
      page.select(null);
      if (readStrip(page)?.title !== strip?.title) faults.push('the strip stays on the selection');
    }
    faults.push(...check());
  }
  return faults.map((fault) => `seed ${seed}, ${fault}`);
}

/** Steps through the beginning of a scenario, and returns the faults on its screens. */
function stepThroughScenario(name: ScenarioName, maxSteps = 25): string[] {
  const page = scenarioAt(name);
  const check = createChecker(page);
  const faults = check(true);
  const end = page.store.getState().runDescription?.outline?.stops.at(-1)?.at ?? 0;
  for (let steps = 0; steps < maxSteps && page.playhead().time < end; steps++) {
    page.stepOver(1);
    const { isAtStop, lastStop } = page.store.getState();
    faults.push(...check(isAtStop && lastStop?.about !== undefined));
  }
  return faults;
}

it('The parts of the screen agree on one message during a write', () => {
  expect(stepThroughScenario('replication')).toEqual([]);
});

it.each([1, 2, 3])(
  'The parts of the screen agree on one message in random use with seed %i',
  (seed) => {
    expect(playAtRandom(seed, 12)).toEqual([]);
  },
);

it(
  'The parts of the screen agree on one message in long random use',
  { tags: 'slow', timeout: 600_000 },
  () => {
    matchedPatterns.clear();
    expect(Array.from({ length: RUNS }, (_, i) => playAtRandom(i + 4, 80)).flat()).toEqual([]);
    // Random use rarely deletes entries.
    expect(stepThroughScenario('conflicting-tail')).toEqual([]);
    const claims = RESULT_CLAIMS.map(([pattern]) => pattern);
    const patterns = [
      TERM_IN_TITLE,
      LATER_CLAUSE,
      STORED_RANGE,
      ...claims,
      ...RECEIVER_TITLES,
      ...SENDER_TITLES,
      ...OTHER_TITLES,
    ];
    expect(patterns.filter((pattern) => !matchedPatterns.has(pattern))).toEqual([]);
  },
);

it.each(SCENARIO_NAMES)(
  'The parts of the screen agree on one message in the scenario %s',
  { tags: 'slow' },
  (name) => {
    expect(stepThroughScenario(name, sampleSize(6, 25))).toEqual([]);
  },
);

it.each(LESSON_NAMES)(
  'The strip keeps to the author’s subject in the lesson %s',
  { tags: 'slow' },
  async (name) => {
    const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
    await openLessonByName(page, name);
    const description = page.store.getState().runDescription!;
    const faults: string[] = [];
    for (let number = 0; number < countLessonSteps(description.lesson!); number++) {
      openLessonStep(page, description, number);
      const check = createChecker(page);
      const { about, picture } = activeLessonStep(page.store.getState())!.step;
      const pair = about && 'servers' in about && about.servers.length === 2 ? about : null;
      const quoted = worldOf(page).exchanges.find(
        ({ from, to, request, phase }) =>
          phase === 'request' &&
          'entries' in request &&
          request.prevLogIndex === pair?.index &&
          [from, to].every((id) => pair.servers.includes(id)),
      );
      const look = () => {
        const strip = quoted && readStrip(page);
        const isKept = quoted === undefined || (strip != null && fits(quoted, strip));
        const found = [
          ...check(about !== undefined || picture?.messages !== undefined, true),
          ...(isKept ? [] : ['the strip leaves the quoted request']),
        ];
        faults.push(...found.map((fault) => `step ${number + 1}, ${fault}`));
      };
      look();
      answerLessonQuestion(page, null);
      performLessonAction(page);
      for (let frame = 0; page.store.getState().playing && frame < 2000; frame++) {
        page.tick(100, 100 * frame);
        if (frame % 20 === 0) look();
      }
      look();
    }
    expect(faults).toEqual([]);
  },
);
