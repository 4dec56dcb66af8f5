import { describe, expect, it } from 'vitest';
import { currentHeadline } from '../../src/app/diagrams/headline/current-headline.js';
import { createRaftarium, type Raftarium } from '../../src/app/store/store.js';
import type { LostElection } from '../../src/core/history/record/outcome-types.js';
import type { Fact } from '../../src/core/simulation/facts.js';
import type { SimulationCommand } from '../../src/core/simulation/command.js';
import type { Origin, World } from '../../src/core/simulation/world.js';
import { conclusionTitle } from '../../src/i18n/describe/conclusion-titles.js';
import { lossReasonPhrases } from '../../src/i18n/describe/election-outcomes.js';
import { enHeadlines } from '../../src/i18n/en/headlines.js';
import { en } from '../../src/i18n/en/words.js';
import type { HeadlinePhrase } from '../../src/i18n/format-headlines.js';
import { findLostElection } from '../../src/teaching/episodes/lost-election.js';
import { returningVisitorPreferences } from '../support/preferences.js';
import { SEED } from '../support/seed.js';
import { cutOneWay, momentsOfMoves } from '../support/short-runs.js';
import { outcomePattern } from '../support/words.js';
import { ClaimChecker } from './claim-checker.js';
import { isConnected, leads, losesReplies, sendsToMajority } from './outcomes.js';
import { configurationIn, isLogBehind, isQuorum, termIn } from './paper-rules.js';
import { createPhraseClaimer } from './phrase-claims.js';
import { randomRuns } from './runs.js';
import { scenesOf, type Scene } from './scene.js';
import { YIELDING_CANDIDATE } from './yielding-candidate.js';

const claim = createPhraseClaimer<HeadlinePhrase>();

/** `since` holds the events since the candidate started the election. */
function claimsAbout(since: readonly Scene[]) {
  const hasNotWon = (_: Scene, { candidate }: { readonly candidate: string }) =>
    since.every((scene) => !leads(scene, candidate));
  const wasTrueOfEach = (voters: readonly string[], holds: (scene: Scene, id: string) => boolean) =>
    voters.every((id) => since.some((scene) => holds(scene, id)));
  function logEndOf(candidate: string) {
    const { log } = since[0]!.is(candidate);
    return { lastLogIndex: log.length, lastLogTerm: termIn(log, log.length) ?? 0 };
  }
  /** The servers that were not in a later term when the candidate started. */
  function notAheadOf(candidate: string) {
    const { is, after } = since[0]!;
    const ids = after.servers.map(({ id }) => id);
    return ids.filter((id) => is(id).currentTerm <= (is(candidate).candidacy?.term ?? Infinity));
  }
  return [
    claim('not-elected', hasNotWon),
    claim('pre-vote-failed', (_, { candidate }) =>
      since.every((scene) => scene.sentBy(candidate, '/request_vote').length === 0),
    ),
    claim(
      'pre-vote-stalled',
      (scene, { candidate }) =>
        !isQuorum(
          configurationIn(scene.is(candidate)),
          scene.is(candidate).candidacy?.granted ?? [],
        ) &&
        since.every((one) => one.sentBy(candidate, '/request_vote').length === 0) &&
        scene.after.servers.some(({ id }) => !isConnected(scene, candidate, id)),
    ),
    claim(
      'another-leads',
      (scene, values) => hasNotWon(scene, values) && leads(scene, values.leader),
    ),
    claim('lost-log-behind', (_, { candidate, voters }) =>
      wasTrueOfEach(voters, ({ is }, id) => isLogBehind(logEndOf(candidate), is(id).log)),
    ),
    claim('lost-has-leader', ({ history, after }, { voters }) =>
      wasTrueOfEach(
        voters,
        (scene, id) =>
          leads(scene, id) ||
          scene.after.time - history.contactOf(id) <= after.settings.electionTimeout[0] ||
          // With leases, a server that has just restarted cannot know whether it had heard from a leader.
          (after.capabilities.includes('lease-reads') &&
            scene.is(id).leaderId === null &&
            scene.after.time - (scene.is(id).leaderHeardAt ?? -Infinity) <=
              after.settings.electionTimeout[0]),
      ),
    ),
    claim('lost-already-voted', ({ history }, { candidate, term, voters }) =>
      voters.every((id) => history.votesOf(id, term).some((vote) => vote !== candidate)),
    ),
    claim('lost-stale-term', (_, { candidate, voters }) =>
      wasTrueOfEach(
        voters,
        ({ is }, id) => is(id).currentTerm > since[0]!.is(candidate).currentTerm,
      ),
    ),
    claim('lost-no-majority', (scene, { candidate }) => !sendsToMajority(scene, candidate)),
    claim('lost-no-replies', (scene, { candidate }) => losesReplies(scene, candidate)),
    claim(
      'lost-without',
      (scene, { candidate, absent }) =>
        absent.every((id) => !isConnected(scene, candidate, id)) &&
        isQuorum(configurationIn(scene.is(candidate)), notAheadOf(candidate)) &&
        absent.some((id) => since.some(({ is }) => !isLogBehind(logEndOf(candidate), is(id).log))),
    ),
    claim('lost-too-few-votes', hasNotWon),
    claim('lost-later-term', (_, { candidate, term }) =>
      since.some(
        ({ was, is }) =>
          was(candidate).candidacy?.term === term &&
          is(candidate).candidacy === null &&
          is(candidate).currentTerm > term,
      ),
    ),
  ];
}

