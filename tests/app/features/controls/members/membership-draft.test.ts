import { describe, expect, it } from 'vitest';
import {
  startAddServerDraft,
  startDraftedMembershipChange,
  startRemoveServerDraft,
} from '../../../../../src/app/features/controls/members/draft-actions.js';
import { summarizeMembershipDraft } from '../../../../../src/app/features/controls/members/draft-headline.js';
import {
  commandsToCopyClusterData,
  type MembershipDraft,
} from '../../../../../src/app/features/controls/members/draft-plan.js';
import {
  memberSelectionOf,
  toggleSelectedMember,
} from '../../../../../src/app/features/controls/members/member-selection.js';
import { describeVoterSetCount } from '../../../../../src/app/features/controls/members/voter-set-groups.js';
import { createRaftarium, type Raftarium } from '../../../../../src/app/store/store.js';
import type { CapabilityName } from '../../../../../src/core/raft/capabilities.js';
import { displayedConfiguration } from '../../../../../src/teaching/explain/members/displayed-configuration.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';
import { words } from '../../../../support/words.js';

const { draft: text } = words.members;
const worldOf = (raftarium: Raftarium) => raftarium.playhead().moment.world;
const draftOf = (raftarium: Raftarium) => memberSelectionOf(raftarium) as MembershipDraft;
const summaryOf = (raftarium: Raftarium) =>
  summarizeMembershipDraft(
    raftarium.playhead().moment,
    draftOf(raftarium),
    false,
    words.members,
    words.page,
  );
const commandsOnS1 = (raftarium: Raftarium) =>
  [...(worldOf(raftarium).servers[0]?.node.log ?? [])].map(({ command }) => command);

function advance(raftarium: Raftarium, ms: number): void {
  const end = raftarium.playhead().time + ms;
  while (raftarium.playhead().time < end) raftarium.advanceTowards(end);
}

/** Three servers led by S1, with one committed request. */
function ledCluster(...capabilities: readonly CapabilityName[]): Raftarium {
  const raftarium = createRaftarium({ seed: 1, capabilities }, returningVisitorPreferences);
  raftarium.dispatch({ do: 'time-out', node: 'S1' });
  advance(raftarium, 100);
  raftarium.sendClientRequest('SET x = 1');
  advance(raftarium, 100);
  return raftarium;
}

async function finishChange(raftarium: Raftarium) {
  await startDraftedMembershipChange(raftarium, draftOf(raftarium));
  advance(raftarium, 600);
  return displayedConfiguration(worldOf(raftarium));
}

