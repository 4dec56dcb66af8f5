import type { CapabilityName } from '../../../../core/raft/capabilities.js';
import type { CapabilityComparisonSide } from '../../../../teaching/scenarios/scenario-names.js';
import type { StarterScenarioName } from '../../course/scenarios/scenario-order.js';

/** A part of a card's small picture. Widths are relative, and not to scale. */
export interface ThumbnailPart {
  readonly kind: 'gap' | 'election' | 'leader' | 'entry' | 'snapshot' | 'result' | 'wrong';
  readonly width: number;
  readonly term?: number;
  readonly label?: string;
}

export type Thumbnail = readonly ThumbnailPart[];

const gap = (width: number): ThumbnailPart => ({ kind: 'gap', width });
const election = (term: number, width = 1): ThumbnailPart => ({ kind: 'election', term, width });
const leader = (label: string, term: number, width = 4): ThumbnailPart => ({
  kind: 'leader',
  label,
  term,
  width,
});
const entry = (label: string, term: number, width: number): ThumbnailPart => ({
  kind: 'entry',
  label,
  term,
  width,
});
const entries = (length: number): Thumbnail => Array.from({ length }, () => entry('', 1, 1));

/**
 * The pictures on the starter scenarios' cards. `tests/app/features/explore/gallery/scenario-gallery.test.ts` checks their leaders and
 * terms against the runs.
 */
export const SCENARIO_THUMBNAILS: Readonly<Record<StarterScenarioName, Thumbnail>> = {
  'first-election': [gap(3), election(1), leader('S3', 1, 5)],
  replication: [entry('x = 5', 1, 2), gap(3)],
  'leader-crash': [leader('S3', 1), gap(1), leader('S2', 2)],
  'catch-up': [...entries(2), gap(4)],
  'stale-candidate': [gap(1), election(2, 3), leader('S1', 3)],
  'minority-leader': [leader('S3', 1), leader('S2', 2)],
  'conflicting-tail': [entry('x = 1', 1, 2), entry('x = 3', 3, 2), gap(1)],
  'figure-8': [leader('S1', 2), leader('S5', 3), leader('S1', 4), leader('S5', 5)],
};

export const COMPARISON_THUMBNAILS: Readonly<
  Partial<Record<CapabilityName, Readonly<Record<CapabilityComparisonSide, Thumbnail>>>>
> = {
  'pre-vote': {
    without: [
      leader('S3', 1),
      ...[2, 3, 4, 5, 6, 7].map((term) => election(term)),
      leader('S2', 8),
    ],
    with: [leader('S3', 1)],
  },
  'check-quorum': {
    without: [leader('S1', 1)],
    with: [leader('S1', 1, 3), gap(1), leader('S2', 2)],
  },
  snapshots: {
    without: entries(14),
    with: [{ kind: 'snapshot', term: 1, width: 14 }, ...entries(2)],
  },
  sessions: {
    without: [entry('+1', 1, 2), entry('+1', 2, 2), { kind: 'wrong', label: 'x = 2', width: 3 }],
    with: [entry('+1', 1, 2), gap(2), { kind: 'result', label: 'x = 1', width: 3 }],
  },
};
