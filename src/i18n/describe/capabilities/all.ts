import type { BeyondFact } from '../../../core/raft/capability-facts.js';
import type { Saying } from '../../texts.js';
import { leadership } from './leadership.js';
import { members } from './members.js';
import { otherRafts } from './other-rafts.js';
import type { Of } from './parts.js';
import { situations } from './situations.js';
import { snapshots } from './snapshots.js';
import { variants } from './variants.js';
import { violation } from './violations.js';

export type BeyondKind =
  | BeyondFact['kind']
  | `${'transfer' | 'compact' | 'reconfigure'}-by-hand`
  | keyof typeof otherRafts;

const facts = { ...leadership, ...snapshots, ...members, ...otherRafts } satisfies {
  readonly [Kind in BeyondKind]: (fact: Of<Kind>) => readonly Saying[];
};

/** The choice of every sentence that only capabilities, bugs and real nodes need. */
export const beyond = { facts: { ...facts, ...variants }, situations, violation };

export type Beyond = typeof beyond;
