import type { ReactNode } from 'react';
import type { SheetName } from '../store/state/app-state.js';
import { useApp, useAppState } from './app-context.js';

export function SheetToggleButton({
  sheet,
  children,
}: {
  readonly sheet: SheetName;
  readonly children: ReactNode;
}) {
  const { raftarium } = useApp();
  const isOpen = useAppState((state) => state.sheet === sheet);
  return (
    <button
      type="button"
      className={`to-${sheet}`}
      aria-expanded={isOpen}
      onClick={() => raftarium.toggleSheet(sheet)}
    >
      {children}
    </button>
  );
}