const isStartOf = ({ candidate, term, isPreVote }: LostElection, fact: Fact) =>
  fact.kind === (isPreVote ? 'pre-vote-started' : 'election-started') &&
  fact.node === candidate &&
  fact.term === term;

const timeOut = (node: string) => ({ do: 'time-out', node }) as const;
const crash = { do: 'kill', node: 'S2' } as const;
const restart = { do: 'restart', node: 'S2' } as const;
const write = { do: 'request', to: 'leader', command: 'SET x = 1' } as const;
const slowLink = (to: string) =>
  ({ do: 'link', from: 'S2', to, latency: [400, 400], loss: null }) as const;

/** S1 is elected, and S2 times out after the steps. A number is a wait in ms. */
function timeOutAfter(
  steps: readonly (SimulationCommand | number)[],
  capabilities: Origin['capabilities'] = [],
): Raftarium {
  const raftarium = createRaftarium(
    { seed: 1, nodes: 3, capabilities },
    returningVisitorPreferences,
  );
  for (const step of [timeOut('S1'), 100, ...steps, timeOut('S2')]) {
    if (typeof step === 'number') raftarium.seekBy(step);
    else raftarium.dispatch(step);
  }
  return raftarium;
}

/** While another server leads, a candidate's missing majority is the reason under its timeout. Refusals come before it. */
const REASONS = {
  'lost-no-majority': 'in-minority',
  'lost-no-replies': 'hears-minority',
  'lost-without': 'lost-log-behind',
} as const;

const patternOf = (text: (typeof LOSSES)[number][0]): RegExp =>
  outcomePattern(text in REASONS ? REASONS[text as keyof typeof REASONS] : text);

const LOSSES = [
  ['lost-log-behind', () => timeOutAfter([crash, write, 100, restart])],
  ['lost-has-leader', () => timeOutAfter([], ['pre-vote'])],
  [
    'lost-already-voted',
    () =>
      timeOutAfter([{ do: 'cut', from: 'S3', to: 'S2' }, timeOut('S3'), 60, { do: 'heal-all' }]),
  ],
  ['lost-stale-term', () => timeOutAfter([crash, timeOut('S3'), 100, timeOut('S1'), 100, restart])],
  ['lost-no-majority', () => timeOutAfter([{ do: 'partition', groups: [['S2']] }])],
  [
    'lost-no-replies',
    () => timeOutAfter([cutOneWay('S1', 'S2'), cutOneWay('S3', 'S2')], ['pre-vote']),
  ],
  ['lost-without', () => timeOutAfter([crash, { do: 'kill', node: 'S3' }, write, 100, restart])],
  ['lost-too-few-votes', () => timeOutAfter([slowLink('S1'), slowLink('S3')])],
] as const;

