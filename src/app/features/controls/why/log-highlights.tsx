import type { CausalChain } from '../../../../teaching/explain/causes/causal-chain.js';
import { factTrait } from '../../../../core/history/fact-traits.js';
import { indexRangePixelBounds, type LogColumns } from '../../../diagrams/log/log-columns.js';
import './causes.css';

/** Highlights the cells of a node's log that the causes refer to. */
export function LogCauseHighlights({
  chain: { steps },
  node,
  columns,
}: {
  readonly chain: CausalChain;
  readonly node: string;
  readonly columns: LogColumns;
}) {
  const ranges = steps
    .flatMap(({ facts }) => facts.flatMap((fact) => factTrait(fact, 'entries') ?? []))
    .filter((one) => one.node === node);
  const distinct = new Map(ranges.map((one) => [`${one.from} ${one.to}`, one]));
  return [...distinct].map(([key, one]) => (
    <i key={key} className="lit-cells" style={indexRangePixelBounds(columns, one)} />
  ));
}