describe('A membership draft', () => {
  it('adds a learner to a cluster that has learners, but cannot change its voters', async () => {
    const raftarium = ledCluster('learners');
    startAddServerDraft(raftarium);
    expect(summaryOf(raftarium).button).toBe(text.start);
    expect((await finishChange(raftarium)).learners).toEqual(['S4']);
    expect(worldOf(raftarium).capabilities).toEqual(['learners']);
  });

  it('hides the highlight of the last event until it ends', () => {
    const raftarium = ledCluster('no-op', 'joint-consensus');
    const highlighted = () => raftarium.store.getState().highlight?.highlightedServers ?? [];
    raftarium.sendClientRequest('SET x = 2');
    expect(highlighted()).toEqual(['S1']);
    startAddServerDraft(raftarium);
    expect(highlighted()).toEqual([]);
    raftarium.setTool(null);
    expect(highlighted()).toEqual(['S1']);
  });

  it('changes nothing when it is cancelled', () => {
    const raftarium = ledCluster('no-op', 'joint-consensus');
    const [run, world] = [raftarium.run(), worldOf(raftarium)];
    startAddServerDraft(raftarium);
    expect(summaryOf(raftarium).title).toBe('S4 will join.');
    raftarium.setTool(null);
    expect(memberSelectionOf(raftarium)).toBeNull();
    expect(raftarium.run()).toBe(run);
    expect(worldOf(raftarium)).toBe(world);
  });

  it('adds two servers to the run and keeps its log', async () => {
    const raftarium = ledCluster('no-op', 'joint-consensus');
    startAddServerDraft(raftarium);
    startAddServerDraft(raftarium);
    expect(summaryOf(raftarium).button).toBe(text.start);
    expect((await finishChange(raftarium)).voters).toEqual([['S1', 'S2', 'S3', 'S4', 'S5']]);
    expect(commandsOnS1(raftarium)).toContain('SET x = 1');
    expect(raftarium.store.getState().tool).toBeNull();
  });

  it('says beforehand that a missing capability starts a new cluster, in which the new server copies the same data', async () => {
    const raftarium = ledCluster();
    startAddServerDraft(raftarium);
    expect(summaryOf(raftarium)).toMatchObject({
      why: `${text.needs(['joint-consensus'])} ${text.getsData}`,
      button: text.restart,
    });
    expect((await finishChange(raftarium)).voters).toEqual([['S1', 'S2', 'S3', 'S4']]);
    expect(commandsOnS1(raftarium)).toContain('SET x = 1');
    expect(worldOf(raftarium).servers[3]?.machine.toRecord()).toMatchObject({ x: '1' });
  });

  it.each([true, false])(
    'lets a server catch up first in a new cluster if catchUp is %s',
    async (catchUp) => {
      const raftarium = ledCluster();
      startAddServerDraft(raftarium);
      await startDraftedMembershipChange(raftarium, { ...draftOf(raftarium), catchUp });
      expect(displayedConfiguration(worldOf(raftarium)).learners).toEqual(catchUp ? ['S4'] : []);
    },
  );

  it('enables only the learners capability when adding a learner', async () => {
    const raftarium = ledCluster();
    startAddServerDraft(raftarium);
    toggleSelectedMember(raftarium, 'S4', true);
    expect(summaryOf(raftarium).title).toBe('S4 will be a learner.');
    expect((await finishChange(raftarium)).learners).toEqual(['S4']);
    expect(worldOf(raftarium).capabilities).toEqual(['learners']);
  });

  it('correctly predicts that a change gets stuck, and shows a count for each voter set', async () => {
    const raftarium = ledCluster('no-op', 'joint-consensus');
    raftarium.dispatch({ do: 'kill', node: 'S3' });
    startRemoveServerDraft(raftarium, 'S2');
    expect(summaryOf(raftarium).why).toBe(text.stuck('S1', ['S3']));
    const { voters } = await finishChange(raftarium);
    expect(
      voters.map((set) =>
        describeVoterSetCount(set, null, raftarium.store.getState(), true, words.members),
      ),
    ).toEqual([
      ['2 of 3 confirmed', 'enough'],
      ['1 of 2 confirmed', 'needs 2'],
    ]);
  });

  it('does not ask for a majority of the old set in a single-server change', async () => {
    const raftarium = ledCluster('no-op', 'single-server');
    startAddServerDraft(raftarium);
    await finishChange(raftarium);
    const state = raftarium.store.getState();
    expect(describeVoterSetCount(['S1', 'S2', 'S3'], null, state, true, words.members)).toEqual([
      'not used',
      'by S1',
    ]);
  });

  it('cannot start without a leader', () => {
    const raftarium = ledCluster('no-op', 'single-server');
    raftarium.dispatch({ do: 'kill', node: 'S1' });
    startRemoveServerDraft(raftarium, 'S1');
    expect(summaryOf(raftarium)).toMatchObject({ why: text.noLeader, button: null });
  });
});

it('A new cluster does not repeat a request that was skipped as a duplicate', () => {
  const raftarium = ledCluster('sessions');
  const add = { do: 'request', to: 'S1', command: 'ADD x 1', client: 'C1', sequence: 1 } as const;
  raftarium.dispatch(add);
  raftarium.dispatch(add);
  advance(raftarium, 200);
  expect(commandsOnS1(raftarium).slice(-2)).toEqual(['ADD x 1', 'ADD x 1']);
  expect(commandsToCopyClusterData(raftarium.playhead().moment)).toEqual(['SET x = 2']);
});

it('Add server keeps a write that is sent while it replays the run', async () => {
  const page = createRaftarium(
    { seed: 1, capabilities: ['no-op', 'joint-consensus'] },
    returningVisitorPreferences,
  );
  page.seekBy(1000);
  startAddServerDraft(page);
  const adding = startDraftedMembershipChange(page, draftOf(page));
  page.sendClientRequest('SET y = 2');
  await adding;
  expect(page.branch().actions.map(({ timed }) => timed.command.do)).toEqual([
    'request',
    'reconfigure',
  ]);
});
