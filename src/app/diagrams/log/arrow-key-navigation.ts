import type { KeyboardEvent } from 'react';

const DIRECTIONS: Readonly<Record<string, readonly [across: number, down: number]>> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};

/**
 * Moves the focus within the logs when an arrow key is pressed. All logs together are a single tab stop. From there, an
 * arrow key focuses the newest entry. Further presses move between cells, and to the legend below the last row.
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
  const row = rows[rowIndex];
  event.preventDefault();
  if (row === undefined)
    rows
      .find(({ length }) => length > 0)
      ?.at(-1)
      ?.focus();
  else if (down === 0) row[row.indexOf(focused) + across]?.focus();
  else nearestCell(rows[rowIndex + down] ?? [], focused)?.focus();
}

/**
 * Returns the cell of `row` that lines up with the focused cell. It compares screen positions, because a snapshot spans
 * many columns.
 */
function nearestCell(row: readonly HTMLElement[], focused: HTMLElement): HTMLElement | undefined {
  const { left } = focused.getBoundingClientRect();
  return row.find((cell) => cell.getBoundingClientRect().right > left) ?? row.at(-1);
}
