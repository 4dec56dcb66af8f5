import type { RaftFact } from '../../core/raft/facts.js';
import type { Joint } from '../../core/raft/quorum.js';
import { isCount, isText, isTrue, orNothing, shaped, type Check, type Checks } from './checks.js';

export type Of<Kind extends RaftFact['kind']> = Extract<RaftFact, { kind: Kind }>;

/** Checks a fact's own fields, in addition to those that all facts have. */
export function told<Fact extends RaftFact>(
  rest: NoInfer<Checks<Omit<Fact, 'kind' | 'node'>>>,
): Check<Fact> {
  return shaped({ kind: isText, node: isText, ...rest } as unknown as Checks<Fact>);
}

/** The fields of facts that count a majority where members can change. */
export const JOINT: Checks<Joint> = {
  old: orNothing(shaped({ count: isCount, needed: isCount, size: isCount })),
  ofVoters: orNothing(isTrue),
};
