import type { KeyboardEvent, PointerEvent } from 'react';
import { cssZoomOf } from '../../ui/css-zoom.js';

export interface SliderState {
  readonly value: number;
  readonly min: number;
  readonly max: number;
  readonly onChange: (value: number) => void;
}

/** Properties that make an element a slider over indexes, for the keyboard and for screen readers. */
export function ariaSliderProps(
  { value, min, max, onChange }: SliderState,
  label: string,
  text: string,
) {
  const targets: Readonly<Record<string, number>> = {
    ArrowLeft: value - 1,
    ArrowDown: value - 1,
    ArrowRight: value + 1,
    ArrowUp: value + 1,
    Home: min,
    End: max,
  };
  return {
    role: 'slider',
    tabIndex: 0,
    'aria-label': label,
    'aria-valuemin': min,
    'aria-valuemax': max,
    'aria-valuenow': value,
    'aria-valuetext': text,
    onKeyDown(event: KeyboardEvent) {
      const target = targets[event.key];
      if (target === undefined) return;
      event.preventDefault();
      onChange(Math.max(min, Math.min(max, target)));
    },
  };
}

/** The distance of a pointer from the start of the row that contains an element, in px. */
export function pointerXInRow({ currentTarget, clientX }: PointerEvent): number {
  const row = currentTarget.parentElement ?? currentTarget;
  return (clientX - row.getBoundingClientRect().left) / cssZoomOf(row);
}
