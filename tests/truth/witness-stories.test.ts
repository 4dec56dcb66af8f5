import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Moment } from '../../src/core/history/moment.js';
import { findDiskProblems } from '../../src/core/safety/disk-problems.js';
import { findLeader, linkName, type World } from '../../src/core/simulation/world.js';
import { decodeRunLink, encodeRunLink } from '../../src/formats/run-link.js';
import { logDemoScenarioWords } from '../../src/i18n/catalogs/witness.js';
import { logAnswerWords } from '../../src/i18n/catalogs/log-answers.js';
import { tenurePhrases } from '../../src/i18n/describe/log-answers.js';
import { formatHeadline } from '../../src/i18n/phrases.js';
import { answerLogQuestion } from '../../src/teaching/log-questions/solver/answer-log-question.js';
import { EXAMPLE_LOGS } from '../../src/teaching/log-questions/example-logs.js';
import {
  tenuresToElect,
  tenuresToCommitEntry,
  tenuresToLoseEntry,
} from '../../src/teaching/log-questions/solver/future-tenures.js';
import type {
  EntryId,
  LogQuestion,
  PossibleLogs,
  LeaderTenure,
} from '../../src/teaching/log-questions/log-question.js';
import {
  commonPrefixLength,
  electableServers,
  hasEntry,
  logsAfterTenure,
  planTenure,
  serverName,
  serversOf,
  type TermLogs,
} from '../../src/teaching/log-questions/term-logs.js';
import {
  freePlayFromTenures,
  scenarioFromTenures,
  type LogDemoGoal,
} from '../../src/teaching/log-questions/witness/witness-scenario.js';
import { playScenario } from '../../src/teaching/scenarios/play-scenario.js';
import { parseScenario } from '../../src/formats/run-file.js';
import {
  scenarioToJson,
  type ScenarioDocument,
} from '../../src/teaching/scenarios/scenario-document.js';
import { grantsVote, toText } from '../teaching/log-questions/solver/brute-force.js';

/** The logs must last this long after the last command, in ms. */
const HOLD = 200;

const logsIn = ({ servers }: World): TermLogs =>
  servers.map(({ node: { log } }) => log.slice(1).map(({ term }) => term));

/** Saves a story and plays the file. Checks that it has only steps of Figure 2, and breaks no safety property. */
function replay(story: ScenarioDocument) {
  const parsed = parseScenario(JSON.parse(JSON.stringify(scenarioToJson(story))));
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  const moments: Moment[] = [];
  const until = (story.runDescription?.end?.at ?? 0) + HOLD;
  const { last } = playScenario(parsed.value, [], (moment) => moments.push(moment), until);
  const facts = moments.flatMap(({ world }) => world.event.facts);
  expect(last.safety.violations).toEqual([]);
  expect(facts.filter(({ kind }) => kind === 'command-refused')).toEqual([]);
  expect(facts.filter((fact) => fact.kind === 'killed' && fact.loses.length > 0)).toEqual([]);
  const worldAt = (at: number) => moments.findLast(({ world }) => world.time <= at)!.world;
  return { worldAt, facts, last: last.world };
}

type Replay = ReturnType<typeof replay>;

type Stop = NonNullable<NonNullable<ScenarioDocument['runDescription']>['stops']>[number];

/** Reads a tenure from the engine: from the logs at `since`, and the state at `at`. */
function tenureIn({ worldAt, facts }: Replay, since: number, at: number) {
  const [before, after] = [logsIn(worldAt(since)), logsIn(worldAt(at))];
  const { id, node } = findLeader(worldAt(at))!;
  const [term, leader] = [node.currentTerm, Number(id.slice(1)) - 1];
  const granted = facts.flatMap((fact) =>
    fact.kind === 'vote-granted' && fact.term === term ? fact.node : [],
  );
  const tenure = {
    term,
    leader,
    voters: serversOf(after).filter((one) => [id, ...granted].includes(serverName(one))),
    appended: after[leader]!.length - before[leader]!.length,
    sentUpTo: after.map((log, server) =>
      server === leader || String(log) === String(before[server])
        ? 0
        : commonPrefixLength(log, after[leader]!),
    ),
  };
  const phrases = tenurePhrases(before, tenure);
  const [en, zh] = [logAnswerWords.en, logAnswerWords.zh].map((table) =>
    formatHeadline(table, phrases),
  );
  return { ...tenure, id, before, after, en: en!, zh: zh! };
}

