import { useLayoutEffect, useRef } from 'react';
import type { RolePeriod } from '../../../core/history/timeline.js';
import type { TimelineMarkKind } from '../../../core/history/fact-traits.js';
import { useAppState } from '../../ui/app-context.js';
import { createCanvasPainter, type CanvasPen } from '../../diagrams/timeline/canvas-painter.js';
import {
  drawTimelineLane,
  drawTimelineMark,
} from '../../diagrams/timeline/draw-lanes-and-marks.js';

interface Props {
  readonly width: number;
  readonly height: number;
  readonly draw: (pen: CanvasPen) => void;
}

/** A sample of the timeline. A canvas keeps its colours, so each theme needs a new one. */
function Swatch(props: Props) {
  const theme = useAppState((state) => state.preferences.theme);
  return <Canvas key={theme} {...props} />;
}

function Canvas({ width, height, draw }: Props) {
  const canvas = useRef<HTMLCanvasElement>(null);
  useLayoutEffect(() => {
    createCanvasPainter(canvas.current, { width, height })?.(draw);
  }, [draw, height, width]);
  return <canvas ref={canvas} aria-hidden="true" />;
}

const LANE_SIZE_PX = { width: 92, height: 16 };

export function TimelineLaneSwatch({ role }: { readonly role: RolePeriod['role'] }) {
  return (
    <Swatch
      {...LANE_SIZE_PX}
      draw={(pen) => {
        const item = { from: 0, term: 3, role };
        drawTimelineLane(
          pen,
          [{ item, x: 0, until: LANE_SIZE_PX.width }],
          LANE_SIZE_PX.height / 2,
          LANE_SIZE_PX.height * 0.8,
        );
      }}
    />
  );
}

export function TimelineMarkSwatch({ kind }: { readonly kind: TimelineMarkKind }) {
  return <Swatch width={16} height={16} draw={(pen) => drawTimelineMark(pen, kind, 8, 8)} />;
}
