import { describe, expect, it } from 'vitest';
import { choosePlayingSubject } from '../../../src/teaching/headline/playing-subject.js';
import {
  formatSubject,
  headlineForMoment,
} from '../../../src/app/diagrams/headline/headline-content.js';
import { reportEpisode } from '../../../src/teaching/episodes/episode.js';
import { isTriggerFact } from '../../../src/core/history/fact-priority.js';
import {
  isAtDuplicatedMessage,
  momentFromNextWorld,
  firstMomentOfWorld,
  type Moment,
} from '../../../src/core/history/moment.js';
import type { RunSource } from '../../../src/core/history/run-source.js';
import { applyCommand } from '../../../src/core/simulation/apply-command.js';
import { arrivalTimeOf } from '../../../src/core/simulation/exchange.js';
import { findLeader, type World } from '../../../src/core/simulation/world.js';
import { verdictsOf } from '../../../src/i18n/describe/verdicts.js';
import { en } from '../../../src/i18n/en/words.js';
import { discussedExchangesOf } from '../../../src/teaching/replication/discussed-exchange.js';
import { annotateEvent } from '../../../src/teaching/annotations/annotate-event.js';
import { highlightOfEvents } from '../../../src/teaching/annotations/highlight.js';
import { buildEventCausalChain } from '../../../src/teaching/explain/causes/causal-chain.js';
import { predictionQuestionFor } from '../../../src/teaching/explain/predictions/prediction-question.js';
import { mainEventsOf } from '../../../src/teaching/story/main-events.js';
import { SEED } from '../../support/seed.js';
import { applyUserCommand, firstLeaderMoment } from '../../support/moments.js';
import { factPattern } from '../../support/words.js';
import { randomRuns } from '../../truth/runs.js';

/** Returns the same event with its message delivered by hand, or the event itself if no message arrived in it. */
function deliveredByHand(before: World, after: World): World {
  const { event, time: at } = after;
  if (event.kind !== 'message') return after;
  const { exchange } = event;
  if (exchange.lost !== null || arrivalTimeOf(exchange) !== at) return after;
  const command = { do: 'deliver', exchange: exchange.id } as const;
  // Keep the state's objects, because the next world is compared with them by identity.
  return { ...after, event: applyCommand(before, { at, command }, 'you').event };
}

function momentsOf([first, ...rest]: readonly World[]): readonly Moment[] {
  const moments = [firstMomentOfWorld(first!)];
  for (const world of rest) moments.push(momentFromNextWorld(moments.at(-1)!, world));
  return moments;
}

function runOf(moments: readonly Moment[]): RunSource {
  const branch = {
    id: 0,
    name: null,
    parent: null,
    fork: 0,
    forkAt: 0,
    actions: [],
    tip: moments.at(-1)!,
  };
  return {
    branches: [branch],
    branch: () => branch,
    at: (_, events) => moments[events]!,
    atTime: (_, time) => moments.findLast(({ world }) => world.time <= time)!,
    nextAt: (_, { world }) => moments[world.events + 1]?.world.time ?? Infinity,
    next: (_, moment) => moments[moment.world.events + 1] ?? moment,
  };
}

/** Everything that the page says and draws about an event when the user steps to it. */
function explanationOf(moments: readonly Moment[], event: number): object {
  const [{ world: before }, moment] = [moments[event - 1]!, moments[event]!];
  const annotated = annotateEvent(before, moment);
  const { facts } = moment.world.event;
  const highlight = annotated && highlightOfEvents(annotated);
  return {
    headline: headlineForMoment(moment, en, facts),
    playing: formatSubject(
      { subject: choosePlayingSubject(reportEpisode(moment), false), moment },
      en,
    ),
    deviation: moment.deviations.current,
    isDuplicated: isAtDuplicatedMessage(moment),
    fact: annotated?.fact,
    annotations: annotated?.annotations,
    servers: highlight?.highlightedServers,
    messages: discussedExchangesOf(before, moment.world).map(({ id, phase }) => [id, phase]),
    verdicts: highlight && verdictsOf(highlight).map(({ node, phrase }) => ({ node, phrase })),
    why: buildEventCausalChain(runOf(moments), 0, event),
    question: predictionQuestionFor(before, moment.world),
  };
}

describe('A delivery by hand', { tags: 'slow' }, () => {
  it.each(Array.from({ length: 40 }, (_, i) => SEED * 10_000 + i))(
    'is explained like the same arrival in a step, in random run %i',
    (seed) => {
      const worlds = [...new Set([...randomRuns(seed, 1, 200)][0]!.worlds)];
      const onTime = momentsOf(worlds);
      // A delivery by hand makes earlier events older (`ageOf`). Here the clock runs too, so that would count twice.
      const byHand = momentsOf(
        worlds.map((world, i) => deliveredByHand(worlds[i - 1] ?? world, world)),
      ).map((moment, i) => ({ ...moment, deliveries: onTime[i]!.deliveries }));
      for (const [event, { world }] of byHand.entries()) {
        // A message without any effect has no explanation in a step.
        if (event === 0 || world.event.facts.every(isTriggerFact)) continue;
        expect(explanationOf(byHand, event), `event ${event}`).toEqual(
          explanationOf(onTime, event),
        );
      }
      const [story, expected] = [byHand, onTime].map(
        (moments) => mainEventsOf(moments.at(-1)!.feed).items,
      );
      expect(story).toEqual(expected);
    },
  );
});

describe('A forced heartbeat', () => {
  it('says what it carries, and why', () => {
    const asked = applyUserCommand(firstLeaderMoment(), {
      do: 'request',
      to: 'leader',
      command: 'SET x = 1',
    });
    const node = findLeader(asked.world)!.id;
    const { title, why } = headlineForMoment(applyUserCommand(asked, { do: 'beat', node }), en);
    expect(title).toMatch(factPattern('heartbeats-with-range', { node }));
    expect(why).toMatch(factPattern('resends-until-confirmed'));
  });
});
