import { expect, it } from 'vitest';
import { EDITABLE_LINES, type LineEdits } from '../../../src/core/edits/editable-lines.js';
import { CAPABILITY_NAMES, withRequiredCapabilities } from '../../../src/core/raft/capabilities.js';
import { applyUserCommand } from '../../../src/core/simulation/apply-command.js';
import { advanceWorldOneEvent } from '../../../src/core/simulation/advance-world.js';
import { listNextEventChoices } from '../../../src/core/simulation/next-event-choices.js';
import { createWorld, type World } from '../../../src/core/simulation/world.js';
import { originOfLogs } from '../../support/staged-run.js';
import { createRandom } from '../../truth/runs.js';

/** Every line in another form with the same meaning, so that the interpreter runs instead of the built-in rule. */
const EQUIVALENT_EDITS: LineEdits = Object.fromEntries(
  Object.entries(EDITABLE_LINES).map(([name, { type, text }]) => [
    name,
    type === 'boolean' ? `not (not (${text}))` : `(${text})`,
  ]),
);

/** Plays a random run that starts with different logs, and returns the servers after each event. */
function statesOf(seed: number, isByHand: boolean, edits: LineEdits): string[] {
  const { chance, pick } = createRandom(seed);
  const names = ['fast-backup', CAPABILITY_NAMES[seed % CAPABILITY_NAMES.length]!] as const;
  const capabilities = withRequiredCapabilities(names);
  let world = createWorld({ seed, capabilities, edits, ...originOfLogs('1,1,2,2/1/1,1,1') });
  function act({ time: at, servers }: World): World {
    const { id: node, status, node: state } = pick(servers);
    const { messages } = listNextEventChoices(world);
    const run = (command: object) => applyUserCommand(world, { at, command: command as never });
    if (status === 'down') return run({ do: 'restart', node });
    if (chance(0.02)) return run({ do: 'kill', node });
    if (chance(0.05)) return run({ do: 'request', to: node, command: `SET x = ${world.events}` });
    if (!isByHand) return advanceWorldOneEvent(world);
    if (state.leadership !== null && chance(0.5)) return run({ do: 'beat', node });
    if (messages.length === 0) return run({ do: 'time-out', node });
    return run({ do: 'deliver', exchange: pick(messages).id, usesSendOrder: true });
  }
  return Array.from({ length: 150 }, () => {
    world = act(world);
    return JSON.stringify(
      world.servers.map(({ node, machine }) => [{ ...node, log: [...node.log] }, machine]),
    );
  });
}

it.each([
  ['with the clock running', false],
  ['by hand', true],
])('plays equivalent forms of all lines like the originals %s', { tags: 'slow' }, (_, isByHand) => {
  for (let seed = 1; seed <= 3 * CAPABILITY_NAMES.length; seed++) {
    const [edited, original] = [EQUIVALENT_EDITS, {}].map((edits) =>
      statesOf(seed, isByHand, edits),
    );
    const event = edited!.findIndex((state, i) => state !== original![i]);
    expect(edited![event], `seed ${seed}, event ${event + 1}`).toBe(original![event]);
  }
});
