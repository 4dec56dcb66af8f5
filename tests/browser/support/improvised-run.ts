import { randomLcg, range } from 'd3';
import { RUN_FILE_DEFAULTS } from '../../../src/core/history/run-validators.js';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';
import { findLeader, type World } from '../../../src/core/simulation/world.js';
import { encodeRunLink } from '../../../src/formats/run-link.js';
import { TestRun } from '../../support/test-run.js';

const ROUNDS = 4;

/** Plays a cluster as a lecturer might. Each round has a write, a crash or a partition, more writes and a repair. */
export function improviseRun(seed: number, nodes: number = 5): TestRun {
  const random = randomLcg(seed);
  const run = new TestRun({ seed, nodes }).untilLeader();
  let writes = 0;
  const wait = (ms: number) => run.pass(Math.round(ms * (1 + random())));
  function write(): void {
    wait(60);
    if (findLeader(run.world) !== null)
      run.do({ do: 'request', to: 'leader', command: `SET x = ${++writes}` });
  }
  for (const _ of range(ROUNDS)) {
    write();
    wait(80).untilLeader();
    const [fault, repair] = chooseFault(run.world, random);
    run.do(fault);
    write();
    wait(300);
    write();
    wait(100).do(repair);
    wait(200);
  }
  return run;
}

function chooseFault(
  world: World,
  random: () => number,
): readonly [fault: SimulationCommand, repair: SimulationCommand] {
  const anyServer = () => world.servers[Math.floor(random() * world.servers.length)]!.id;
  const node = random() < 0.6 ? findLeader(world)!.id : anyServer();
  return random() < 0.5
    ? [
        { do: 'kill', node },
        { do: 'restart', node },
      ]
    : [{ do: 'partition', groups: [[...new Set([node, anyServer()])]] }, { do: 'heal-all' }];
}

/** Returns the `#run=…` of a link that opens the run at its start. */
export async function hashOfRun({ document }: TestRun): Promise<string> {
  return `#run=${await encodeRunLink({ ...document, view: RUN_FILE_DEFAULTS.view })}`;
}
