import type { RaftariumPage } from './raftarium-page.js';

/** Gives S1 of five servers ten entries that conflict with those of the leader S3, and then reconnects it. */
export async function stageLogRepair({ page }: RaftariumPage): Promise<void> {
  await page.evaluate(`(async () => {
    const play = (command, ms) => (raftarium.dispatch(command), raftarium.advance(ms));
    const write = async (to, count, ms) => {
      for (let i = 1; i <= count; i++) await play({ do: 'request', to, command: 'SET x = ' + i }, ms);
    };
    await play({ do: 'cluster', nodes: 5, preset: 'figure-2' }, 0);
    await play({ do: 'time-out', node: 'S1' }, 100);
    await write('S1', 2, 120);
    await play({ do: 'isolate', node: 'S1' }, 0);
    await write('S1', 10, 1);
    await play({ do: 'time-out', node: 'S2' }, 100);
    await write('S2', 8, 60);
    await play({ do: 'time-out', node: 'S3' }, 1200);
    await play({ do: 'heal-all' }, 0);
  })()`);
}
