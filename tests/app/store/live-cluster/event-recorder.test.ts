import { createElement } from 'react';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { SaveRecordingButton } from '../../../../src/app/features/real-systems/live-cluster/save-recording-button.js';
import { ClusterAttachment } from '../../../../src/app/store/live-cluster/cluster-attachment.js';
import { LiveEventRecorder } from '../../../../src/app/store/live-cluster/event-recorder.js';
import { createRaftarium } from '../../../../src/app/store/store.js';
import type { NodeStepEvent } from '../../../../src/core/server/node-step-event.js';
import { DEFAULT_SETTINGS } from '../../../../src/core/simulation/settings.js';
import { findLeader } from '../../../../src/core/simulation/world.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';
import { renderInPage } from '../../../support/render-in-page.js';
import { SimulatedProcesses } from '../../../support/simulated-processes.js';
import { parseTraceTexts } from '../../../support/traces.js';

afterEach(() => vi.useRealTimers());

/** The steps of three servers that elect a leader and then commit some writes. */
function stepsWithWrites(writes: number): readonly NodeStepEvent[] {
  const processes = new SimulatedProcesses({ seed: 1 });
  processes.advanceUntil((world) => findLeader(world) !== null);
  for (let n = 1; n <= writes; n++)
    processes.apply({ do: 'request', to: 'leader', command: `SET x = 值${n}` }).advanceBy(100);
  return processes.arrivals.flatMap(({ heard }) => (heard.kind === 'step' ? heard.step : []));
}

/** Records one step per second, from 10:00:00 on. */
function record(steps: readonly NodeStepEvent[], maxBytes?: number): LiveEventRecorder {
  vi.useFakeTimers();
  const recorder = new LiveEventRecorder(maxBytes);
  for (const [i, step] of steps.entries()) {
    vi.setSystemTime(new Date(2030, 0, 2, 10, 0, i));
    recorder.add(step);
  }
  return recorder;
}

const eventsIn = (text: string): readonly NodeStepEvent[] =>
  Array.from(text.matchAll(/^data: (.*)$/gm), ([, json = '']) => JSON.parse(json) as NodeStepEvent);

const namesOf = (steps: readonly NodeStepEvent[]) => steps.map(({ node, seq }) => `${node} ${seq}`);

function renderButton(recording: LiveEventRecorder): string {
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  const attachment = new ClusterAttachment(page, [], DEFAULT_SETTINGS);
  page.store.setState({ liveSource: Object.assign(attachment, { recording }) });
  return renderInPage(page, createElement(SaveRecordingButton)).replaceAll(/\s/g, ' ');
}

describe('A saved run', () => {
  it('has every step in order while it is within the limit', async () => {
    const steps = stepsWithWrites(2);
    const recorder = record(steps, 100_000);
    const text = await recorder.toFile().text();
    expect(namesOf(eventsIn(text))).toEqual(namesOf(steps));
    expect(text + renderButton(recorder)).not.toContain('too long');
  });

  it('has all steps of a lecture of three hours', { tags: 'slow' }, async () => {
    // Three idle servers with the default timers take five steps for each of ten heartbeats per second.
    const [rounds, round] = [3 * 3600 * 10, stepsWithWrites(1).slice(-5)];
    const recorder = new LiveEventRecorder();
    for (let i = 0; i < rounds; i++) for (const step of round) recorder.add(step);
    expect(recorder.dropped).toBeNull();
    expect(recorder.toFile().size).toBe(rounds * record(round).toFile().size);
  });

  it('never exceeds the limit, and uses most of it', () => {
    const recorder = new LiveEventRecorder(40_000);
    const sizes = stepsWithWrites(10).map((step) => (recorder.add(step), recorder.toFile().size));
    expect(Math.max(...sizes)).toBeLessThanOrEqual(40_000);
    expect(sizes.at(-1)).toBeGreaterThan(36_000);
  });

  it('keeps the latest steps past the limit, and both the file and the page say which are missing', async () => {
    const steps = stepsWithWrites(10);
    const recorder = record(steps, 40_000);
    const text = await recorder.toFile().text();
    const kept = eventsIn(text).filter(({ input }) => input.kind !== 'snapshot');
    const missing = steps.length - kept.length;
    expect(namesOf(kept)).toEqual(namesOf(steps.slice(missing)));
    const until = new Date(2030, 0, 2, 10, 0, missing - 1);
    expect(text.split('\n')[0]).toBe(
      `: The run was too long for one file. Its first ${missing} events are missing, up to ${until.toISOString()}.`,
    );
    expect(renderButton(recorder)).toContain(
      `omits the first ${missing} events, which the page received up to Jan 2, 2030, ${until.toTimeString().slice(0, 8)} AM.`,
    );
  });

  it('is readable and has the whole logs, wherever it is cut', { tags: 'slow' }, async () => {
    const steps = stepsWithWrites(10);
    for (let maxBytes = 10_000; maxBytes < 70_000; maxBytes += 700) {
      const trace = parseTraceTexts(await record(steps, maxBytes).toFile().text());
      expect([trace.unread, trace.unused]).toEqual([[], []]);
      const log = trace.recordings[0]?.steps.at(-1)?.state.log;
      expect([log?.at(1).command, log?.length]).toEqual(['SET x = 值1', 10]);
    }
  });
});
