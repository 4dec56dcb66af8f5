import type { ReactElement } from 'react';
import { vi } from 'vitest';
import type { Raftarium } from '../../src/app/store/store.js';
import * as elementSize from '../../src/app/ui/use-element-size.js';
import { renderInPage } from './render-in-page.js';

/** Like `renderInPage`, but the first element that is measured has 800 by 500 px, so that a diagram draws its contents. */
export function renderWithRoom(page: Raftarium, part: ReactElement): string {
  const size = vi
    .spyOn(elementSize, 'useElementSize')
    .mockReturnValueOnce([{ current: null }, { width: 800, height: 500 }]);
  try {
    return renderInPage(page, part);
  } finally {
    size.mockRestore();
  }
}
