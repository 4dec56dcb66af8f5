import { ChevronLeft, ChevronRight, ChevronsLeftRight } from 'lucide-react';
import { stateMachineWords } from '../../../i18n/catalogs/state-machine.js';
import { useApp, useCatalogWords } from '../../ui/app-context.js';
import { nearestIndexBoundary, type LogIndexScale } from './log-scale.js';
import { pointerXInRow, ariaSliderProps, type SliderState } from './slider.js';

interface Props {
  readonly node: string;
  /** Ranges from the end of the current snapshot to lastApplied. */
  readonly edge: SliderState;
}

/** The handle at the end of a snapshot. Moving it only previews a snapshot up to that index. */
export function SnapshotDragHandle({
  node,
  edge,
  scale,
  effects,
}: Props & { readonly scale: LogIndexScale; readonly effects: readonly string[] }) {
  const words = useCatalogWords(stateMachineWords);
  const { value, min, max, onChange } = edge;
  return (
    <>
      <div
        className="snapshot-edge"
        style={{ left: scale.x(value) }}
        {...ariaSliderProps(edge, words.edge(node), [words.upTo(value), ...effects].join('; '))}
        onPointerDown={({ currentTarget, pointerId }) => currentTarget.setPointerCapture(pointerId)}
        onPointerMove={(event) => {
          if (!event.currentTarget.hasPointerCapture(event.pointerId)) return;
          onChange(Math.max(min, Math.min(max, nearestIndexBoundary(scale, pointerXInRow(event)))));
        }}
      >
        <ChevronsLeftRight strokeWidth={3} />
      </div>
      <p className="edge-limit" style={{ minWidth: scale.x(max) }}>
        {words.limit(max)}
      </p>
    </>
  );
}

/** Takes the previewed snapshot. The arrow buttons move the handle without dragging. */
export function TakeSnapshotButtons({ node, edge: { value, min, max, onChange } }: Props) {
  const { raftarium } = useApp();
  const words = useCatalogWords(stateMachineWords);
  const index = value > min ? value : max;
  function takeSnapshot(): void {
    onChange(min);
    if (index > min) raftarium.dispatch({ do: 'compact', node, index });
  }
  // Disabled buttons would lose the focus.
  return (
    <div className="edge-buttons">
      <button
        type="button"
        aria-label={words.fewer}
        title={words.fewer}
        aria-disabled={value <= min}
        onClick={() => onChange(Math.max(min, value - 1))}
      >
        <ChevronLeft size="1.2em" />
      </button>
      <button
        type="button"
        aria-label={words.oneMore}
        title={words.oneMore}
        aria-disabled={value >= max}
        onClick={() => onChange(Math.min(max, value + 1))}
      >
        <ChevronRight size="1.2em" />
      </button>
      <button
        type="button"
        className={value > min ? 'primary' : undefined}
        aria-disabled={index <= min}
        onClick={takeSnapshot}
      >
        {index > min ? words.take(index) : words.nothing}
      </button>
    </div>
  );
}
