import type { ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { useApp } from '../../ui/app-context.js';

/** Shows an error message in place of the headline, wherever on the page the error occurred. */
export function Complaint({ id, children }: { readonly id: string; readonly children: ReactNode }) {
  const place = useApp().root.querySelector('.sentence, .desk > header');
  if (place === null) return null;
  return createPortal(
    <p className="complaint" id={id} role="alert">
      {children}
    </p>,
    place,
  );
}
