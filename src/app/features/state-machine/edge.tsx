import { ChevronLeft, ChevronRight, ChevronsLeftRight } from 'lucide-react';
import { foldWords } from '../../../i18n/catalogs/fold.js';
import { useApp, useWordsOf } from '../../ui/app-context.js';
import { edgeAt, type Scale } from './scale.js';
import { alongRow, asSlider, type Slide } from './slider.js';

interface Props {
  readonly node: string;
  /** Ranges from the end of the current snapshot to lastApplied. */
  readonly edge: Slide;
}

/** The handle at the end of a snapshot. Moving it only previews a snapshot up to that index. */
export function Edge({
  node,
  edge,
  scale,
  effects,
}: Props & { readonly scale: Scale; readonly effects: readonly string[] }) {
  const words = useWordsOf(foldWords);
  const { value, min, max, onChange } = edge;
  return (
    <>
      <div
        className="snapshot-edge"
        style={{ left: scale.x(value) }}
        {...asSlider(edge, words.edge(node), [words.upTo(value), ...effects].join('; '))}
        onPointerDown={({ currentTarget, pointerId }) => currentTarget.setPointerCapture(pointerId)}
        onPointerMove={(event) => {
          if (!event.currentTarget.hasPointerCapture(event.pointerId)) return;
          onChange(Math.max(min, Math.min(max, edgeAt(scale, alongRow(event)))));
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
export function EdgeButtons({ node, edge: { value, min, max, onChange } }: Props) {
  const { raftarium } = useApp();
  const words = useWordsOf(foldWords);
  const index = value > min ? value : max;
  function take(): void {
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
        onClick={take}
      >
        {index > min ? words.take(index) : words.nothing}
      </button>
    </div>
  );
}
