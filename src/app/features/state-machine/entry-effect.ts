import type { Moment } from '../../../core/history/moment.js';
import type { StateMachineWords } from '../../../i18n/en/state-machine.js';
import { parseKvCommand } from '../../../core/kv/command.js';
import { applyKvCommand, getKvValue } from '../../../core/kv/machine.js';
import { isSameEntry } from '../../../core/raft/log.js';
import {
  isOpaqueEtcdCommand,
  lastOpaqueEntryIndex,
} from '../../../external/trace-replay/opaque-etcd-commands.js';
import type { Server } from '../../../core/server/server.js';
import { appliedEntriesOf, type AppliedEntries } from '../../diagrams/log/applied-entries.js';

/**
 * The effect of a log entry on the state machine. It is in the snapshot ('folded'), not applied yet ('pending'), a
 * duplicate ('skipped'), without effect ('idle'), a command that we cannot interpret ('unfollowed'), or a write
 * ('left').
 */
export type EntryEffect = { readonly node: string; readonly index: number } & (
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

export function entryEffectOf(moment: Moment, owner: Server, index: number): EntryEffect {
  const {
    id: node,
    node: { log },
  } = owner;
  if (!log.has(index)) return { kind: 'folded', node, index };
  const byLastApplied = [owner, ...moment.world.servers].toSorted(
    (a, b) => b.node.lastApplied - a.node.lastApplied,
  );
  // Of the nodes that have applied the same entry, the furthest one knows most about later writes.
  const appliedOn = byLastApplied.find(
    ({ node: other }) =>
      other.lastApplied >= index &&
      other.log.has(index) &&
      isSameEntry(other.log.at(index), log.at(index)),
  );
  if (appliedOn === undefined) return { kind: 'pending', node, index };
  const applied = appliedEntriesOf(appliedOn, moment);
  if (applied.isSkipped(index)) return { kind: 'skipped', node, index };
  const { command } = log.at(index);
  const key = keyWrittenBy(command);
  if (key === null || !writesKey(appliedOn, applied, index, key)) {
    // The key of a deletion may exist without the table knowing it.
    const isUnsure =
      key === null ? isOpaqueEtcdCommand(command) : lastOpaqueEntryIndex(log, index) > 0;
    return { kind: isUnsure ? 'unfollowed' : 'idle', node, index };
  }
  const { lastApplied } = appliedOn.node;
  let upTo = index;
  const isKnown = (entryIndex: number) =>
    !isOpaqueEtcdCommand(appliedOn.node.log.at(entryIndex).command);
  while (
    upTo < lastApplied &&
    appliedOn.node.log.has(upTo + 1) &&
    isKnown(upTo + 1) &&
    !writesKey(appliedOn, applied, upTo + 1, key)
  )
    upTo++;
  const isReplaced = upTo < lastApplied && (!appliedOn.node.log.has(upTo + 1) || isKnown(upTo + 1));
  const end = isReplaced
    ? 'replaced'
    : upTo === byLastApplied[0]?.node.lastApplied
      ? 'newest'
      : 'unknown';
  return {
    kind: 'left',
    node,
    index,
    key,
    value: getKvValue(applied.valuesAt(index), key),
    upTo,
    end,
  };
}

/** The key that a command writes; null for reads and for entries without a command. */
export function keyWrittenBy(command: string): string | null {
  const parsed = parseKvCommand(command);
  return parsed.ok && parsed.command.do !== 'GET' ? parsed.command.key : null;
}

/** A write without a result had no effect: there was no key to delete, or no number to add to. */
function writesKey({ node }: Server, applied: AppliedEntries, index: number, key: string): boolean {
  const { command } = node.log.at(index);
  return (
    keyWrittenBy(command) === key &&
    !applied.isSkipped(index) &&
    applyKvCommand(applied.valuesAt(index - 1), command).result !== null
  );
}

/** The key whose value comes from this entry, in the state after an index; null if there is none. */
export function highlightedKeyAt(effect: EntryEffect | null, index: number): string | null {
  return effect?.kind === 'left' && effect.index <= index && index <= effect.upTo
    ? effect.key
    : null;
}

export function describeEntryEffect(
  effect: EntryEffect,
  { outcomes: words }: StateMachineWords,
): readonly [what: string, since: string] {
  if (effect.kind !== 'left') return [words[effect.kind](effect.index, effect.node), ''];
  const { index, key, value, upTo, end } = effect;
  const since = {
    replaced: words.replaced(upTo + 1),
    newest: words.stays,
    unknown: upTo > index ? words.staysUpTo(upTo) : '',
  };
  return [words.left(index, key, value), since[end]];
}