function headlineAfter(raftarium: Raftarium, ms: number): string {
  raftarium.seekBy(ms);
  raftarium.play();
  const { title, why = '' } = currentHeadline(raftarium.store.getState(), en);
  return `${title} ${why}`;
}

function worldsOf(raftarium: Raftarium): readonly World[] {
  raftarium.seekBy(500);
  const { id, tip } = raftarium.branch();
  return Array.from({ length: tip.world.events }, (_, i) => raftarium.run().at(id, i).world);
}

describe('The headline about a lost election', () => {
  it.each(LOSSES)(
    'keeps saying %s until the next action or a later win',
    { tags: 'slow' },
    (text, start) => {
      const raftarium = start();
      const headlines = Array.from({ length: 40 }, () => headlineAfter(raftarium, 10));
      expect(headlines.filter((one) => patternOf(text).test(one)).length).toBeGreaterThan(5);
      raftarium.dispatch(write);
      expect(headlineAfter(raftarium, 1)).not.toMatch(patternOf(text));
    },
  );

  it('never calls an election lost that the server wins', () => {
    const scenes = [...scenesOf(worldsOf(timeOutAfter([])))];
    expect(leads(scenes.at(-1)!, 'S2')).toBe(true);
    expect(scenes.flatMap(({ moment }) => findLostElection(moment!) ?? [])).toEqual([]);
  });

  it('does not call it lost when only half of the other voters refuse', () => {
    const slowToS3 = { do: 'link', from: 'S2', to: 'S3', latency: [60, 60], loss: null } as const;
    const onlyS1HasWrite = [
      { do: 'partition', groups: [['S1']] },
      write,
      30,
      { do: 'heal-all' },
    ] as const;
    const scenes = [...scenesOf(worldsOf(timeOutAfter([slowToS3, ...onlyS1HasWrite])))];
    expect(scenes.flatMap(({ after }) => after.event.facts)).toContainEqual(
      expect.objectContaining({ kind: 'vote-refused', node: 'S1' }),
    );
    expect(leads(scenes.at(-1)!, 'S2')).toBe(true);
    expect(scenes.flatMap(({ moment }) => findLostElection(moment!) ?? [])).toEqual([]);
  });

  it('is true in every event', { tags: 'slow' }, () => {
    const since: Scene[] = [];
    const checker = new ClaimChecker(claimsAbout(since), enHeadlines);
    const losses: { name: string; worlds: readonly World[] }[] = LOSSES.map(([name, start]) => ({
      name,
      worlds: worldsOf(start()),
    }));
    const yielding = Array.from(
      momentsOfMoves(YIELDING_CANDIDATE, { nodes: 5 }),
      ({ world }) => world,
    );
    losses.push({ name: 'lost-later-term', worlds: yielding });
    // In this run, a server's second pre-vote succeeds, but its election has no chance.
    const retried = randomRuns(20_018, 1);
    for (const { name, worlds } of [...losses, ...retried, ...randomRuns(SEED * 10_000, 20)]) {
      const scenes: Scene[] = [];
      for (const scene of scenesOf(worlds)) {
        scenes.push(scene);
        const lost = findLostElection(scene.moment!);
        if (lost === null) continue;
        const start = scenes.findLastIndex(
          ({ after }) =>
            after.events <= lost.event && after.event.facts.some((fact) => isStartOf(lost, fact)),
        );
        since.splice(0, Infinity, ...scenes.slice(start));
        const title = conclusionTitle({ phase: 'decided', outcome: lost });
        checker.check([title, ...lossReasonPhrases(lost)], scene, name);
      }
    }
    expect(checker.unmatched).toEqual([]);
    expect(
      checker.results.filter(({ failures, occurrences }) => failures > 0 || occurrences === 0),
    ).toEqual([]);
  });
});
