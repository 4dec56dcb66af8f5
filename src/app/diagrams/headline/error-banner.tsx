import type { ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { useApp } from '../../ui/app-context.js';

/** Shows an error message in place of the headline, wherever on the page the error occurred. */
export function ErrorBanner({
  id,
  children,
}: {
  readonly id: string;
  readonly children: ReactNode;
}) {
  const container = useApp().root.querySelector('.sentence, .desk > header');
  if (container === null) return null;
  return createPortal(
    <p className="complaint" id={id} role="alert">
      {children}
    </p>,
    container,
  );
}
