/* Finds a real headline for each reason, by playing runs and trying every way in which the page can explain an event. */
import { formatSubject } from '../../src/app/diagrams/headline/headline-content.js';
import { violationHeadline } from '../../src/app/features/panels/violations/violation-notice.js';
import { formatFactHeadline } from '../../src/app/ui/fact-headline.js';
import {
  type Moment,
  firstMomentOfWorld,
  momentFromNextWorld,
} from '../../src/core/history/moment.js';
import type { Fact } from '../../src/core/simulation/facts.js';
import type { World } from '../../src/core/simulation/world.js';
import type { Words } from '../../src/i18n/en/words.js';
import type { Headline } from '../../src/i18n/phrases.js';
import { annotateEvent } from '../../src/teaching/annotations/annotate-event.js';
import type { RunEvent } from '../../src/teaching/annotations/annotation-types.js';
import { reportEpisode } from '../../src/teaching/episodes/episode.js';
import { findComingReset } from '../../src/teaching/episodes/timer-result.js';
import {
  chooseFactReason,
  chooseReason,
  firstReason,
} from '../../src/teaching/headline/choose-reason.js';
import { brokenRuleReason } from '../../src/teaching/headline/subject-reasons.js';
import { choosePlayingSubject } from '../../src/teaching/headline/playing-subject.js';
import { listTimerReasons } from '../../src/teaching/headline/reasons/cause-reasons.js';
import { listApplyingReasons } from '../../src/teaching/headline/reasons/applying-reasons.js';
import { chooseEventSubject, chooseStepSubject } from '../../src/teaching/headline/step-subject.js';
import type { SubjectAtMoment } from '../../src/teaching/headline/subject.js';
import { summarizeSpan } from '../../src/teaching/spans/summarize-span.js';
import { momentsOfMoves, playMoves, playWithLeader } from '../support/short-runs.js';
import { EARLIER_LOG_RUNS } from '../truth/rare-runs.js';
import { knownRuns, scriptedWorlds } from '../truth/runs.js';
import { EXAMPLE_FACTS, EXAMPLE_RUNS } from './example-runs.js';
import type { RunPoint } from '../../src/core/history/run-point.js';
import { choosePageReason } from '../../src/teaching/headline/choose-page-reason.js';

export interface HeadlineExample {
  /** The run, and where the page shows the headline. */
  readonly source: string;
  readonly headlineIn: (words: Words) => Headline;
}

export type Examples = Map<string, HeadlineExample>;

/** True if an event's message was already in flight before the first event of a round. */
const continues = ([first]: readonly RunEvent[], { after: { event } }: RunEvent): boolean =>
  event.kind === 'message' &&
  first?.after.event.kind === 'message' &&
  first.before.exchanges.some(
    ({ id, phase }) => id === event.exchange.id && phase === event.exchange.phase,
  );

/** Adds the reasons that occur in a run for the first time. A headline replaces the example of a single fact. */
function collectExamples(examples: Examples, name: string, moments: Iterable<Moment>): void {
  function add(
    place: string,
    chosen: SubjectAtMoment,
    reason = chooseReason(chosen.subject, chosen.moment),
  ) {
    if (reason === null || examples.get(reason.kind)?.source.endsWith('Why?') === false) return;
    examples.set(reason.kind, {
      source: `${name}, ${place}`,
      headlineIn: (words) => formatSubject(chosen, words, true, reason),
    });
  }

  let round: RunEvent[] = [];
  let before: Moment | null = null;
  let lastCommand: RunPoint = { at: 0 };
  for (const moment of moments) {
    const { time, events } = moment.world;
    if (moment.world.event.kind === 'command') lastCommand = { at: time, events };
    const event = before && annotateEvent(before.world, moment);
    const isNews = moment.feed.length > (before?.feed.length ?? -1);
    before = moment;
    if (isNews) {
      const report = reportEpisode(moment);
      add('playing', { subject: choosePlayingSubject(report, false), moment });
      add('paused', { subject: chooseEventSubject(moment, []), moment });
    }
    if (event === null) continue;
    if (!continues(round, event)) {
      if (round.length > 1) add('a step', chooseStepSubject(summarizeSpan(round)));
      round = [];
    }
    round.push(event);
    const step = chooseStepSubject(summarizeSpan([event]));
    add('one event', step);
    const own = chooseReason(step.subject, moment)?.kind;
    add('with Values', step, firstReason(listApplyingReasons([event], own, moment.world), moment));
    add('a page', step, choosePageReason(step.subject, moment));
    if (isNews) {
      const subject = chooseEventSubject(moment, []);
      add('a page', { subject, moment }, choosePageReason(subject, moment, lastCommand));
    }
    for (const fact of moment.world.event.facts) addFact(examples, `${name}, Why?`, fact, moment);
    if (step.subject.kind === 'violation')
      add('later', step, brokenRuleReason(step.subject.violation));
    if (event.fact.kind === 'timer-set')
      add('a warning', step, firstReason(listTimerReasons(findComingReset(moment.world)), moment));
  }
}

function* momentsOf(worlds: Iterable<World>): Generator<Moment> {
  let moment: Moment | null = null;
  for (const world of worlds)
    yield (moment =
      moment === null ? firstMomentOfWorld(world) : momentFromNextWorld(moment, world));
}

function addFact(examples: Examples, source: string, fact: Fact, moment: Moment): void {
  const reason = chooseFactReason(fact, moment);
  if (reason !== null && !examples.has(reason.kind))
    examples.set(reason.kind, {
      source,
      headlineIn: ({ facts }) => formatFactHeadline(facts, fact, moment),
    });
}

/** Returns a moment of a live cluster, in which the page cannot reach some servers. */
function withoutSight(...ids: readonly string[]): Moment {
  const moment = playWithLeader([]);
  const servers = moment.world.servers.map((one) =>
    ids.includes(one.id) ? { ...one, status: 'unreachable' as const } : one,
  );
  return { ...moment, isObserved: true, world: { ...moment.world, servers } };
}

export function findAllExamples(): Examples {
  const examples: Examples = new Map();
  // The scenarios are the plainest runs, so they come first.
  const runs = [...knownRuns()].toSorted(
    (a, b) => Number(b.name.startsWith('scenario')) - Number(a.name.startsWith('scenario')),
  );
  for (const { name, worlds } of runs) collectExamples(examples, name, momentsOf(worlds));
  for (const [name, origin] of Object.entries(EARLIER_LOG_RUNS))
    collectExamples(examples, name, momentsOf(scriptedWorlds(origin, 300)));
  for (const [name, [moves, origin]] of Object.entries(EXAMPLE_RUNS))
    collectExamples(examples, name, momentsOfMoves(moves, origin));
  for (const unseen of [['S1'], ['S2', 'S3']])
    collectExamples(examples, 'real servers', [withoutSight(...unseen)]);
  const moment = playMoves([]);
  for (const fact of EXAMPLE_FACTS) addFact(examples, 'a single fact', fact, moment);
  const violation = {
    property: 'leader-append-only',
    at: 0,
    event: 0,
    nodes: ['S1'],
    term: 2,
    index: 3,
  } as const;
  examples.set('rule-leader-append-only', {
    source: 'a single violation',
    headlineIn: ({ facts }) => violationHeadline(facts, violation),
  });
  return examples;
}
