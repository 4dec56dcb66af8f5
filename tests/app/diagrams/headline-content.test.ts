import { describe, expect, it } from 'vitest';
import { reportEpisode } from '../../../src/teaching/episodes/episode.js';
import { choosePlayingSubject } from '../../../src/teaching/headline/playing-subject.js';
import { formatFactTitle } from '../../../src/i18n/format-headlines.js';
import { createFirstMoment, nextMoment, type Moment } from '../../../src/core/history/moment.js';
import { Run } from '../../../src/core/history/run.js';
import { en } from '../../../src/i18n/en/words.js';
import { zh } from '../../../src/i18n/zh/words.js';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';
import type { Fact } from '../../../src/core/simulation/facts.js';
import {
  formatSubject,
  headlineForMoment,
} from '../../../src/app/diagrams/headline/headline-content.js';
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
      expect(everyEventAt(moment).why).toBeTruthy();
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
      why: 'The entry is from S3’s own term, and 2 of 3 servers have confirmed it. S3 answers the client.',
    });
  });

  it.each([
    ['pre-vote', 'pre-vote-started', 'stays-in-term'],
    ['no-op', 'became-leader', 'appends-no-op'],
  ] as const)('with %s, explains %s by mentioning %s', (capability, kind, other) => {
    const agenda = [{ at: 10, command: { do: 'time-out', node: 'S1' } as const }];
    const run = new Run({ seed: 1, nodes: 3, capabilities: [capability], agenda });
    let moment = run.at(0, 0);
    while (!moment.world.event.facts.some((item) => item.kind === kind))
      moment = run.next(0, moment);
    expect(headlineForMoment(moment, en).why).toMatch(factPattern(other));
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

  it('of a playing run reports a split vote with the crash that decides it, if no reply is under way', () => {
    const moves = [
      timeOut('S1'),
      timeOut('S2'),
      byHand('S1 → S3', 'drop'),
      byHand('S2 → S3', 'drop'),
      40,
      crash('S3'),
    ];
    const moment = stageRun(moves).branch(0).tip;
    const subject = choosePlayingSubject(reportEpisode(moment), false);
    expect(formatSubject({ subject, moment }, en).title).toMatch(
      outcomePattern('split-without', { term: 1 }),
    );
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
    const title = formatFactTitle(words.facts, fact);
    expect(headlineForMoment(tip, words).title).toMatch(new RegExp(`^${title}.*S3.*S4`));
  });
});
