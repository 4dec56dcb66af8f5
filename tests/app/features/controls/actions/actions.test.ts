import { describe, expect, it } from 'vitest';
import {
  crashLeaderAction,
  healAction,
  lastCrashedServer,
  partitionAction,
  suggestedAction,
} from '../../../../../src/app/features/controls/actions/action-bar-actions.js';
import { placeMenuBeside } from '../../../../../src/app/features/controls/actions/menu-placement.js';
import {
  makeLeaderAction,
  serverFaultActions,
} from '../../../../../src/app/features/controls/actions/selection-actions.js';
import { createInitialState } from '../../../../../src/app/store/state/initial-state.js';
import type { Moment } from '../../../../../src/core/history/moment.js';
import { momentAfterCommand } from '../../../../../src/core/history/moment.js';
import { Run } from '../../../../../src/core/history/run.js';
import type { SimulationCommand } from '../../../../../src/core/simulation/command.js';
import { findLeader } from '../../../../../src/core/simulation/world.js';

const run = new Run({ seed: 1, nodes: 5, capabilities: ['transfer'] });
let elected = run.at(0, 0);
while (findLeader(elected.world) === null) elected = run.next(0, elected);
const leader = findLeader(elected.world)?.id ?? '';

const after = (commands: readonly SimulationCommand[], start = elected): Moment =>
  commands.reduce((at, command) => momentAfterCommand(at, { at: at.world.time, command }), start);

const crash = (node: string): SimulationCommand => ({ do: 'kill', node });

describe('The fixed actions', () => {
  it('crash the current leader, and say so if there is none', () => {
    expect(crashLeaderAction(elected)).toEqual({ name: 'crashLeader', command: crash(leader) });
    expect(crashLeaderAction(after([crash(leader)])).impossible).toBe('noLeader');
  });

  it('restart the server that crashed last', () => {
    const crashes = [crash('S2'), crash('S5'), crash('S3')];
    expect(lastCrashedServer(elected)).toBeNull();
    expect(lastCrashedServer(after(crashes))).toBe('S3');
    expect(lastCrashedServer(after([...crashes, { do: 'restart', node: 'S3' }]))).toBe('S5');
    expect(lastCrashedServer(after([...crashes, { do: 'wipe', node: 'S4' }]))).toBe('S4');
  });

  it('enable Heal only while a link is cut, and keep Partition', () => {
    const cut = after([{ do: 'cut', from: 'S1', to: 'S2' }]);
    expect(healAction(elected).impossible).toBe('noCuts');
    expect(healAction(cut).impossible).toBeUndefined();
    expect(partitionAction(cut)).toEqual(partitionAction(elected));
  });

  it('suggest a next step only in free play', () => {
    const state = createInitialState(run, undefined as never);
    const moment = after([crash(leader)]);
    expect(suggestedAction({ ...state, moment: elected })).toBeNull();
    expect(suggestedAction({ ...state, moment })).toBe('restart');
    expect(suggestedAction({ ...state, moment, tool: { name: 'by-hand' } })).toBeNull();
  });
});

describe('The actions of a server', () => {
  const start = after([crash('S1'), { do: 'freeze', node: 'S2' }]);

  it('are refused by the simulation exactly if they are marked as impossible', () => {
    for (const server of start.world.servers) {
      for (const { command, impossible } of serverFaultActions(start.world, server)) {
        const { facts } = after([command], start).world.event;
        const isRefused = facts.some(({ kind }) => kind === 'command-refused');
        expect([command, isRefused]).toEqual([command, impossible !== undefined]);
      }
    }
  });

  it('include Make leader, except for the leader', () => {
    const possible = elected.world.servers.filter(
      (server) => makeLeaderAction(elected.world, server).impossible === undefined,
    );
    expect(possible).toEqual(elected.world.servers.filter(({ id }) => id !== leader));
  });

  it('keep their positions in every state', () => {
    const counts = start.world.servers.map(
      (server) => serverFaultActions(start.world, server).length,
    );
    expect(new Set(counts).size).toBe(1);
  });
});

describe('A menu beside an element', () => {
  const viewport = { x: 0, y: 0, width: 700, height: 500 };
  const size = { width: 200, height: 150 };
  const place = (x: number, y: number, obstacles: readonly (typeof viewport)[] = []) =>
    placeMenuBeside({ x, y, width: 80, height: 80 }, size, {
      region: viewport,
      viewport,
      obstacles,
      keptFree: [],
    });

  it('opens above it, or below if there is no room', () => {
    expect(place(300, 300).y + size.height).toBeLessThan(300);
    expect(place(300, 20).y).toBeGreaterThan(100);
  });

  it('leaves its neighbours visible', () => {
    expect(place(300, 200, [{ x: 300, y: 60, width: 80, height: 80 }]).y).toBeGreaterThan(140);
  });
});
