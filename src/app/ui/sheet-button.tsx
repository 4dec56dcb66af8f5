import type { ReactNode } from 'react';
import type { Sheet } from '../store/state.js';
import { useApp, useSlice } from './app-context.js';

export function SheetButton({
  sheet,
  label,
  children,
}: {
  readonly sheet: Sheet;
  /** The name of the button if it only shows an icon. */
  readonly label?: string;
  readonly children: ReactNode;
}) {
  const { raftarium } = useApp();
  const unfolded = useSlice((state) => state.sheet === sheet);
  return (
    <button
      type="button"
      className={`to-${sheet}`}
      aria-label={label}
      title={label}
      aria-expanded={unfolded}
      onClick={() => raftarium.unfold(sheet)}
    >
      {children}
    </button>
  );
}
