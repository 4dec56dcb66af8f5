import { expect, it } from 'vitest';
import { electionTimerText } from '../../../../../src/app/features/panels/inspect/election-timer-text.js';
import { NO_VALUE, UNKNOWN_VALUE } from '../../../../../src/teaching/explain/variable-table.js';
import { crash, playWithLeader, setTimer } from '../../../../support/short-runs.js';

function timerRow(viewer?: string): readonly string[] {
  const { world } = playWithLeader([setTimer('S2', 160), crash('S3')]);
  return world.servers.map(({ id }) => electionTimerText(world, id, world.time + 0.7, viewer));
}

it('shows the time that was set, and none for a leader or a crashed server', () => {
  expect(timerRow()).toEqual([NO_VALUE, '160', NO_VALUE]);
});

it('hides the other timers in the view of one server', () => {
  expect(timerRow('S2')).toEqual([UNKNOWN_VALUE, '160', UNKNOWN_VALUE]);
});
