import { buildViolationProof } from '../../../teaching/explain/violation-proof.js';
import { shortCommand } from '../../../i18n/short-forms.js';
import type { NodeId } from '../../../core/raft/node.js';
import type { SafetyViolation } from '../../../core/safety/check-safety.js';
import { findServer } from '../../../core/simulation/world.js';
import { useAppState } from '../../ui/app-context.js';
import { useProofWords } from './words.js';
import './conflicting-entry-mark.css';

interface Props {
  readonly node: NodeId;
  readonly violation: SafetyViolation;
  /** Width of a column, in px. */
  readonly cell: number;
}

/** Frames two entries that contradict each other, and shows the correct entry on the wrong one. */
export function ConflictingEntryMark({ node, violation, cell }: Props) {
  const words = useProofWords();
  const moment = useAppState((state) => state.moment);
  const proof = buildViolationProof(moment, violation);
  if (proof?.kind !== 'entries' || (node !== proof.holder && node !== proof.other)) return null;
  const { index, entry, instead, other } = proof;
  const length = findServer(moment.world, node)?.node.log.length ?? 0;
  const label =
    instead === null
      ? words.missing(entry)
      : entry.term === instead.term
        ? `${shortCommand(entry.command)} ≠ ${shortCommand(instead.command)}`
        : `t${entry.term} ≠ t${instead.term}`;
  return (
    <span className="conflict" style={{ left: (index - 1) * cell, width: cell }}>
      {/* Drawn behind everything else in its row. */}
      {node === other && (
        <b style={{ left: (Math.max(length, index) - index + 1) * cell }}>{label}</b>
      )}
    </span>
  );
}
