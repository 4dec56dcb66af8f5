import { describe, expect, it } from 'vitest';
import { describeSelectionChange } from '../../../../src/app/diagrams/stage/selection-announcement.js';
import {
  describeServer,
  discContentOf,
  type DiscContent,
} from '../../../../src/app/diagrams/stage/server-description.js';
import type { AppState } from '../../../../src/app/store/state/app-state.js';
import { createRaftarium } from '../../../../src/app/store/store.js';
import { enAnnouncements } from '../../../../src/i18n/en/screen-reader-announcements.js';
import { en } from '../../../../src/i18n/en/words.js';
import type { PagePart } from '../../../../src/teaching/scenarios/hidden-page-parts.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';
import { crash, cutOneWay, playWithLeader, write, type Move } from '../../../support/short-runs.js';
import { stateInLesson } from '../../lesson-state.js';

describe('A screen reader hears what a disc shows', () => {
  const NOTHING: DiscContent = { hasRole: false, hasCrown: false, hasTerm: false, write: '' };

  it.each<[Partial<DiscContent>, string[]]>([
    [{}, ['S1', 'S2', 'S3, Down', 'S4']],
    [{ hasCrown: true }, ['S1, Leader', 'S2', 'S3, Down', 'S4']],
    [{ hasTerm: true }, ['S1, term 1', 'S2, term 1', 'S3, Down, term 1', 'S4, term 1']],
    [
      { hasRole: true },
      ['S1, Leader, note', 'S2, Follower, note', 'S3, Down, note', 'S4, Follower, frozen'],
    ],
  ])('of a leader, a follower, a crashed and a frozen server, with %j', (content, expected) => {
    const { world } = playWithLeader([crash('S3'), { do: 'freeze', node: 'S4' }], { nodes: 4 });
    expect(
      world.servers.map((one) => describeServer(one, { ...NOTHING, ...content }, en, 'note')),
    ).toEqual(expected);
  });
});

describe('The announcement of a selected', () => {
  type Selection = AppState['selection'];
  function announce(moves: Move[], selection: Selection, before: Selection = null) {
    const { store } = createRaftarium({ seed: 1 }, returningVisitorPreferences);
    const state = { ...store.getState(), moment: playWithLeader(moves) };
    return describeSelectionChange(
      { ...state, selection },
      { ...state, selection: before },
      { ...en, aloud: enAnnouncements },
    );
  }

  it.each([
    ['S1', 'S2', true],
    ['S2', 'S1', true],
    ['S1', 'S3', false],
  ])('link between S1 and S2 says after a cut from %s to %s: cut is %s', (from, to, isCut) => {
    expect(announce([cutOneWay(from, to)], { kind: 'link', from: 'S1', to: 'S2' })).toBe(
      enAnnouncements.link('S1', 'S2', isCut),
    );
  });

  it('message is made for another message, but not again for the same one', () => {
    const [toS2, toS3] = playWithLeader([write(1)])
      .world.exchanges.filter(({ from }) => from === 'S1')
      .map((exchange) => ({ kind: 'message', exchange, hasEnded: false }) as const);
    expect(announce([write(1)], toS3!, toS2)).toContain('S3');
    expect(announce([write(1)], { ...toS3! }, toS3)).toBeNull();
  });
});

it.each<[PagePart, string]>([
  ['servers', 'S1, x=1'],
  ['elections', 'S1, Leader, x=1'],
  ['terms', 'S1, Leader, term 1, x=1'],
  ['log', 'S1, Leader, term 1'],
])('In a lesson that shows the page up to %s, the leader’s disc is "%s"', (shows, text) => {
  const moment = playWithLeader([write(1), 25]);
  const leader = moment.world.servers[0]!;
  const content = discContentOf(leader, stateInLesson([{ shows }], { moment }));
  expect(describeServer(leader, content, en)).toBe(text);
});

it('A screen reader hears the question mark of a write as words', () => {
  const leader = playWithLeader([]).world.servers[0]!;
  const content = { hasRole: false, hasCrown: false, hasTerm: false, write: 'x=1?' };
  expect(describeServer(leader, content, en)).toBe('S1, x=1 with a question mark');
});
