import type { ReactElement } from 'react';
import { vi } from 'vitest';
import type { Raftarium } from '../../src/app/store/store.js';
import * as elementSize from '../../src/app/ui/use-element-size.js';
import { renderInPage } from './render-in-page.js';

/** Like `renderInPage`, but the first element that is measured has a size in px, so that a diagram draws its contents. */
export function renderWithRoom(
  page: Raftarium,
  part: ReactElement,
  room: elementSize.Size = { width: 800, height: 500 },
): string {
  const size = vi
    .spyOn(elementSize, 'useElementSize')
    .mockReturnValueOnce([{ current: null }, room]);
  try {
    return renderInPage(page, part);
  } finally {
    size.mockRestore();
  }
}
