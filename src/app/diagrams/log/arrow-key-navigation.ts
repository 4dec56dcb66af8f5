import type { KeyboardEvent } from 'react';

const DIRECTIONS: Readonly<Record<string, readonly [across: number, down: number]>> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};

/**
 * The log is one stop in the tab order. From there, the arrow keys lead to its newest entry, from cell to cell, and to
 * the legend below the last row.
 */
export function focusAdjacentCell(event: KeyboardEvent<HTMLElement>): void {
  const direction = DIRECTIONS[event.key];
  if (direction === undefined || event.shiftKey) return;
  const rows = [...event.currentTarget.querySelectorAll('.log-row, .log-key ul')].map((row) => [
    ...row.querySelectorAll<HTMLElement>('.cell[tabindex], .explained'),
  ]);
  const focused = event.target as HTMLElement;
  const rowIndex = rows.findIndex((row) => row.includes(focused));
  const [across, down] = direction;
  const next =
    rowIndex < 0
      ? rows.find((row) => row.length > 0)?.at(-1)
      : down === 0
        ? rows[rowIndex]?.[rows[rowIndex].indexOf(focused) + across]
        : nearestCell(rows[rowIndex + down] ?? [], focused);
  event.preventDefault();
  next?.focus();
}

/** By position on screen, since a snapshot fills many columns. */
function nearestCell(row: readonly HTMLElement[], focused: HTMLElement): HTMLElement | undefined {
  const { left } = focused.getBoundingClientRect();
  return row.find((cell) => cell.getBoundingClientRect().right > left) ?? row.at(-1);
}
