import { describe, expect, it } from 'vitest';
import { createFirstMoment, nextMoment, type Moment } from '../../../src/core/history/moment.js';
import { Run } from '../../../src/core/history/run.js';
import { en } from '../../../src/i18n/en/words.js';
import { formatFactHeadline } from '../../../src/i18n/format-headlines.js';
import { zh } from '../../../src/i18n/zh/words.js';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';
import type { Fact } from '../../../src/core/simulation/facts.js';
import { headlineForMoment } from '../../../src/app/diagrams/headline/headline-content.js';
import { isSignificantEvent } from '../../../src/app/store/playback/step-events.js';
import { isInFlight } from '../../../src/core/simulation/exchange.js';
import { applyUserCommand, firstLeaderMoment, playFor, playUntil } from '../../support/moments.js';
import { crash, timeOut } from '../../support/short-runs.js';
import { byHand, stageRun } from '../../support/staged-run.js';
import { factPattern, outcomePattern } from '../../support/words.js';

/** The headline for users who step through every event. */
const everyEventAt = (moment: Moment) => headlineForMoment(moment, en, moment.world.event.facts);

const step = (from: Moment) =>
  playUntil(nextMoment(from), (moment) => isSignificantEvent(moment.world, moment));

describe('The headline', () => {
  it('has a reason at every event of an election and its heartbeats', { tags: 'slow' }, () => {
    const run = new Run({ seed: 1, nodes: 3 });
    let moment = run.at(0, 0);
    for (let event = 0; event < 200; event++) {
      expect(everyEventAt(moment)).not.toMatchObject({ why: '' });
      moment = run.next(0, moment);
    }
  });

  it('gives the reason for a commit before the reply to the client', () => {
    const request = { do: 'request', to: 'leader', command: 'SET x = 1' } as const;
    const run = new Run({ seed: 1, nodes: 3, agenda: [{ at: 500, command: request }] });
    let moment = run.at(0, 0);
    while (!moment.world.event.facts.some(({ kind }) => kind === 'client-answered'))
      moment = run.next(0, moment);
    expect(everyEventAt(moment)).toMatchObject({
      title: 'S3 commits entry 1.',
      why: `After S1’s reply, S3 counts 2 of 3 servers that have entry 1. ${en.facts.texts['commit-rule']} S3 replies to the client with the value 1.`,
    });
  });

  it.each([
    ['pre-vote', 'pre-vote-started', 'timer-expired'],
    ['no-op', 'became-leader', 'clause-appends-no-op'],
  ] as const)('with %s, explains %s by mentioning %s', (capability, kind, other) => {
    const agenda = [{ at: 10, command: { do: 'time-out', node: 'S1' } as const }];
    const run = new Run({ seed: 1, nodes: 3, capabilities: [capability], agenda });
    let moment = run.at(0, 0);
    while (!moment.world.event.facts.some((item) => item.kind === kind))
      moment = run.next(0, moment);
    const { title, why } = headlineForMoment(moment, en);
    expect(`${title} ${why}`).toMatch(factPattern(other));
  });

  it('stays on topic when it explains a delayed message or a refused request', () => {
    const cut = applyUserCommand(firstLeaderMoment(), { do: 'partition', groups: [['S1']] });
    const exchange = cut.world.exchanges.find(isInFlight)?.id ?? 0;
    const delayed = applyUserCommand(cut, { do: 'delay', exchange, by: 50 });
    expect(headlineForMoment(delayed, en).why).toMatch(factPattern('may-delay'));
    const request = { do: 'request', to: 'S1', command: 'SET x = 1' } as const;
    const refused = applyUserCommand(playFor(cut, 600), request);
    expect(headlineForMoment(refused, en).why).toMatch(
      factPattern('cannot-forward', { node: 'S1' }),
    );
  });

  it('follows a duplicated message to its arrival and its reply, step by step', () => {
    const agenda = [
      { at: 260, command: { do: 'request', to: 'leader', command: 'SET x = 1' } },
      { at: 270, command: { do: 'duplicate', exchange: 6 } },
    ] as const;
    const arrival = step(playFor(createFirstMoment({ seed: 1, agenda }), 290));
    const reply = step(arrival);
    expect(headlineForMoment(arrival, en).title).toMatch(factPattern('keeps-log'));
    expect(headlineForMoment(reply, en).title).toMatch(factPattern('hears-nothing-new'));
    expect(reply.feed.slice(reply.feed.length - 1).map(({ at }) => at)).toEqual([294, 318]);
  });

  it('reports a split vote with the crash that decides it, if no reply is under way', () => {
    const moves = [
      timeOut('S1'),
      timeOut('S2'),
      byHand('S1 → S3', 'drop'),
      byHand('S2 → S3', 'drop'),
      40,
      crash('S3'),
    ];
    const moment = stageRun(moves).branch(0).tip;
    expect(headlineForMoment(moment, en).why).toMatch(outcomePattern('split-without', { term: 1 }));
  });

  it.each([
    ['English', en],
    ['Chinese', zh],
  ])('names all nodes that one event affected in the same way, in %s', (_, words) => {
    const run = new Run({ seed: 1, nodes: 5 });
    const commands: readonly SimulationCommand[] = [
      { do: 'kill', node: 'S1' },
      { do: 'kill', node: 'S3' },
      { do: 'kill', node: 'S4' },
      { do: 'weather', strength: 0 },
    ];
    let { tip } = run.branch(0);
    for (const command of commands) ({ tip } = run.addAction(0, tip, { at: 10, command }));
    const fact = tip.world.event.facts.find(({ kind }) => kind === 'restarted') as Fact;
    const { title } = formatFactHeadline(words.facts, fact);
    const headline = headlineForMoment(tip, words);
    expect(headline.title).toBe(
      words.headline.several(title, words.facts.grammar.list(['S3', 'S4'])),
    );
  });
});
