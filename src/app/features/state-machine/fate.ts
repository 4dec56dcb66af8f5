import type { Moment } from '../../../core/history/moment.js';
import type { FoldWords } from '../../../i18n/en/fold.js';
import { parseCommand } from '../../../core/kv/command.js';
import { applyCommand, valueOf } from '../../../core/kv/machine.js';
import { sameEntry } from '../../../core/raft/log.js';
import { isUnfollowed, lastUnfollowed } from '../../../external/trace-replay/unfollowed.js';
import type { Server } from '../../../core/server/server.js';
import { appliedBy, type Applied } from '../../diagrams/log/applied.js';

/**
 * The effect of a log entry on the state machine. It is in the snapshot ('folded'), not applied yet ('pending'), a
 * duplicate ('skipped'), without effect ('idle'), a command that we cannot interpret ('unfollowed'), or a write
 * ('left').
 */
export type Fate = { readonly node: string; readonly index: number } & (
  | { readonly kind: 'folded' | 'pending' | 'skipped' | 'idle' | 'unfollowed' }
  | {
      readonly kind: 'left';
      readonly key: string;
      /** Null if the entry deleted the key. */
      readonly value: string | null;
      /** The last index at which this is known to hold, and why no later one is. */
      readonly upTo: number;
      readonly end: 'replaced' | 'newest' | 'unknown';
    }
);

export function fateOf(moment: Moment, owner: Server, index: number): Fate {
  const {
    id: node,
    node: { log },
  } = owner;
  if (!log.has(index)) return { kind: 'folded', node, index };
  const furthest = [owner, ...moment.world.servers].toSorted(
    (a, b) => b.node.lastApplied - a.node.lastApplied,
  );
  // Of the nodes that have applied the same entry, the furthest one knows most about later writes.
  const witness = furthest.find(
    ({ node: other }) =>
      other.lastApplied >= index &&
      other.log.has(index) &&
      sameEntry(other.log.at(index), log.at(index)),
  );
  if (witness === undefined) return { kind: 'pending', node, index };
  const applied = appliedBy(witness, moment);
  if (applied.isSkipped(index)) return { kind: 'skipped', node, index };
  const { command } = log.at(index);
  const key = keyOf(command);
  if (key === null || !writes(witness, applied, index, key)) {
    // The key of a deletion may exist without the table knowing it.
    const isUnsure = key === null ? isUnfollowed(command) : lastUnfollowed(log, index) > 0;
    return { kind: isUnsure ? 'unfollowed' : 'idle', node, index };
  }
  const { lastApplied } = witness.node;
  let upTo = index;
  const isKnown = (at: number) => !isUnfollowed(witness.node.log.at(at).command);
  while (
    upTo < lastApplied &&
    witness.node.log.has(upTo + 1) &&
    isKnown(upTo + 1) &&
    !writes(witness, applied, upTo + 1, key)
  )
    upTo++;
  const isReplaced = upTo < lastApplied && (!witness.node.log.has(upTo + 1) || isKnown(upTo + 1));
  const end = isReplaced
    ? 'replaced'
    : upTo === furthest[0]?.node.lastApplied
      ? 'newest'
      : 'unknown';
  return {
    kind: 'left',
    node,
    index,
    key,
    value: valueOf(applied.valuesAt(index), key),
    upTo,
    end,
  };
}

/** The key that a command writes; null for reads and for entries without a command. */
export function keyOf(command: string): string | null {
  const parsed = parseCommand(command);
  return parsed.ok && parsed.command.do !== 'GET' ? parsed.command.key : null;
}

/** A write without a result had no effect: there was no key to delete, or no number to add to. */
function writes({ node }: Server, applied: Applied, index: number, key: string): boolean {
  const { command } = node.log.at(index);
  return (
    keyOf(command) === key &&
    !applied.isSkipped(index) &&
    applyCommand(applied.valuesAt(index - 1), command).result !== null
  );
}

/** The key whose value comes from this entry, in the state after an index; null if there is none. */
export function litAt(fate: Fate | null, index: number): string | null {
  return fate?.kind === 'left' && fate.index <= index && index <= fate.upTo ? fate.key : null;
}

export function fateInWords(
  fate: Fate,
  { fate: words }: FoldWords,
): readonly [what: string, since: string] {
  if (fate.kind !== 'left') return [words[fate.kind](fate.index, fate.node), ''];
  const { index, key, value, upTo, end } = fate;
  const since = {
    replaced: words.replaced(upTo + 1),
    newest: words.stays,
    unknown: upTo > index ? words.staysUpTo(upTo) : '',
  };
  return [words.left(index, key, value), since[end]];
}
