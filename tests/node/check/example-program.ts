import type { TestContext } from 'vitest';
import { TestCaseRunner } from '../../../src/node/check/case-decider.js';
import { CASES } from '../../../src/node/check/cases.js';
import {
  ProgramUnderTest,
  type WireProtocolHints,
} from '../../../src/node/check/program-under-test.js';
import { editedExampleCommand, type Edit } from './example-node.js';

export function programOf(
  { onTestFinished }: TestContext,
  edits: readonly Edit[],
  hints?: WireProtocolHints,
) {
  const program = new ProgramUnderTest(editedExampleCommand(...edits), hints);
  onTestFinished(() => program.close());
  return program;
}

/** Listens to the program's first election, as the first case does, and then probes it. */
export async function agreeWith(
  test: TestContext,
  edits: readonly Edit[],
  hints?: WireProtocolHints,
) {
  const program = programOf(test, edits, hints);
  const terms: number[] = [];
  const node = await program.startNode(3, ({ request }) => terms.push(request.term));
  while (terms.length === 0) await node.waitForCall(1000);
  await node.stop();
  await program.agreeOnLanguage();
  return { program, firstTerm: terms[0] };
}

/** Plays one case. It ignores stalls of this process, which the other tests cause. */
export function decideCase(program: ProgramUnderTest, name: string) {
  const start: typeof program.startNode = async (servers, onCall) =>
    Object.assign(await program.startNode(servers, onCall), { longestStall: () => 0 });
  return new TestCaseRunner(start, 1, [150, 300]).decide(CASES.find((one) => one.name === name)!);
}
