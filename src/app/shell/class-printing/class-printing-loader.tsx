import { Suspense } from 'react';
import { isInClass } from '../../store/modes/class-item.js';
import { useAppState } from '../../ui/app-context.js';
import type { Markup } from '../../ui/jsx/jsx-runtime.js';
import { lazyComponent } from '../../ui/lazy-component.js';

const ClassPrinting = lazyComponent(
  async () => (await import('./class-printing.js')).ClassPrinting,
  null,
);

/** Takes over the browser's Print command while a class is edited or presented. */
export function ClassPrintingLoader(): Markup {
  const hasClass = useAppState((state) => state.sheet === 'class' || isInClass(state));
  return <Suspense>{hasClass && <ClassPrinting />}</Suspense>;
}