/** Adds the sentence about the leader's cut links, if it has any. */
function withCutIn(world: World, language: 'en' | 'zh', text = ''): string {
  const [words, leader] = [logDemoScenarioWords[language], findLeader(world)!.id];
  const ids = world.servers
    .map(({ id }) => id)
    .filter((id) => world.cuts.includes(linkName(leader, id)));
  return ids.length === 0 ? text : words.join(text, words.cutOff(leader, ids)).trim();
}

/** Compares the sentences of each stop with those of the tenure that the engine played. */
function expectTrueStops({ runDescription }: ScenarioDocument, played: Replay) {
  const stops = runDescription?.stops ?? [];
  for (const [i, stop] of stops.entries()) {
    const { id, term, en, zh } = tenureIn(played, stops[i - 1]?.at ?? 0, stop.at);
    expect(stop).toMatchObject({
      name: {
        en: logDemoScenarioWords.en.tenureName(id, term),
        zh: logDemoScenarioWords.zh.tenureName(id, term),
      },
      title: { en: en.title, zh: zh.title },
      why: {
        en: withCutIn(played.worldAt(stop.at), 'en', en.why),
        zh: withCutIn(played.worldAt(stop.at), 'zh', zh.why),
      },
    });
  }
}

const losersBetween = (before: TermLogs, after: TermLogs, entry: EntryId) =>
  serversOf(after).filter((one) => hasEntry(before[one]!, entry) && !hasEntry(after[one]!, entry));

/** The English stops that a future should have, from the engine's states alone. `ends` has a time after each tenure. */
function expectedFutureStops(
  played: Replay,
  from: number,
  ends: readonly number[],
  lost?: EntryId,
) {
  const words = logDemoScenarioWords.en;
  const { worldAt } = played;
  return ends.flatMap((end, i) => {
    const since = ends[i - 1] ?? from;
    const { id, term, leader, voters, before, after, en } = tenureIn(played, since, end);
    const times = Array.from({ length: end - since + 1 }, (_, ms) => since + ms);
    const log = before[leader]!;
    expect(voters.filter((one) => !grantsVote(toText(before[one]!), toText(log)))).toEqual([]);
    const lacks = lost && !hasEntry(log, lost) ? words.winsWithout(lost) : '';
    const win = {
      at: times.find((at) => findLeader(worldAt(at))?.node.currentTerm === term),
      title: en.title,
      why: `${words.winningLog(log)} ${lacks}`.trim(),
    };
    if (String(before.map(toText)) === String(after.map(toText))) return [win];
    const losers = lost ? losersBetween(before, after, lost) : [];
    const done = {
      at: end,
      title: words.leads(id, term),
      why: withCutIn(worldAt(end), 'en', en.why),
    };
    if (!lost || losers.length === 0) return [win, done];

    const losersAfter = (at: number) => losersBetween(before, logsIn(worldAt(at + 1)), lost);
    const at = times.find((time) => losersAfter(time).length > 0)!;
    const index = after[leader]!.findIndex((own, j) => own !== before[losers[0]!]![j]) + 1;
    const conflict = { index, term: after[leader]![index - 1]! };
    const { title, why } = words.beforeOverwrite(
      lost,
      losersAfter(at).map(serverName),
      id,
      conflict,
    );
    const overwritten = words.overwritten(lost, losers.map(serverName));
    return [
      win,
      { at, title, why },
      { ...done, why: withCutIn(worldAt(end), 'en', `${en.why} ${overwritten}`) },
    ];
  });
}

const english = (text: Stop['why']) => (typeof text === 'object' ? text['en'] : text);

function expectTrueFutureStops(story: ScenarioDocument, played: Replay, lost?: EntryId) {
  const stops = story.runDescription?.stops ?? [];
  const termAt = ({ at }: Stop) => findLeader(played.worldAt(at))?.node.currentTerm;
  const later = stops.slice(1);
  const ends = later
    .filter((stop, i) => later[i + 1] === undefined || termAt(later[i + 1]!) !== termAt(stop))
    .map(({ at }) => at);
  const expected = expectedFutureStops(played, story.from ?? 0, ends, lost);
  expect(
    later.map(({ at, title, why }) => ({ at, title: english(title), why: english(why) })),
  ).toEqual(expected);
  for (const { at, about } of stops) {
    const holder = logsIn(played.worldAt(at)).findIndex((log) => lost && hasEntry(log, lost));
    expect(about).toEqual(
      holder === -1 ? undefined : { entry: lost?.index, on: serverName(holder) },
    );
  }
}

