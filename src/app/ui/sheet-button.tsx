import type { ReactNode } from 'react';
import type { SheetName } from '../store/app-state.js';
import { useApp, useAppState } from './app-context.js';

export function SheetToggleButton({
  sheet,
  label,
  children,
}: {
  readonly sheet: SheetName;
  /** The name of the button if it only shows an icon. */
  readonly label?: string;
  readonly children: ReactNode;
}) {
  const { raftarium } = useApp();
  const isOpen = useAppState((state) => state.sheet === sheet);
  return (
    <button
      type="button"
      className={`to-${sheet}`}
      aria-label={label}
      title={label}
      aria-expanded={isOpen}
      onClick={() => raftarium.toggleSheet(sheet)}
    >
      {children}
    </button>
  );
}
