import type { CausalChain } from '../../../teaching/explain/causal-chain.js';
import { factTrait } from '../../../core/history/fact-traits.js';
import './causes.css';

/** Highlights the visible cells of a node's log that the causes refer to. */
export function LogCauseHighlights({
  trail: { steps },
  node,
  first,
  last,
  cell,
}: {
  readonly trail: CausalChain;
  readonly node: string;
  readonly first: number;
  readonly last: number;
  /** Width of a column, in px. */
  readonly cell: number;
}) {
  const ranges = steps
    .flatMap(({ facts }) => facts.flatMap((fact) => factTrait(fact, 'entries') ?? []))
    .filter((one) => one.node === node && one.to >= first && one.from <= last)
    .map(({ from, to }) => [Math.max(first, from), Math.min(last, to)] as const);
  const distinct = new Map(ranges.map(([from, to]) => [`${from} ${to}`, { from, to }]));
  return [...distinct].map(([key, { from, to }]) => (
    <i
      key={key}
      className="lit-cells"
      style={{ left: (from - 1) * cell, width: (to - from + 1) * cell }}
    />
  ));
}