function expectStoryOf(question: LogQuestion, tenures: readonly LeaderTenure[]): Replay {
  const story = scenarioFromTenures(logDemoScenarioWords, question, tenures);
  const played = replay(story);
  expect(story.run.origin.disks).toBeUndefined();
  expect(logsIn(played.worldAt(story.runDescription?.end?.at ?? 0))).toEqual(question.logs);
  expect(story.runDescription?.stops).toHaveLength(tenures.length);
  expectTrueStops(story, played);
  return played;
}

/** Any tenures that Figure 2 allows, with skipped terms and prefixes of any length. */
const randomHistory = fc
  .tuple(
    fc.integer({ min: 3, max: 7 }),
    fc.array(fc.array(fc.nat(6), { minLength: 10, maxLength: 10 }), { maxLength: 6 }),
  )
  .map(([size, choices]) => {
    let logs: TermLogs = Array.from({ length: size }, () => []);
    let term = 0;
    const tenures = choices.map(([skip = 0, pick = 0, appended = 0, ...shares]) => {
      const candidates = electableServers(logs);
      term += skip === 6 ? 3 : 1;
      const tenure = planTenure(logs, {
        term,
        leader: candidates[pick % candidates.length]!,
        appended: appended % 4,
        sendUpTo: (follower) => shares[follower] ?? 0,
      });
      logs = logsAfterTenure(logs, tenure);
      return tenure;
    });
    return { logs, tenures };
  });

/** `112|11|` has the logs 1 1 2, 1 1 and an empty one. */
const logsOf = (text: string): TermLogs => text.split('|').map((log) => log.split('').map(Number));

function answerOf(question: LogQuestion): PossibleLogs {
  const answer = answerLogQuestion(question);
  if (!answer.possible) throw new Error(answer.reason.kind);
  return answer;
}

const fileOf = (logs: TermLogs) =>
  scenarioToJson(scenarioFromTenures(logDemoScenarioWords, { logs }, answerOf({ logs }).tenures));

const QUESTIONS: readonly (readonly [string, LogQuestion])[] = [
  ...Object.entries(EXAMPLE_LOGS),
  ['empty logs', { logs: logsOf('||') }],
  ['a leader that left no entry', { logs: logsOf('112|11|13') }],
  ['an entry that has vanished', { logs: logsOf('1|1|2|44|45|45') }],
  ['terms above all logs', { logs: logsOf('12|12|1'), currentTerms: 5, crashed: [1] }],
  ['unknown terms', { logs: logsOf('12|12|1'), currentTerms: [null, 3, null], leader: 0 }],
  ['different terms', { logs: logsOf('12|12|1|1|'), currentTerms: [2, 4, 2, 1, 0], leader: 0 }],
];

describe('the scenario that shows how given logs can occur', () => {
  it('plays any tenures, with correct text at each stop', { tags: 'slow' }, async () => {
    await fc.assert(
      fc.property(randomHistory, ({ logs, tenures }) => {
        expect(logsIn(expectStoryOf({ logs }, tenures).last)).toEqual(logs);
      }),
      { numRuns: 15 },
    );
  });

  it.each(QUESTIONS)(
    'reaches the logs, terms, leader and crashes of %s',
    { tags: 'slow' },
    (_, question) => {
      const { logs, currentTerms, leader, crashed = [] } = question;
      const { last } = expectStoryOf(question, answerOf(question).tenures);
      const { servers } = last;
      expect(logsIn(last)).toEqual(logs);
      const terms = typeof currentTerms === 'number' ? logs.map(() => currentTerms) : currentTerms;
      const reached = servers.map(({ node }, i) => (terms?.[i] === null ? null : node.currentTerm));
      expect(terms ?? null).toEqual(terms ? reached : null);
      expect(leader === undefined || servers[leader]?.node.leadership !== null).toBe(true);
      expect(serversOf(logs).filter((one) => servers[one]?.status === 'down')).toEqual(crashed);
    },
  );

  it('replicates entries in their own term where it can', () => {
    const { tenures } = answerOf({ logs: logsOf('112|112|11') });
    expect(tenures.map(({ sentUpTo }) => sentUpTo)).toEqual([
      [0, 2, 2],
      [0, 3, 0],
    ]);
  });

  it('uses the command `send` only if a leader sends just some of its entries', () => {
    expect(JSON.stringify(fileOf(logsOf('112|11|13')))).toContain('"do":"send"');
    expect(JSON.stringify(fileOf(logsOf('11|1|')))).not.toContain('"do":"send"');
  });

  it('fits in a link with 7 servers and 30 terms', { tags: 'slow' }, async () => {
    let logs = logsOf('||||||');
    const tenures = Array.from({ length: 30 }, (_, i) => {
      const tenure = planTenure(logs, {
        term: i + 1,
        leader: electableServers(logs).at(i % 2 === 0 ? 0 : -1)!,
        appended: i % 3 === 0 ? 0 : 1,
        sendUpTo: (follower) => (follower * 5 + i * 3) % 22,
      });
      logs = logsAfterTenure(logs, tenure);
      return tenure;
    });
    const story = scenarioFromTenures(logDemoScenarioWords, { logs }, tenures);
    const opened = await decodeRunLink((await encodeRunLink(story)) ?? '');
    expect(opened).toMatchObject({ ok: true, value: { runDescription: story.runDescription } });
  });
});

describe.each<[string, LogQuestion]>([
  ['Figure 8 with crashed servers', { ...EXAMPLE_LOGS['figure-8'], crashed: [0, 3] }],
  [
    'a long tail on a majority',
    { logs: logsOf('1122224|1113|11222|1|112222'), currentTerms: 4, leader: 0 },
  ],
  ['logs in which a leader has to push others back', { logs: logsOf('1|114|114|13|222') }],
])('the scenario that continues from %s', (_, question) => {
  const answer = answerOf(question);

  /** Returns the world at the end. */
  function play(goal: LogDemoGoal, tenures: readonly LeaderTenure[] | null): World {
    const story = scenarioFromTenures(logDemoScenarioWords, question, answer.tenures, {
      goal,
      tenures: tenures ?? [],
    });
    const played = replay(story);
    expect(logsIn(played.worldAt(story.from ?? 0))).toEqual(question.logs);
    expectTrueFutureStops(story, played, goal.kind === 'lose' ? goal.entry : undefined);
    expect(story.runDescription?.stops?.[0]?.why).toMatchObject({
      en: expect.stringContaining('set to a minute'),
    });
    return played.worldAt(story.runDescription?.end?.at ?? 0);
  }

  it('ends with the server elected', () => {
    const server = answer.futureLeaders.at(-1)!;
    const world = play({ kind: 'elect', server }, tenuresToElect(question, answer, server));
    expect(findLeader(world)?.id).toBe(serverName(server));
  });

  const entry = answer.entries.find(({ safety }) => safety === 'may-be-lost')!;

  it('ends with the entry in no log when it is lost', () => {
    const world = play({ kind: 'lose', entry }, tenuresToLoseEntry(question, answer, entry));
    expect(logsIn(world).filter((log) => hasEntry(log, entry))).toEqual([]);
  });

  it('ends with the entry in every log when it is kept', () => {
    const world = play({ kind: 'keep', entry }, tenuresToCommitEntry(question, answer, entry));
    expect(logsIn(world).filter((log) => !hasEntry(log, entry))).toEqual([]);
  });
});

describe('free play from given logs', () => {
  it.each(QUESTIONS)('starts from %s without a warning', { tags: 'slow' }, (_, question) => {
    const document = freePlayFromTenures(question, answerOf(question).tenures);
    const { world } = playScenario(document, []).last;
    const down = serversOf(question.logs).filter((one) => world.servers[one]?.status === 'down');
    expect(findDiskProblems(document.run.origin)).toEqual([]);
    expect(logsIn(world)).toEqual(question.logs);
    expect(down).toEqual(question.crashed ?? []);
  });

  it('keeps the votes, so that a term gets no second leader', () => {
    const question = { logs: logsOf('1|1|'), currentTerms: [1, 1, 0] };
    const { disks } = freePlayFromTenures(question, answerOf(question).tenures).run.origin;
    expect(disks?.map(({ currentTerm }) => currentTerm)).toEqual([1, 1, 0]);
    expect(disks?.filter(({ votedFor }) => votedFor !== null)).toHaveLength(2);
  });
});
